/**
 * Conditions see of a text only which patterns it matches. One text for each combination of matches therefore stands for all texts. Filling
 * in each pattern by itself would miss combinations, such as `app-*` with `*-prod`. This file instead extends texts letter by letter, and
 * drops a text if an earlier one has reached the same positions in all patterns.
 */

import { MANY, ONE } from './pattern.ts'

/** The texts that consist of `prefix`, a part of `letters`, and `suffix`. Without `length`, that part has at least one letter. */
export type TextForm = Readonly<{ prefix?: string; letters?: RegExp; length?: number; suffix?: string }>

/** What remains to be matched of the pattern with this index. */
type Position = readonly [index: number, rest: string]

/** A step moves one position by one letter. */
const STEPS_MAX = 500_000
const FILLERS = 'xyzqwkjvu9876543210'.split('')

const withSkips = ([index, rest]: Position): ReadonlyArray<Position> => [
  [index, rest],
  ...(rest[0] === MANY ? withSkips([index, rest.slice(1)]) : []),
]

const nameOf = ([index, rest]: Position): string => `${index}:${rest.length}`

const after = (start: ReadonlyArray<Position>, text: string): ReadonlyArray<Position> =>
  text.split('').reduce((positions, letter) => {
    const next = positions.flatMap(([index, rest]) => {
      if (rest[0] === MANY) return withSkips([index, rest])
      return rest[0] === ONE || rest[0] === letter ? withSkips([index, rest.slice(1)]) : []
    })
    return [...new Map(next.map((position) => [nameOf(position), position])).values()]
  }, start)

/** Returns the free part of each sample, shortest first. `patterns` come from `filledIn`. Samples are missing unless `isComplete`. */
export const sampleTexts = (
  patterns: ReadonlyArray<string>,
  { prefix = '', letters = /[^]/, length, suffix = '' }: TextForm,
): Readonly<{ texts: ReadonlyArray<string>; isComplete: boolean }> => {
  const start = patterns.flatMap((pattern, index) => withSkips([index, pattern.replaceAll(/\u{e000}+/gu, MANY)]))
  const fillers = FILLERS.filter((letter) => letters.test(letter))
  const states = new Map([['', { text: '', positions: after(start, prefix) }]])
  let steps = 0
  const samples = new Map<string, string>()
  for (const { text, positions } of states.values()) {
    const matched = after(positions, suffix).flatMap(([index, rest]) => (rest === '' ? index : []))
    if (text.length >= (length ?? 1) && !samples.has(matched.join())) samples.set(matched.join(), text)
    if (text.length === length || steps > STEPS_MAX) continue
    const expected = new Set(
      positions.flatMap(([, rest]) => (rest[0] === MANY || rest[0] === ONE ? [] : (rest[0] ?? []))),
    )
    for (const letter of [fillers.find((each) => !expected.has(each)), ...expected]) {
      if (letter === undefined || !letters.test(letter)) continue
      steps += positions.length
      const next = after(positions, letter)
      const name = `${length === undefined ? '' : text.length} ${next.map(nameOf).join()}`
      if (!states.has(name)) states.set(name, { text: text + letter, positions: next })
    }
  }
  return { texts: [...samples.values()], isComplete: steps <= STEPS_MAX }
}
