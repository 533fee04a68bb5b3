import { isObject } from '@hsmlab/base'
import { type AwsError, awsError } from './aws-error.ts'
import type { Input } from './protocols/protocol.ts'
import type { ServiceModel } from './service-model.ts'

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

/** Whether the structure that has the last member of `path` requires it. A path passes through lists. */
const isRequired = (model: ServiceModel, shapeName: string | undefined, path: ReadonlyArray<string>): boolean => {
  const [name = '', ...rest] = path
  const { member, members, required = [] } = model.shapes[shapeName ?? ''] ?? {}
  if (member !== undefined) return isRequired(model, member.shape, path)
  return rest.length === 0 ? required.includes(name) : isRequired(model, members?.[name]?.shape, rest)
}

/** A required member cannot be left out, so the caller needs another value. */
const adviceOn = (model: ServiceModel, operation: string, key: string): string => {
  const [path = '', value] = key.split('=')
  return value !== undefined && isRequired(model, model.operations[operation]?.input, path.split('.'))
    ? `Call ${operation} with a value other than ${value} in ${path}.`
    : `Call ${operation} without ${key}.`
}

/** The error that names the first unsupported member of a request, if there is one. */
export const refuseUnsupported = (
  { model, unsupported }: Readonly<{ model: ServiceModel; unsupported?: UnsupportedMembers }>,
  operation: string,
  input: Input,
): AwsError | undefined => {
  const members = unsupported?.members[operation]
  const found = members && Object.entries(members).find(([key]) => isGiven(input, key))
  if (unsupported === undefined || found === undefined) return undefined
  const [key, entry] = found
  const { feature, code } = typeof entry === 'string' ? { feature: entry, code: unsupported.code } : entry
  return awsError(code, `hsmlab does not have ${feature}. ${adviceOn(model, operation, key)}`, 400)
}
