import { closest } from '@hsmlab/base'

/** An error in a scenario, with the path of YAML keys to its location. */
export type Mistake = Readonly<{ path: ReadonlyArray<string>; message: string }>

export const mistakeIf = (isWrong: boolean, path: Mistake['path'], message: string): Mistake[] =>
  isWrong ? [{ path, message }] : []

const hint = (word: string, words: ReadonlyArray<string>): string => {
  const near = closest(word, words)
  if (near !== undefined) return `; did you mean ${near}?`
  return words.length === 0 ? '' : `; there are: ${words.join(', ')}`
}

export const unknown = (path: Mistake['path'], what: string, own: string, all: ReadonlyArray<string>): Mistake[] =>
  all.includes(own) ? [] : [{ path, message: `there is no ${what} '${own}'${hint(own, all)}` }]

export const twice = (path: Mistake['path'], what: string, names: ReadonlyArray<string>): Mistake[] =>
  names.flatMap((each, i) =>
    mistakeIf(names.indexOf(each) < i, [...path, String(i)], `${what} '${each}' is defined twice`),
  )
