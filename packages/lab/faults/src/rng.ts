import type { Random } from '@hsmlab/ports'

/** Random decisions. */
export interface Rng {
  /** True with a chance of `percent` in a hundred. */
  readonly happens: (percent: number) => boolean
  /** A whole number from 0 to `count` - 1. */
  readonly below: (count: number) => number
}

const WORD = 2 ** 32

export const rngOf = (random: Random): Rng => {
  const fraction = (): number => {
    const [a = 0, b = 0, c = 0, d = 0] = random.bytes(4)
    return (a * 2 ** 24 + b * 2 ** 16 + c * 2 ** 8 + d) / WORD
  }
  return {
    happens: (percent) => fraction() * 100 < percent,
    below: (count) => Math.floor(fraction() * count),
  }
}
