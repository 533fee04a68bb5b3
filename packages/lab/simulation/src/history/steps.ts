import type { AvailabilityZone } from '@hsmlab/domain'
import type { LinkFaults, Zone } from '../bus/network.ts'
import type { Damage } from '../cluster/machine.ts'
import { type ProgramName, proxyOf, type ProxyName } from '../cluster/programs.ts'
import type { Cryptography } from '../cluster/world.ts'
import type { WriteFailure } from '../disk/seeded-disk.ts'

/** Ids of the keys that all HSMs have from the start. Other keys are identified by the step that created them. */
export const STEADY_AES = -1
export const STEADY_PAIR = -2

export const PROBE_CALLS = ['encrypt', 'get', 'find'] as const
export type ProbeCall = (typeof PROBE_CALLS)[number]

/** An operation of a program. Keys and users are identified by the step that created them. */
export type Operation =
  /** With `isShared`, the key is shared with the friend from the start. */
  | Readonly<{ type: 'make-aes'; isShared?: boolean }>
  | Readonly<{ type: 'make-pair' }>
  | Readonly<{ type: 'make-session-key' }>
  /** Creates a certificate object, which is read, labelled, found and deleted like a key. */
  | Readonly<{ type: 'make-certificate' }>
  | Readonly<{ type: 'sign'; key: number }>
  | Readonly<{ type: 'crypt'; key: number }>
  | Readonly<{ type: 'get'; key: number }>
  | Readonly<{ type: 'delete'; key: number }>
  /** Labels the key with the number of the step. */
  | Readonly<{ type: 'label'; key: number }>
  | Readonly<{ type: 'share'; key: number; shared: boolean }>
  | Readonly<{ type: 'set-extractable'; key: number; extractable: boolean }>
  /** Wraps `key` with the key `under`, and unwraps it as a new token key. */
  | Readonly<{ type: 'wrap'; key: number; under: number }>
  /** The friend tries to reach a key of another user. That must succeed only while the key is shared. */
  | Readonly<{ type: 'probe-share'; target: number; call: ProbeCall }>
  /** An operation that the program's user is never allowed to execute. */
  | Readonly<{ type: 'forbidden'; attempt: Operation }>
  | Readonly<{ type: 'find' }>
  | Readonly<{ type: 'create-user' }>
  | Readonly<{ type: 'change-password'; user: number }>
  | Readonly<{ type: 'delete-user'; user: number }>
  /** A new program logs in with the password that the step `password` has set, and exits. */
  | Readonly<{ type: 'log-in'; user: number; password: number }>
  /** A new program knows only the address of the zone's first HSM, which may be replaced by now. It creates a key, and exits. */
  | Readonly<{ type: 'start-program'; zone: AvailabilityZone }>

/** A fault. `millis` is its duration. */
export type Fault =
  /** Kills the processes of these zones, and starts them again. */
  | Readonly<{ type: 'kill'; zones: ReadonlyArray<AvailabilityZone>; millis: number }>
  /** Cuts the power of machines. Some unsynced writes are lost. */
  | Readonly<{ type: 'lose-power'; zones: ReadonlyArray<AvailabilityZone>; proxy: boolean; millis: number }>
  /** Crashes one HSM while its hsm-node keeps running, as `chaos kill-hsm` does. */
  | Readonly<{ type: 'crash-hsm'; zone: AvailabilityZone; millis: number }>
  /** Pauses a process, as SIGSTOP does. With `slice`, alternately pauses and resumes it every `slice` milliseconds. */
  | Readonly<{
      type: 'pause'
      who: AvailabilityZone | ProxyName | 'controller'
      slice: number | undefined
      millis: number
    }>
  /** Cuts the links from `from` to `to`. `*` matches every zone. */
  | Readonly<{ type: 'cut'; links: ReadonlyArray<readonly [from: Zone, to: Zone]>; millis: number }>
  /** Like `cut`, but toggled every `slice` milliseconds. */
  | Readonly<{ type: 'flap'; links: ReadonlyArray<readonly [from: Zone, to: Zone]>; slice: number; millis: number }>
  | Readonly<{ type: 'networkFaults'; faults: Partial<LinkFaults>; millis: number }>
  /** Every write fails because the disk is full. */
  | Readonly<{ type: 'disk-full'; zone: AvailabilityZone; millis: number }>
  | Readonly<{ type: 'disk-error'; zone: AvailabilityZone; millis: number }>
  /** One write fails: the next one, if it comes within `millis`. `cellError` hits the head file. */
  | Readonly<{ type: 'write-fails'; where: AvailabilityZone | 'controller'; how: WriteFailure; millis: number }>
  | Readonly<{ type: 'disk-slow'; zones: ReadonlyArray<AvailabilityZone>; factor: number; millis: number }>
  /**
   * Permanently damages the storage of one AZ, or zeroizes its HSM. The controller replaces a broken HSM. After `millis`, the operator
   * replaces an HSM whose storage is gone.
   */
  | Readonly<{ type: 'lose-storage'; zone: AvailabilityZone; how: Damage | 'zeroised'; millis: number }>
  | Readonly<{ type: 'lose-feed' }>
  | Readonly<{ type: 'feed-down'; millis: number }>
  /** Additional programs log in through the first proxy at once, list all keys, and exit. */
  | Readonly<{ type: 'herd'; programs: number; millis: number }>
  /** Stops a program, and starts it again after `millis`. The new process knows nothing about any key. */
  | Readonly<{ type: 'stop-program'; who: ProgramName; millis: number }>
  | Readonly<{ type: 'kill-proxy'; who: ProxyName; millis: number }>
  | Readonly<{ type: 'kill-audit'; millis: number }>
  | Readonly<{ type: 'kill-controller'; power: boolean; millis: number }>
  | Readonly<{ type: 'controller-disk'; how: 'full' | 'error'; millis: number }>
  /** Starts a second controller on the log of the first one, which runs or is paused. */
  | Readonly<{ type: 'second-controller'; paused: boolean; millis: number }>
  /** Not a fault: the customer creates or deletes an HSM. */
  | Readonly<{ type: 'create-hsm'; zone: AvailabilityZone }>
  | Readonly<{ type: 'delete-hsm'; zone: AvailabilityZone }>
  | Readonly<{ type: 'freeze-clock'; zone: AvailabilityZone; millis: number }>
  | Readonly<{ type: 'shift-clock'; zone: AvailabilityZone; micros: number }>

/** `at`: milliseconds after the cluster was ready. */
export type WorkStep = Readonly<{ kind: 'work'; id: number; at: number; program: ProgramName; operation: Operation }>
export type FaultStep = Readonly<{ kind: 'fault'; id: number; at: number; fault: Fault }>
export type Step = WorkStep | FaultStep

/** Processes restart while the controller and the audit sink are down. `at`: milliseconds after the start of the outage. */
export type ControlPlaneOutage = Readonly<{
  controller: 'killed' | 'paused' | 'cut off'
  restarts: ReadonlyArray<Readonly<{ who: AvailabilityZone | 'proxy'; at: number; millis: number }>>
}>

/** All decisions that are made before a history begins. Later decisions are also drawn from `seed`. */
export type Plan = Readonly<{
  seed: number
  cryptography: Cryptography
  syncPeriodMillis: number
  /** End of all faults, in milliseconds after the cluster was ready. */
  faultsEndAt: number
  /** The only AZ with faults, if any. Operations with steady keys may then be delayed, but must not fail. */
  faultyZone: AvailabilityZone | undefined
  /** The history builds its own cluster instead of starting the shared one. */
  fromNothing: boolean
  /** The program `app-2` waives the availability check. */
  waived: boolean
  /** The programs run as under `hsmlab up --strict`. */
  strict?: boolean
  /** The controller replaces an HSM that has been unresponsive for this many milliseconds. */
  replaceAfterMillis: number | undefined
  steps: ReadonlyArray<Step>
  /** Follows all other checks, because its restarts could hide a bug from them. */
  outage?: ControlPlaneOutage | undefined
}>

/** Whether a program with its own proxy takes part. */
export const hasSecondProxy = ({ steps }: Pick<Plan, 'steps'>): boolean =>
  steps.some((step) => step.kind === 'work' && proxyOf(step.program) === 'proxy-2')

/** Whether a program of the second crypto user takes part. */
export const hasFriend = ({ steps }: Pick<Plan, 'steps'>): boolean =>
  steps.some((step) => step.kind === 'work' && step.program === 'friend')

/** Whether there may be more than three HSMs. Two HSMs that know of a deletion are then not a majority. */
export const createsHsm = ({ steps }: Plan): boolean =>
  steps.some((step) => step.kind === 'fault' && step.fault.type === 'create-hsm')

/** Whether unresponsive HSMs are replaced. Their keys may reappear later. */
export const replacesSilent = ({ replaceAfterMillis }: Plan): boolean => replaceAfterMillis !== undefined

/** Whether the clocks of the HSMs may differ. */
export const setsClocks = ({ steps }: Plan): boolean =>
  steps.some(
    (step) => step.kind === 'fault' && (step.fault.type === 'shift-clock' || step.fault.type === 'freeze-clock'),
  )

/** Whether an HSM is deleted. Its log is then lost, as are users that existed only on that HSM. */
export const deletesHsm = ({ steps }: Plan): boolean =>
  steps.some((step) => step.kind === 'fault' && step.fault.type === 'delete-hsm')

/** Whether changes that only one HSM had may be lost permanently. */
export const losesStorage = ({ steps }: Plan): boolean =>
  steps.some((step) => step.kind === 'fault' && step.fault.type === 'lose-storage')
