/** Formats the operator's diagnosis. The console derives no causes of its own. */

import { groupedCountText } from '@hsmlab/base'
import {
  type ComponentState,
  type Diagnosis,
  type HsmStatus,
  isAnswering as answers,
  isAtFault,
  type NatsConnection,
  STATE_LABELS,
} from '@hsmlab/operator-api'

/** A CSS class of `.dot`: green, grey, amber or red. */
export type Tone = '' | 'low' | 'mid' | 'bad'
export type TonedText = Readonly<{ text: string; tone: Tone }>

/** `condition` is the state on the HSM's card. */
export type HsmCondition = Readonly<{ condition: string; tone: Tone; isAnswering: boolean }>

type HsmReport = Pick<HsmStatus, 'hsmId' | 'state' | 'chaos' | 'isOutOfReach' | 'digest'>

export const HSM_DOWN: HsmCondition = { condition: STATE_LABELS.down, tone: 'bad', isAnswering: false }

export const toneOf = (state: ComponentState): Tone => {
  if (state === 'ok') return ''
  if (state === 'impaired') return 'mid'
  return isAtFault(state) ? 'bad' : 'low'
}

/** The observed state replaces the controller's, which may lag behind, or be the effect of another fault. */
export const hsmCondition = (hsm: HsmReport, diagnosis: Diagnosis | undefined): HsmCondition => {
  const { hsmId, state, chaos, isOutOfReach } = hsm
  if (chaos !== 'none') return HSM_DOWN
  const isAnswering = answers(hsm, diagnosis)
  if (state !== 'ACTIVE' && state !== 'DEGRADED') return { condition: state, tone: 'mid', isAnswering }
  const observed = diagnosis?.hsms.find((each) => each.hsmId === hsmId)?.state ?? 'ok'
  if (observed !== 'ok') return { condition: STATE_LABELS[observed], tone: toneOf(observed), isAnswering }
  if (isOutOfReach !== true && state === 'DEGRADED') return { condition: state, tone: 'mid', isAnswering }
  if (!isAnswering) return { condition: STATE_LABELS.unknown, tone: 'low', isAnswering }
  return { condition: state === 'ACTIVE' ? state : 'running', tone: '', isAnswering }
}

/** A cluster is DEGRADED also if only the controller's connection is at fault. */
export const clusterCondition = (state: string, hsms: ReadonlyArray<HsmReport>): string => {
  const degraded = hsms.filter((hsm) => hsm.state === 'DEGRADED')
  const isOutOfReach = degraded.length > 0 && degraded.every((hsm) => hsm.isOutOfReach)
  if (state !== 'DEGRADED' || !isOutOfReach) return state
  return `${degraded.length < hsms.length ? 'partly ' : ''}out of the controller's reach`
}

export const answeringText = (hsms: ReadonlyArray<HsmCondition>): string => {
  const count = hsms.filter(({ isAnswering }) => isAnswering).length
  return `${count} of ${groupedCountText(hsms.length, 'HSM')} ${count === 1 ? 'answers' : 'answer'}`
}

/** The first `countMax` causes, and the number of the others. */
export const causesText = ({ causes }: Diagnosis, countMax: number): string => {
  const named = causes.slice(0, countMax).map(({ summary }) => summary)
  const more = causes.length - named.length
  return `${named.join('; ')}${more === 0 ? '' : ` (+${more} more)`}`
}

/** The health in a few words. `hsms` is `undefined` if the controller has not listed them. */
export const healthOf = (
  diagnosis: Diagnosis | undefined,
  hsms: ReadonlyArray<HsmCondition> | undefined,
): TonedText | undefined => {
  if (diagnosis?.causes[0] !== undefined) {
    const isFailing = diagnosis.capabilities.some(({ verdict }) => verdict === 'no')
    const { causes } = diagnosis
    return {
      text: causes.length > 1 ? `${causes.length} outages` : causesText(diagnosis, 1),
      tone: isFailing ? 'bad' : 'mid',
    }
  }
  const unsettled = diagnosis?.services.find(({ state }) => state !== 'ok')
  if (unsettled) return { text: `${unsettled.name}: ${STATE_LABELS[unsettled.state]}`, tone: 'low' }
  if (hsms === undefined) return { text: 'clusters unknown', tone: 'low' }
  if (hsms.length === 0) return undefined
  const ready = hsms.filter(({ tone }) => tone === '').length
  if (ready === hsms.length) return { text: 'all HSMs answer', tone: '' }
  return { text: `${ready} of ${groupedCountText(hsms.length, 'HSM')} ready`, tone: 'mid' }
}

/** Whether an outage may hold up calls. A call that hangs is not counted as failed, so "No call fails" would mislead. */
export const mayHoldUpCalls = ({ causes, capabilities }: Diagnosis): boolean =>
  causes.length > 0 &&
  capabilities.some(({ name, verdict }) => verdict !== 'yes' && !(name === 'manageClusters' && verdict === 'partly'))

export const natsText = (nats: ReadonlyArray<NatsConnection> | undefined): string => {
  if (nats === undefined) return 'NATS unknown'
  const count = nats.filter(({ isConnected }) => isConnected).length
  if (count === 0) return 'not connected'
  return count === nats.length ? 'NATS connected' : `NATS: ${count} of ${nats.length}`
}

export const auditLagText = ({ auditLag }: Diagnosis): string =>
  auditLag === undefined
    ? STATE_LABELS.unknown
    : `${groupedCountText(auditLag.records, 'record')}${auditLag.isEstimate ? ' (estimate)' : ''}`
