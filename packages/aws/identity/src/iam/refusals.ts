import { type Refusal, refuse } from '@hsmlab/aws-front'
import { awsCommand } from '@hsmlab/base'
import type { Entity, EntityName } from './state/state.ts'

const refusal =
  (code: string, status: number) =>
  (message: string): Refusal =>
    refuse(code, message, status)

export const noSuchEntity = refusal('NoSuchEntity', 404)
export const deleteConflict = refusal('DeleteConflict', 409)
export const limitExceeded = refusal('LimitExceeded', 409)
export const invalidInput = refusal('InvalidInput', 400)
export const invalid = refusal('ValidationError', 400)
export const malformed = refusal('MalformedPolicyDocument', 400)
export const accessDenied = refusal('AccessDenied', 403)
const alreadyExists = refusal('EntityAlreadyExists', 409)
const unmodifiable = refusal('UnmodifiableEntity', 400)

export const overQuota = (quota: string, most: number): Refusal =>
  limitExceeded(`Cannot exceed quota for ${quota}: ${most}`)

/** `must` is the required step, such as `delete access keys`. */
export const inUse = (must: string): Refusal => deleteConflict(`Cannot delete entity, must ${must} first.`)

/** A hint for an AWS managed policy, which may exist on AWS but not in hsmlab. */
export const hintFor = (arn: string): string =>
  arn.includes(':iam::aws:')
    ? ` hsmlab has only some AWS managed policies. To list them: ${awsCommand('iam list-policies --scope AWS')}`
    : ''

/** For a policy, `name` is its ARN. */
export const notFound = ({ kind, name }: EntityName): Refusal => {
  if (kind === 'policy') return noSuchEntity(`Policy ${name} was not found.${hintFor(name)}`)
  return noSuchEntity(
    kind === 'instance-profile'
      ? `Instance Profile ${name} cannot be found.`
      : `The ${kind} with name ${name} cannot be found.`,
  )
}

export const nameTaken = ({ kind, name }: EntityName): Refusal => {
  if (kind === 'policy')
    return alreadyExists(`A policy called ${name} already exists. Duplicate names are not allowed.`)
  if (kind === 'instance-profile') return alreadyExists(`Instance Profile ${name} already exists.`)
  return alreadyExists(`${kind.charAt(0).toUpperCase()}${kind.slice(1)} with name ${name} already exists.`)
}

export const ofFile = ({ kind, name }: Entity): Refusal =>
  unmodifiable(`The ${kind} ${name} is defined in the file of --iam. Change it there, and start hsmlab again.`)

export const protectedRole = ({ name }: Entity): Refusal =>
  unmodifiable(`Cannot perform the operation on the protected role '${name}' - this role is only modifiable by AWS`)
