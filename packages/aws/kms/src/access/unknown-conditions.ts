/**
 * On AWS, a stranger's call can have condition keys that it never has in hsmlab. A second search covers them. For a key that identifies an
 * organization, an account or a network, the stranger has no value or one of its own. All other comparisons go the stranger's way.
 */

import { type Choice, keysIn, keysWithoutValue, type ResourcePolicy } from '@hsmlab/policy'

type Statement = ResourcePolicy[number]

/** AWS assigns the values of these keys, so a stranger cannot have one that a policy names. */
const IDENTIFYING_KEY =
  /^aws:(?:(?:Principal|Source|Vpce)Org(?:ID|Paths)|Source(?:Account|Arn|Owner|Vpc|VpcArn|Vpce)|VpceAccount|Ec2InstanceSourceVpc)$/i

/** A value without wildcards, the start of an ARN or an organization's path up to its owner, or the key's own owner. */
const SPECIFIC_VALUE = /^(?:[^*?$]*$|arn:(?:[^:]*:){3}\d{12}:|o-\w+\/|\$\{aws:Resource(?:Account|OrgID)\}$)/i

/** The stranger's choices for the identifying keys of a policy. */
export const ownIdentifiers = (policy: ResourcePolicy): ReadonlyArray<Choice> =>
  [...new Set(policy.flatMap(keysIn))]
    .filter((key) => IDENTIFYING_KEY.test(key))
    .map((key) => ({ keys: [key], options: () => [{}, { [key]: 'stranger' }] }))

/** The keys that keep hsmlab from evaluating one comparison. */
const unknownIn = (statement: Statement, key: string, values: ReadonlyArray<string>): ReadonlyArray<string> => {
  if (IDENTIFYING_KEY.test(key)) return values.every((value) => SPECIFIC_VALUE.test(value)) ? [] : [key]
  return keysWithoutValue([{ ...statement, conditions: { StringLike: { [key]: values } } }])
}

/** The keys in the comparisons of a statement that hsmlab cannot evaluate. */
export const unknownKeysOf = (statement: Statement): ReadonlyArray<string> =>
  Object.values(statement.conditions).flatMap((keys) =>
    Object.entries(keys).flatMap(([key, values]) => unknownIn(statement, key, values)),
  )

/** The statement at its best for a stranger: an Allow without its unknown comparisons, and a Deny that they keep from applying. */
export const atItsWidest = (statement: Statement): Statement => {
  if (statement.effect === 'Deny')
    return unknownKeysOf(statement).length === 0
      ? statement
      : { ...statement, actions: { patterns: [], isExcluded: false } }
  const conditions = Object.entries(statement.conditions).map(([operator, keys]) => {
    const known = Object.entries(keys).filter(([key, values]) => unknownIn(statement, key, values).length === 0)
    return [operator, Object.fromEntries(known)] as const
  })
  return { ...statement, conditions: Object.fromEntries(conditions) }
}
