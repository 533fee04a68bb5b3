import * as E from 'fp-ts/lib/Either.js'
import { type ControlClient, type InstanceAddress, withControl } from '@hsmlab/adapter-node/local'
import {
  ActiveFault,
  CONTROL_METHODS,
  endangersHsm,
  type Fault,
  faultKind,
  type FaultName,
  faultNames,
  placesNamedBy,
  type ResultOf,
} from '@hsmlab/operator-api'
import type { ConfirmLosses } from '../confirm-losses.ts'
import { textTable } from '../table.ts'
import { type Outcome, commandResult } from '../outcome.ts'

/** Injects a fault. It lasts `forMillis`, or until it is healed. */
export const inject = (
  instance: InstanceAddress,
  fault: Fault,
  written: string,
  forMillis: number | undefined,
  confirm: ConfirmLosses,
): Promise<Outcome> =>
  withControl(instance, async (control): Promise<Outcome> => {
    if (endangersHsm(fault.fault)) {
      const allowed = await confirm(await control.call('faultLosses', { faults: [fault] }))
      if (E.isLeft(allowed)) return allowed
    }
    const limit = forMillis === undefined ? {} : { forMillis }
    const answer = await control.call('chaosInject', { fault, written, ...limit })
    if (E.isLeft(answer)) return answer
    const lasts = faultKind(fault.fault).atOnce ? {} : { id: answer.right.id }
    const { hsmIds, text, notBack } = answer.right
    return E.right(commandResult({ ...lasts, hsmIds, ...(notBack && { notBack }) }, text))
  })

type HealResult = ResultOf<(typeof CONTROL_METHODS)['chaosHeal']>

const TAKEN_AWAY: ReadonlyArray<FaultName> = ['kill-az', 'kill-hsm']

const healedText = ({ healed, hsmIds, notBack = [] }: HealResult): string => {
  const isDown = ({ fault }: ActiveFault): boolean =>
    notBack.some(({ target }) => placesNamedBy(fault).includes(target))
  const others = healed.filter(({ fault }) => !TAKEN_AWAY.includes(fault.fault))
  const lines = [
    ...others.filter((each) => !isDown(each)).map(({ text }) => `Healed: ${text}`),
    ...healed.filter(isDown).map(({ text }) => `Ended: ${text}`),
    ...(hsmIds.length === 0 ? [] : [`Back: ${hsmIds.join(', ')}.`]),
    ...notBack.map(({ text }) => text),
  ]
  return lines.length === 0 ? 'No HSM had to be started.' : lines.join('\n')
}

/** The outages that no fault of hsmlab explains, such as a process that the user has stopped. */
const remainingOutages = async ({ call }: ControlClient): Promise<ReadonlyArray<string>> => {
  const history = await call('faultHistory', {})
  // The diagnosis takes seconds during an outage, so it is skipped if the operator knows of none.
  if (E.isRight(history) && history.right.outages.every(({ toMicros }) => toMicros !== undefined)) return []
  const status = await call('status', { diagnose: true })
  if (E.isLeft(status)) return [`Remaining outages were not checked: ${status.left.message}`]
  return (status.right.diagnosis?.causes ?? []).map(
    ({ summary }) => `An outage remains: ${summary}. See: hsmlab status`,
  )
}

/** Heals the faults that `what` names by id, place or kind. `undefined`: all faults. */
export const heal = (instance: InstanceAddress, what: string | undefined): Promise<Outcome> =>
  withControl(instance, async (control): Promise<Outcome> => {
    const answer = await control.call('chaosHeal', what === undefined ? {} : { what })
    if (E.isLeft(answer)) return answer
    const { healed, ...targets } = answer.right
    const text = [healedText(answer.right), ...(what === undefined ? await remainingOutages(control) : [])].join('\n')
    return E.right(commandResult({ healed: healed.map(ActiveFault.encode), ...targets }, text))
  })

const seconds = (micros: number): string => `${Math.max(0, Math.round(micros / 1_000_000))} s`

/** Formats a table of faults with their start time and remaining time. */
export const activeFaultsText = (active: ReadonlyArray<ActiveFault>, nowMicros: number): string =>
  textTable(
    active.map(({ id, text, sinceMicros, untilMicros, isTargetRemoved }) => [
      id,
      isTargetRemoved === true ? `${text} (no effect, its HSM was removed)` : text,
      `injected ${seconds(nowMicros - sinceMicros)} ago`,
      untilMicros === undefined ? '' : `ends in ${seconds(untilMicros - nowMicros)}`,
    ]),
  )

export const chaosList = (instance: InstanceAddress): Promise<Outcome> =>
  withControl(instance, async (control): Promise<Outcome> => {
    const answer = await control.call('chaosList', {})
    if (E.isLeft(answer)) return answer
    const { active } = answer.right
    const text = active.length === 0 ? 'There are no active faults.' : activeFaultsText(active, Date.now() * 1000)
    return E.right(commandResult({ active: active.map(ActiveFault.encode) }, text))
  })

/** Lists all kinds of faults. No running instance is needed. */
export const chaosAvailable = (): Outcome => {
  const kinds = faultNames.map((name) => ({ name, ...faultKind(name) }))
  const rows = kinds.map(({ name, target, required, summary }) => [
    `${name} ${target === undefined ? '' : (required[target]?.placeholder ?? '')}`.trim(),
    summary,
  ])
  const json = kinds.map(({ name, summary, where, atOnce }) => ({ name, summary, where, atOnce }))
  return E.right(commandResult({ available: json }, textTable(rows)))
}
