/**
 * Finds setup scripts that do not wait for an activation or for a new HSM.
 *
 * Outside strict mode, both take milliseconds, so no call ever meets them. No single service sees the mistake either, because it is a
 * sequence of AWS calls and calls of `cloudhsm-cli`. Each service therefore notes when these calls succeeded, and the notes are merged at
 * the end. Any DescribeClusters counts as a wait, because a profile has no arguments or results of calls.
 */

import { type CallCounts, CLI_PREFIX } from '@hsmlab/operator-api'
import type { Leniency } from '@hsmlab/ports'

export type SetupStep = NonNullable<CallCounts['setupSteps']>[number]

/** HSMs do not synchronize these changes. */
const UNSYNCHRONIZED = [
  'createUser',
  'changePassword',
  'deleteUser',
  'replicateUser',
  'registerQuorumKey',
  'setQuorumValue',
  'setTokenTimeouts',
  'registerTrustAnchor',
  'deregisterTrustAnchor',
  'setMtlsLevel',
]

export const SETUP_CALLS: ReadonlyMap<string, SetupStep['kind']> = new Map([
  ['cloudhsm:DescribeClusters', 'wait'],
  ['cloudhsm:CreateHsm', 'createHsm'],
  [`${CLI_PREFIX}activate`, 'activate'],
  ...UNSYNCHRONIZED.map((name) => [CLI_PREFIX + name, 'change'] as const),
])

const STEPS_MAX = 1000
/** Measured on hsm2m.medium (RadiumGu/pix-proxy-samples). */
const ACTIVATION_MICROS = 80_000_000
const JOIN_MICROS = 313_000_000

/** Keeps the first and last of consecutive waits. A full list still takes waits, so that it cannot cause a false warning. */
export const addSetupStep = (steps: SetupStep[], step: SetupStep): void => {
  const isWait = step.kind === 'wait'
  if (isWait && steps.at(-1)?.kind === 'wait' && steps.at(-2)?.kind === 'wait') steps.pop()
  if (isWait || steps.length < STEPS_MAX) steps.push(step)
}

/** Adds the leniencies for missing waits to the counts of the services of one instance. */
export const withMissingWaits = (services: ReadonlyArray<CallCounts>): ReadonlyArray<CallCounts> => {
  const steps = services.flatMap(({ setupSteps = [] }) => setupSteps).sort((a, b) => a.atMicros - b.atMicros)
  const found: Array<CallCounts['leniencies'][number]> = []
  let [activeAt, joinedAt] = [0, 0]
  for (const { kind, atMicros } of steps) {
    const countLeniency = (name: Leniency): void => void found.push({ name, count: 1, atMicros })
    if (kind === 'wait') [activeAt, joinedAt] = [0, 0]
    if (kind === 'activate') [activeAt, joinedAt] = [atMicros + ACTIVATION_MICROS, 0]
    if (kind === 'createHsm') joinedAt = atMicros + JOIN_MICROS
    if (kind === 'createHsm' && atMicros < activeAt) countLeniency('early-hsm')
    if (kind === 'change' && atMicros < joinedAt) countLeniency('change-during-join')
  }
  return services.map((each, index) => (index === 0 ? { ...each, leniencies: [...each.leniencies, ...found] } : each))
}
