import type { Outcome } from '@hsmlab/aws-front'
import { invalidCombination, SOUND } from '../refusals.ts'

type Members = Readonly<Record<string, unknown>>

/** The members of a request that `usual` has too: settings that a description repeats, and that change nothing here. */
export const shownIn = (usual: Members, input: Members): Members =>
  Object.fromEntries(Object.keys(usual).flatMap((name) => (input[name] === undefined ? [] : [[name, input[name]]])))

/** Refuses a request for what AWS has and hsmlab does not. `absent`: for each member, what it asks for. */
export const checkPresent = (absent: Readonly<Record<string, string>>, input: Members): Outcome<void> => {
  const name = Object.keys(absent).find((each) => input[each] !== undefined && input[each] !== false)
  return name === undefined
    ? SOUND
    : invalidCombination(`${name}: hsmlab does not have ${absent[name]}. Leave the parameter out.`)
}
