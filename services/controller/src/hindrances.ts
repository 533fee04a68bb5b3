import { type Cluster, CREATION_FAILED, type Hsm, hsmsOf } from '@hsmlab/domain/cluster'
import type { PlanContext } from './plan-context.ts'

type Context = Pick<PlanContext, 'sight' | 'settings'>

/** API Reference: Cluster, `StateMessage`. */
export const STATE_MESSAGE_LENGTH_MAX = 300

const REPLACEMENT_WAITS = 'This HSM replaces another one. It cannot be created yet, and is tried again.'

/** The `StateMessage` of a new HSM whose creation has been blocked for too long, or `undefined`. */
export const blockedCreationMessage = (
  { hsmId, isReplacement }: Hsm,
  { sight, settings }: Context,
): string | undefined => {
  const { hindrance } = sight(hsmId)
  if (hindrance === undefined || hindrance.millis < settings.hindranceMillisMax) return undefined
  return `${isReplacement ? REPLACEMENT_WAITS : CREATION_FAILED} ${hindrance.why}`.slice(0, STATE_MESSAGE_LENGTH_MAX)
}

const hsmView = (hsm: Hsm, context: Context): Hsm => {
  const { hindrance } = context.sight(hsm.hsmId)
  if (hsm.state !== 'CREATE_IN_PROGRESS' || hindrance === undefined) return hsm
  const stateMessage = blockedCreationMessage(hsm, context)
  if (stateMessage !== undefined) return { ...hsm, state: 'DEGRADED', stateMessage }
  return hindrance.millis < context.settings.silenceMillis
    ? hsm
    : { ...hsm, stateMessage: hindrance.why.slice(0, STATE_MESSAGE_LENGTH_MAX) }
}

/**
 * The customer's view of the cluster: each new HSM reports why its creation is delayed. An HSM that has waited too long is DEGRADED, even
 * if the log does not record that because the HSM is a replacement or the log is not writable.
 */
export const withHindrances = (cluster: Cluster, context: Context): Cluster => ({
  ...cluster,
  hsms: Object.fromEntries(hsmsOf(cluster).map((hsm) => [hsm.hsmId, hsmView(hsm, context)])),
})
