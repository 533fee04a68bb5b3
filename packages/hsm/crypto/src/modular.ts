/** Sums and quotients of numbers with this many bits are exact as doubles. */
const LEADING_BITS = 48

/** Several steps of Euclid's algorithm combined: (high, low) becomes (a·high + b·low, c·high + d·low). */
type Steps = readonly [a: bigint, b: bigint, c: bigint, d: bigint]

/** The steps that follow from the leading bits alone, or else one step (Knuth, TAOCP §4.5.2, Algorithm L). */
const nextSteps = (high: bigint, low: bigint): Steps => {
  const shift = BigInt(Math.max(0, high.toString(16).length * 4 - LEADING_BITS))
  let [x, y] = [Number(high >> shift), Number(low >> shift)]
  let [a, b, c, d] = [1, 0, 0, 1]
  while (y + c !== 0 && y + d !== 0) {
    const quotient = Math.floor((x + a) / (y + c))
    if (quotient !== Math.floor((x + b) / (y + d))) break
    // Swapping by array destructuring would double the running time.
    const nextC = a - quotient * c
    const nextD = b - quotient * d
    const nextY = x - quotient * y
    a = c
    b = d
    x = y
    c = nextC
    d = nextD
    y = nextY
  }
  return b === 0 ? [0n, 1n, 1n, -(high / low)] : [BigInt(a), BigInt(b), BigInt(c), BigInt(d)]
}

/** The inverse of `value` (1 to `modulus` − 1, coprime to it) by Lehmer's form of Euclid's extended algorithm; not constant in time. */
export const modularInverse = (value: bigint, modulus: bigint): bigint => {
  let [high, low] = [modulus, value]
  let [before, factor] = [0n, 1n]
  while (low !== 0n) {
    const [a, b, c, d] = nextSteps(high, low)
    ;[high, low] = [a * high + b * low, c * high + d * low]
    ;[before, factor] = [a * before + b * factor, c * before + d * factor]
  }
  return before < 0n ? before + modulus : before
}

/** Modular exponentiation by squaring. It is slow and not constant-time. */
export const modularPower = (base: bigint, exponent: bigint, modulus: bigint): bigint => {
  let result = 1n
  let square = base % modulus
  for (let rest = exponent; rest > 0n; rest >>= 1n) {
    if (rest & 1n) result = (result * square) % modulus
    square = (square * square) % modulus
  }
  return result
}
