/** A block of `size` consecutive IPv4 addresses that starts at `base` (RFC 4632). */
export type Cidr = Readonly<{ base: number; size: number }>

const ADDRESS_COUNT = 2 ** 32

/** Returns `undefined` unless the text is a dotted IPv4 address without leading zeros. */
export const addressNumber = (text: string): number | undefined => {
  const octets = text.split('.')
  const numbers = octets.map(Number)
  const isAddress = octets.length === 4 && octets.every((octet, i) => String(numbers[i]) === octet)
  if (!isAddress || numbers.some((octet) => !Number.isInteger(octet) || octet < 0 || octet > 255)) return undefined
  return numbers.reduce((value, octet) => value * 256 + octet, 0)
}

export const addressText = (address: number): string =>
  [24, 16, 8, 0].map((shift) => Math.floor(address / 2 ** shift) % 256).join('.')

/** Returns `undefined` if the text is not a CIDR block, or if its address is not the first of the block. */
export const parseCidr = (text: string): Cidr | undefined => {
  const [address = '', length = '', ...rest] = text.split('/')
  const base = addressNumber(address)
  if (base === undefined || rest.length > 0 || !/^(\d|[12]\d|3[0-2])$/.test(length)) return undefined
  const size = ADDRESS_COUNT / 2 ** Number(length)
  return base % size === 0 ? { base, size } : undefined
}

/** Normalizes a block as EC2 does: 100.68.0.18/18 becomes 100.68.0.0/18. Returns `undefined` if the text is not an IPv4 CIDR block. */
export const canonicalCidr = (text: string): string | undefined => {
  const [address = '', ...length] = text.split('/')
  const [number, range] = [addressNumber(address), parseCidr(['0.0.0.0', ...length].join('/'))]
  if (number === undefined || range === undefined) return undefined
  return `${addressText(number - (number % range.size))}/${prefixLength(range)}`
}

export const prefixLength = ({ size }: Cidr): number => 32 - Math.log2(size)

export const isWithin = (inner: Cidr, outer: Cidr): boolean =>
  inner.base >= outer.base && inner.base + inner.size <= outer.base + outer.size

export const overlaps = (one: Cidr, other: Cidr): boolean => isWithin(one, other) || isWithin(other, one)

/** The block that contains a single address. */
export const only = (address: number): Cidr => ({ base: address, size: 1 })
