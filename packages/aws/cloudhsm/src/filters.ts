import * as E from 'fp-ts/lib/Either.js'
import { type AwsError, refuse } from '@hsmlab/aws-front'

export type Filters<Key extends string> = Readonly<Partial<Record<Key, ReadonlyArray<string>>>>

/** Validates the `Filters` of a Describe operation against the keys that it supports. */
export const readFilters = <Key extends string>(
  filters: Readonly<Record<string, ReadonlyArray<string>>> = {},
  keys: ReadonlyArray<Key>,
): E.Either<AwsError, Filters<Key>> => {
  const given = filters as Filters<Key>
  const unknown = Object.keys(given).find((key) => !(keys as ReadonlyArray<string>).includes(key))
  return unknown === undefined
    ? E.right(given)
    : refuse('CloudHsmInvalidRequestException', `The filter ${unknown} is not supported. Use ${keys.join(', ')}.`)
}

/** An item must match every key, with any of that key's values. An item without a value for a key does not match. */
export const matchesFilters = <Key extends string>(
  filters: Filters<Key>,
  values: Readonly<Record<Key, string | undefined>>,
): boolean =>
  Object.entries<ReadonlyArray<string> | undefined>(filters).every(
    ([key, wanted]) => wanted === undefined || wanted.includes(values[key as Key] ?? ''),
  )
