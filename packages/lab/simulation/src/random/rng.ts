import { seededWords } from '@hsmlab/ports/memory'
import { type Chance, chanceOf } from '../disk/chance.ts'

/** Numbers in [0, 1) from a seed. Each concern has its own stream, so that a new fault does not change the others. */
export const numbersFrom = (seed: string): (() => number) => {
  const word = seededWords(seed)
  return () => word() / 0x1_0000_0000
}

/** Random decisions of a simulation. */
export interface Rng extends Chance {
  /** A number from `low` to `high`. */
  readonly between: (low: number, high: number) => number
  readonly pick: <Item>(items: readonly [Item, ...ReadonlyArray<Item>]) => Item
}

export const rngFrom = (seed: string): Rng => {
  const numbers = numbersFrom(seed)
  const chance = chanceOf(numbers)
  return {
    ...chance,
    between: (low, high) => low + (high - low) * numbers(),
    pick: (items) => items[chance.below(items.length)] ?? items[0],
  }
}
