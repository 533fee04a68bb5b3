import type { Outcome } from '@hsmlab/aws-front'
import { invalidCombination, VALID } from '../refusals.ts'

type Members = Readonly<Record<string, unknown>>

/** Picks the request members that `usual` has too. These settings are echoed in descriptions, and have no effect. */
export const echoedIn = (usual: Members, input: Members): Members =>
  Object.fromEntries(Object.keys(usual).flatMap((name) => (input[name] === undefined ? [] : [[name, input[name]]])))

/** Refuses a request for an AWS feature that hsmlab lacks. `absent` maps each such request member to a description of its feature. */
export const checkPresent = (absent: Readonly<Record<string, string>>, input: Members): Outcome<void> => {
  const name = Object.keys(absent).find((each) => input[each] !== undefined && input[each] !== false)
  return name === undefined
    ? VALID
    : invalidCombination(`${name}: hsmlab does not have ${absent[name]}. Leave the parameter out.`)
}
