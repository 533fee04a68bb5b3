import type { ConditionKey } from '@hsmlab/policy'
import { allow, deny, type Statement } from '@hsmlab/aws-front/testing'
import { type Clients, type Lab } from './lab.ts'

/** The expected value of a condition key: a string, a comparison with another operator, or `undefined` if the key is absent. */
export type Value = string | readonly [operator: string, value: string] | undefined

/** A request, and the values that its condition keys have. */
export type Probe = Readonly<{
  title: string
  values: Readonly<{ [Key in ConditionKey]?: Value }>
  /** Sends the request while a Deny with this condition is in force. */
  attempt: (lab: Lab, condition: Statement) => Promise<unknown>
}>

/** The Deny for `action` is in the policy of a session. `prepare` runs as the owner. */
export const bySession = <Prepared>(
  title: string,
  action: string,
  values: Probe['values'],
  prepare: (lab: Lab) => Promise<Prepared>,
  call: (caller: Clients, prepared: Prepared) => Promise<unknown>,
): Probe => ({
  title,
  values,
  attempt: async (lab, Condition) => {
    const prepared = await prepare(lab)
    return call(await lab.limitedTo(allow('*'), deny(action, { Condition })), prepared)
  },
})

export const nothing = async (): Promise<void> => undefined
