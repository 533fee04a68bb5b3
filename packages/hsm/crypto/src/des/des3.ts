import { P, PC_1, PC_2, ROTATIONS, S_BOXES } from './tables.ts'

const BLOCK = 8
const rotateLeft = (value: number, by: number): number => (value << by) | (value >>> (32 - by))

/** Applies the permutation P to the output of one S-box. */
const spread = (nibble: number, box: number): number =>
  P.reduce((word, from, to) => {
    const bit = from - 4 * box
    return bit >= 1 && bit <= 4 && (nibble >>> (4 - bit)) & 1 ? word | (1 << (31 - to)) : word
  }, 0)

/** Substitution and permutation P in one step. */
const SP = S_BOXES.map((values, box) =>
  Int32Array.from({ length: 64 }, (_, six) => {
    const row = ((six >>> 4) & 2) | (six & 1)
    return spread(values[16 * row + ((six >>> 1) & 15)] ?? 0, box)
  }),
)

/** The round keys, concatenated: eight 6-bit values for each of the sixteen rounds. */
type Schedule = Uint8Array

const bitsOf = (bytes: Uint8Array): ReadonlyArray<number> =>
  Array.from({ length: 8 * bytes.length }, (_, i) => ((bytes[i >>> 3] ?? 0) >>> (7 - (i & 7))) & 1)

const scheduleOf = (key: Uint8Array): Schedule => {
  const bits = bitsOf(key)
  const halves = PC_1.map((position) => bits[position - 1] ?? 0)
  const schedule = new Uint8Array(ROTATIONS.length * S_BOXES.length)
  for (const [round, rotation] of ROTATIONS.entries()) {
    for (const [i, position] of PC_2.entries()) {
      const half = position > 28 ? 28 : 0
      const bit = halves[half + ((position - 1 - half + rotation) % 28)] ?? 0
      const at = round * S_BOXES.length + Math.floor(i / 6)
      schedule[at] = ((schedule[at] ?? 0) << 1) | bit
    }
  }
  return schedule
}

const substituted = (word: number, schedule: Schedule, round: number): number => {
  let result = 0
  for (let box = 0; box < 8; box++) {
    const six = rotateLeft(word, (4 * box + 5) & 31) & 63
    result |= SP[box]?.[six ^ (schedule[8 * round + box] ?? 0)] ?? 0
  }
  return result
}

/** The initial permutation as bit swaps between the halves: shift, mask, and whether the left half is shifted. */
const SWAPS: ReadonlyArray<readonly [number, number, boolean]> = [
  [4, 0x0f0f0f0f, true],
  [16, 0x0000ffff, true],
  [2, 0x33333333, false],
  [8, 0x00ff00ff, false],
  [1, 0x55555555, true],
]

type Halves = { left: number; right: number }

const swap = (halves: Halves, [by, mask, isLeft]: readonly [number, number, boolean]): void => {
  const [shifted, other] = isLeft ? [halves.left, halves.right] : [halves.right, halves.left]
  const difference = ((shifted >>> by) ^ other) & mask
  halves.left ^= isLeft ? difference << by : difference
  halves.right ^= isLeft ? difference : difference << by
}

/** Sixteen rounds, and the exchange of the halves after them. */
const pass = (halves: Halves, schedule: Schedule, isForward: boolean): void => {
  let { left, right } = halves
  for (let i = 0; i < 16; i++) {
    const next = left ^ substituted(right, schedule, isForward ? i : 15 - i)
    left = right
    right = next
  }
  halves.left = right
  halves.right = left
}

export type BlockFunction = (block: Uint8Array) => Uint8Array

/**
 * Triple DES with three keys (SP 800-67, TDEA keying option 1), for engines that have none: `encrypt` and `decrypt` take
 * one block of 8 bytes. Parity bits do not matter.
 */
export const des3 = (key: Uint8Array): Readonly<{ encrypt: BlockFunction; decrypt: BlockFunction }> => {
  const schedules = [0, 8, 16].map((start) => scheduleOf(key.subarray(start, start + 8)))
  const crypt =
    (isEncryption: boolean): BlockFunction =>
    (block) => {
      const view = new DataView(block.buffer, block.byteOffset, BLOCK)
      const halves = { left: view.getInt32(0), right: view.getInt32(4) }
      for (const step of SWAPS) swap(halves, step)
      const order = isEncryption ? schedules : schedules.toReversed()
      for (const [i, schedule] of order.entries()) pass(halves, schedule, isEncryption === (i !== 1))
      for (const step of SWAPS.toReversed()) swap(halves, step)
      const output = new Uint8Array(BLOCK)
      const result = new DataView(output.buffer)
      result.setInt32(0, halves.left)
      result.setInt32(4, halves.right)
      return output
    }
  return { encrypt: crypt(true), decrypt: crypt(false) }
}
