import { isObject } from '@hsmlab/event-sourcing'
import { type AwsError, awsError } from './aws-error.ts'
import type { Input } from './protocols/protocol.ts'

/** The missing feature, as the end of the sentence "hsmlab does not have …". `code` replaces the service's error code. */
type Feature = string | Readonly<{ feature: string; code: string }>

/**
 * The request members of a service that hsmlab refuses, by operation. A key is the path of a member (`Constraints.SourceArn`), a
 * path with one value (`Origin=EXTERNAL_KEY_STORE`), or a count that must be zero (`Ipv6AddressCount>0`). A path passes through lists.
 */
export type UnsupportedMembers<Operation extends string = string> = Readonly<{
  code: string
  members: Readonly<Partial<Record<Operation, Readonly<Record<string, Feature>>>>>
}>

const valuesAt = (value: unknown, [name, ...rest]: ReadonlyArray<string>): ReadonlyArray<unknown> => {
  if (name === undefined) return [value].flat()
  return [value].flat().flatMap((each) => (isObject(each) ? valuesAt(each[name], rest) : []))
}

/** Empty strings and lists are treated as absent, because Terraform sends them for unset arguments. */
const isGiven = (input: Input, key: string): boolean => {
  const [path = '', refused] = key.split(/[=>]/)
  return valuesAt(input, path.split('.')).some((value) => {
    if (refused === undefined) return value !== undefined && value !== ''
    if (typeof value === 'number') return value > Number(refused)
    return (typeof value === 'string' || typeof value === 'boolean') && String(value) === refused
  })
}

/** The error that names the first unsupported member of a request, if there is one. */
export const refuseUnsupported = (
  unsupported: UnsupportedMembers | undefined,
  operation: string,
  input: Input,
): AwsError | undefined => {
  const members = unsupported?.members[operation]
  const found = members && Object.entries(members).find(([key]) => isGiven(input, key))
  if (unsupported === undefined || found === undefined) return undefined
  const [key, entry] = found
  const { feature, code } = typeof entry === 'string' ? { feature: entry, code: unsupported.code } : entry
  return awsError(code, `hsmlab does not have ${feature}. Call ${operation} without ${key}.`, 400)
}
