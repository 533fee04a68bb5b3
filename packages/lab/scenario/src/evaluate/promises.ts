import { countText } from '@hsmlab/base'
import { seconds } from '@hsmlab/html-report'
import { isFaultWith } from '@hsmlab/operator-api'
import { AGREEMENT_MILLIS_MAX } from '../file/scenario.ts'
import type { CheckResult } from '../ports/instance.ts'
import { p2, p7 } from './call-promises.ts'
import type { Evidence } from './evidence.ts'
import { blocked, broken, type Finding, held, notChecked } from './finding.ts'
import { listText } from './format.ts'

/** A promise of hsmlab, and whether this run kept it. */
export type PromiseResult = Finding &
  Readonly<{ id: 'P1' | 'P2' | 'P3' | 'P4' | 'P5' | 'P6' | 'P7' | 'P8'; text: string }>

/** Why the HSMs cannot be compared, if the run's own faults are not to blame: an outage from outside goes on, or the controller is away. */
export const outsideCause = ({ outages = [], observations, pidAfter }: Evidence): string | undefined => {
  if (pidAfter === undefined) return 'the operator does not answer'
  if (observations.at(-1)?.isControllerAway === true) return 'the controller does not answer'
  const open = outages.find(
    ({ to, isOutside, zones, services }) =>
      to === undefined && isOutside && (zones.length > 0 || services.includes('nats')),
  )
  return open && `an outage that this run has not caused goes on: ${open.text}`
}

const withState = (facts: ReadonlyMap<string, string>, state: string): ReadonlyArray<string> =>
  [...facts].filter(([, each]) => each === state).map(([name]) => name)

const labelsOnHsms = ({ contents }: Evidence): ReadonlySet<string> =>
  new Set(contents.filter(({ isMember }) => isMember).flatMap(({ keys }) => keys.map(({ label }) => label)))

/** An acknowledged change survives kill -9 of any process, and power loss of all of them. */
const p1 = (evidence: Evidence): Finding => {
  const { ledger, scenario, spans, contents } = evidence
  const created = withState(ledger.keys, 'made').filter((label) => evidence.deletedByCommands?.has(label) !== true)
  const users = withState(ledger.users, 'made')
  if (created.length + users.length === 0) return notChecked('this run created no keys and no users')
  const references = new Map<string, Set<string>>()
  for (const { label, reference } of contents.filter(({ isMember }) => isMember).flatMap(({ keys }) => keys))
    references.set(label, (references.get(label) ?? new Set<string>()).add(reference))
  const isWhole = (label: string): boolean =>
    (references.get(label)?.size ?? 0) >= (ledger.pairs?.has(label) === true ? 2 : 1)
  const known = new Set(contents.filter(({ isMember }) => isMember).flatMap((hsm) => hsm.users))
  const lost = [...created.filter((label) => !isWhole(label)), ...users.filter((user) => !known.has(user))]
  const acknowledged = `${countText(created.length, 'key')} and ${countText(users.length, 'user')} were acknowledged`
  if (lost.length === 0) return held(`${acknowledged}, and all still exist`)
  if (evidence.unread !== undefined) return blocked(evidence.unread)
  const found = `${acknowledged}; lost: ${listText(lost)}`
  const destroyed = spans.filter(({ fault }) => isFaultWith(fault, 'hsmEffect', 'destroys')).map(({ text }) => text)
  const alone = scenario.setup?.availabilityCheck === 'off'
  if (destroyed.length > 0 && alone) {
    return notChecked(
      `${found}. This is not promised: one HSM was enough to acknowledge them, and its storage was destroyed (${listText(destroyed)})`,
    )
  }
  return broken(found)
}

/** Within the scenario's `convergence` after all faults are healed, all HSMs hold the same keys. A deleted key never comes back. */
const p3 = (evidence: Evidence): Finding => {
  const { scenario, convergedMillis, ledger } = evidence
  const there = labelsOnHsms(evidence)
  const back = withState(ledger.keys, 'deleted').filter((label) => there.has(label))
  const cause = convergedMillis === undefined ? outsideCause(evidence) : undefined
  // An HSM that has missed a deletion keeps the key until its next synchronization.
  if (cause !== undefined) return scenario.convergence === 'none' ? notChecked(cause) : blocked(cause)
  if (convergedMillis === undefined && evidence.isInterrupted === true) return notChecked('the run was interrupted')
  if (back.length > 0) return broken(`deleted keys came back: ${listText(back)}`)
  const { convergence: limit = AGREEMENT_MILLIS_MAX } = scenario
  if (limit === 'none') return notChecked('the scenario has convergence: none')
  if (convergedMillis === undefined && evidence.observations.at(-1)?.hsms.length === 0)
    return notChecked('the cluster has no HSM')
  if (convergedMillis === undefined) return broken(`the HSMs did not hold the same keys within ${seconds(limit)}`)
  const found = `all HSMs held the same keys ${seconds(convergedMillis)} after all faults were healed`
  if (convergedMillis > limit) return broken(`${found}; at most ${seconds(limit)} is allowed`)
  return evidence.unread === undefined ? held(found) : blocked(evidence.unread)
}

const verified = ({ holds, isUnchecked, found }: CheckResult): Finding => {
  if (isUnchecked === true) return blocked(found)
  return holds ? held(found) : broken(found)
}

/** Checks all promises against one run. */
export const evaluatePromises = (evidence: Evidence): ReadonlyArray<PromiseResult> => {
  const { replay, audit, files, passwords } = evidence
  const searched = files === undefined ? notChecked("this run cannot read the instance's files") : verified(files)
  return [
    {
      id: 'P1',
      text: 'An acknowledged change survives the kill of any process, and power loss of all',
      ...p1(evidence),
    },
    { id: 'P2', text: 'When one of three zones is lost, a repeated call with a token key succeeds', ...p2(evidence) },
    {
      id: 'P3',
      text: 'After all faults are healed, all HSMs hold the same keys; deleted keys stay deleted',
      ...p3(evidence),
    },
    { id: 'P4', text: 'Replay gives the live state, byte for byte', ...verified(replay) },
    {
      id: 'P5',
      text: 'No secret in the clear outside the HSM',
      ...(passwords === 0 ? notChecked('this run created no password to search for') : searched),
    },
    { id: 'P6', text: "The HSMs' audit logs are complete; every alteration is found", ...verified(audit) },
    {
      id: 'P7',
      text: 'Every call gets a return code that names the reason; nothing crashes or hangs',
      ...p7(evidence),
    },
    { id: 'P8', text: 'Same seed, same history', ...notChecked('only simulations can check it: hsmlab simulate') },
  ]
}
