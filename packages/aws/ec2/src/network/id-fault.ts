import { type AwsError, awsError } from '@hsmlab/aws-front'

const NAMES_RESOURCES = /(Ids?|Groups|Resources)$/

/** Networks are stored in plain objects keyed by id. Inherited property names such as `constructor` must never be looked up in them. */
const inheritedIn = (value: unknown, isId: boolean): string | undefined => {
  if (typeof value === 'string') return isId && value in Object.prototype ? value : undefined
  if (typeof value !== 'object' || value === null) return undefined
  return Object.entries(value)
    .map(([name, each]) => inheritedIn(each, Array.isArray(value) ? isId : NAMES_RESOURCES.test(name)))
    .find((found) => found !== undefined)
}

/** Refuses an input in which an id is the name of a property of `Object.prototype`. */
export const idFault = (input: unknown): AwsError | undefined => {
  const id = inheritedIn(input, false)
  return id === undefined ? undefined : awsError('InvalidParameterValue', `Invalid id: "${id}"`)
}
