/**
 * Finds the faults of a test that hit no call, so that the test cannot pass without having met them.
 *
 * A fault of single calls is hit when it strikes one. Other faults are often survived without a trace, as when a client avoids a dead
 * zone. Such a fault counts as hit by any later call that depends on the faulty component, also after the fault has ended.
 *
 * A fault belongs to the running test until a checkpoint saves it. It then belongs to that set-up, and any test that starts there can hit it.
 */

import {
  type Fault,
  faultArguments,
  type FaultFacts,
  faultKind,
  MAIN_CHECKPOINT,
  type MissedFault,
  placesNamedBy,
} from '@hsmlab/operator-api'
import type { CallDetails } from '@hsmlab/ports'

/** The prefix of the calls of the client in `hsmlab/testing`. */
export const KIT_CALL = 'hsm.'

/** The event that hits a fault. */
type Trigger = NonNullable<FaultFacts['trigger']> | 'call' | 'hsm' | 'never'

type PendingFault = {
  readonly name: Fault['fault']
  readonly text: string
  readonly written: string
  readonly trigger: Trigger
  readonly calls: Map<string, number>
  owner?: string
}

export interface FaultHits {
  /** `isVoid`: the fault found nothing to act on. `written`: the fault as the test wrote it, which `take` returns. */
  readonly add: (fault: Fault, isVoid?: boolean, written?: string) => void
  /** False while no fault waits for a call. */
  readonly isOn: () => boolean
  readonly noteCall: (name: string, details?: CallDetails) => void
  /** `text`: the arguments of the fault that has struck. */
  readonly noteStrike: (text: string) => void
  /** `request`: bytes have arrived, which a paused service may never decode. `hsm`: an AWS call has turned to the HSMs. */
  readonly note: (event: 'request' | 'hsm') => void
  readonly checkpoint: (name?: string) => void
  readonly reset: (name?: string) => void
  /** Returns and forgets the missed faults of a checkpoint, by default those of the running test. */
  readonly take: (checkpoint?: string) => ReadonlyArray<MissedFault>
}

/** The limit for one test. A longer list would say no more. */
const PENDING_MAX = 50

const NO_CALL =
  'If the client failed before it sent its call, fix that error. Otherwise, inject the fault earlier, and check that the client is not a mock and reaches this instance.'
const OF_THE_KIT = 'The client of cluster.login() does not use PKCS#11. Call your own code, or another PKCS#11 program.'
const HINTS: Readonly<Record<Trigger, string>> = {
  strike: 'Name one of these calls in the fault, and check its nth, rate and duration.',
  request: NO_CALL,
  call: NO_CALL,
  hsm: 'None of these calls used the HSMs. KMS uses them only for keys in a custom key store, such as alias/hsmlab.',
  pkcs11: 'This fault affects only PKCS#11 programs and the JCE provider.',
  start: 'This fault affects only an HSM client that starts after the injection.',
  session: 'This fault affects only calls with the credentials of an assumed role.',
  never: 'No PKCS#11 program was running. To hit a later call, use the fault "call" with the option "lose".',
}

/** These calls depend on the cluster only if they report a use of a key store. */
const WITHOUT_CLUSTER = /^(?:kms|s3|sts|iam):(?!.*KeyStore)/

const triggersOf = (name: string, { hasSession }: CallDetails): Readonly<Partial<Record<Trigger, boolean>>> => ({
  request: true,
  call: true,
  hsm: !WITHOUT_CLUSTER.test(name),
  pkcs11: name.startsWith('C_'),
  start: name === 'C_Initialize' || name === 'cloudhsm-cli:connect',
  session: hasSession?.() === true,
})

const hintOf = ({ name: fault, trigger, calls }: PendingFault): string => {
  if (calls.size === 0 && trigger !== 'never') return NO_CALL
  return fault === 'call' && [...calls.keys()].every((name) => name.startsWith(KIT_CALL)) ? OF_THE_KIT : HINTS[trigger]
}

/** The calls that a killed listener fails never reach hsmlab, so nobody can count them. */
const hidesCalls = (fault: Fault): boolean =>
  fault.fault === 'kill-service' && (fault.service === 'region' || fault.service === 'proxy')

/** `isStarting`: true while hsmlab makes calls of its own. */
export const faultHits = (isStarting = (): boolean => false): FaultHits => {
  const pending = new Set<PendingFault>()
  /** The pending faults that the present state has. */
  let present = new Set<PendingFault>()
  const saved = new Map<string, ReadonlyArray<PendingFault>>()
  const isOn = (): boolean => present.size > 0 && !isStarting()
  const remove = (isMeant: (each: PendingFault) => boolean): ReadonlyArray<PendingFault> => {
    const removed = [...pending].filter(isMeant)
    for (const each of removed) for (const set of [pending, present]) set.delete(each)
    return removed
  }
  const hit = (isMeant: (each: PendingFault) => boolean): void => {
    if (isOn()) remove((each) => present.has(each) && isMeant(each))
  }
  return {
    isOn,
    add: (fault, isVoid = false, written = faultArguments(fault)) => {
      if (hidesCalls(fault)) return
      const text = faultArguments(fault)
      remove((each) => each.text === text && each.owner === undefined)
      if (present.size >= PENDING_MAX) return
      const usual = faultKind(fault.fault).trigger ?? (placesNamedBy(fault).includes('region') ? 'call' : 'hsm')
      const added: PendingFault = {
        name: fault.fault,
        text,
        written,
        trigger: isVoid ? 'never' : usual,
        calls: new Map(),
      }
      for (const set of [pending, present]) set.add(added)
    },
    noteCall: (name, details = {}) => {
      if (!isOn()) return
      for (const { calls } of present) calls.set(name, (calls.get(name) ?? 0) + 1)
      const triggers = triggersOf(name, details)
      hit(({ trigger }) => triggers[trigger] === true)
    },
    noteStrike: (text) => hit((each) => each.text === text),
    note: (event) => hit(({ trigger }) => trigger === event),
    checkpoint: (name = MAIN_CHECKPOINT) => {
      remove((each) => each.owner === name && !present.has(each))
      for (const each of present) each.owner ??= name
      saved.set(name, [...present])
    },
    reset: (name = MAIN_CHECKPOINT) => {
      remove(({ owner }) => owner === undefined)
      present = new Set(saved.get(name)?.filter((each) => pending.has(each)))
    },
    take: (checkpoint) =>
      remove(({ owner }) => owner === checkpoint).map((each) => ({
        text: each.written,
        calls: [...each.calls].map(([name, count]) => ({ name, count })),
        hint: hintOf(each),
      })),
  }
}
