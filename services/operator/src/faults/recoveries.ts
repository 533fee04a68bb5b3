/**
 * Brings zones, HSMs and services back after a heal or a restart, in any order of heals.
 *
 * One attempt is not enough: NATS may be dead, the zone may be paused, or a start may fail. Waiting in the queue of fault commands is no
 * solution either, because the command that would help stands behind it. So a recovery outlives its command:
 *
 * - It rests while an active fault keeps its target down, and `resume` continues it after each heal.
 * - Otherwise it starts the target until that succeeds, and then checks it until it works.
 * - Commands only observe it, with `wait`.
 */

import * as E from 'fp-ts/lib/Either.js'
import type { mutex } from '@hsmlab/base'
import type { HsmId } from '@hsmlab/domain'
import {
  type ActiveFault,
  type CallResult,
  HEAL_MILLIS_MAX,
  isFaultWith,
  LOCAL_ERROR,
  type LocalError,
  type NotBack,
  placesNamedBy,
  printedName,
} from '@hsmlab/operator-api'
import { type Clock, inTime, sleep } from '@hsmlab/ports'

/** `hsmId`: the HSM that does not run. */
type RecoveryError = LocalError & Readonly<{ hsmId?: HsmId }>

/** The steps that bring one zone, HSM or service back. Both may be repeated. */
export type Recovery = Readonly<{
  target: string
  /** The zone of an HSM. */
  zone?: string
  needsNats?: boolean
  /** Missing if the target was only paused. */
  start?: () => CallResult<unknown>
  /** Right: the target works, and these HSMs have their power back. */
  check: () => Promise<E.Either<RecoveryError, ReadonlyArray<HsmId>>>
}>

/** Error codes of `check`. An hsm-node opens a stopped HSM again. A failed HSM ends its recovery. */
export const [HSM_STOPPED, HSM_FAILED] = ['HsmStopped', 'HsmFailed']

/** `faultId` is the fault that has taken the target away. `error`: the result of the latest attempt. */
export type Progress = {
  readonly recovery: Recovery
  readonly faultId: string
  state: 'resting' | 'working' | 'ended'
  isStarted: boolean
  hsmIds: ReadonlyArray<HsmId>
  error: RecoveryError | undefined
}

/** `notBack`: targets that another fault keeps down. `failures`: a message for each other target that has not returned. */
export type RecoveryReport = Readonly<{
  hsmIds: ReadonlyArray<HsmId>
  notBack: ReadonlyArray<NotBack>
  failures: ReadonlyArray<string>
}>

export interface Recoveries {
  /** The recovery begins at the next `resume`. */
  readonly add: (recovery: Recovery, faultId: string) => Progress
  readonly resume: () => void
  readonly unfinished: () => ReadonlyArray<Progress>
  /** Those that are unfinished because of one of these faults. */
  readonly heldBy: (faults: ReadonlyArray<ActiveFault>) => ReadonlyArray<Progress>
  /** Resolves when each has ended or depends on another fault, or after `millis`. `ownOutage`: a fault that the caller has injected itself. */
  readonly wait: (all: ReadonlyArray<Progress>, millis: number, ownOutage?: string) => Promise<RecoveryReport>
  readonly close: () => void
}

type RecoveriesDeps = Readonly<{
  clock: Clock
  /** The queue of fault commands. A start begins in it, so that it cannot undo a kill that is under way. */
  inTurn: ReturnType<typeof mutex>
  faults: () => ReadonlyArray<ActiveFault>
}>

const RETRY_MILLIS = 100

const isAt = ({ fault }: ActiveFault, { recovery: { target, zone }, error }: Progress): boolean =>
  placesNamedBy(fault).some((place) => place === target || place === zone || place === error?.hsmId)

const stops = ({ fault }: ActiveFault, ...places: ReadonlyArray<string | undefined>): boolean =>
  /^(kill|pause)-/.test(fault.fault) && placesNamedBy(fault).some((place) => places.includes(place))

const keepsDown = (fault: ActiveFault, { target, zone, needsNats }: Recovery): boolean =>
  stops(fault, target, zone) || (needsNats === true && stops(fault, 'nats'))

/** An HSM needs no NATS to start, but its hsm-node does. */
const isAway = ({ error }: Progress): boolean => error?.code === LOCAL_ERROR.serviceAway

const holds = (fault: ActiveFault, progress: Progress): boolean =>
  keepsDown(fault, progress.recovery) ||
  (isAway(progress) && stops(fault, 'nats')) ||
  (isFaultWith(fault.fault, 'hsmEffect', 'stops') &&
    [HSM_STOPPED, HSM_FAILED].includes(progress.error?.code ?? '') &&
    isAt(fault, progress))

const notBackText = (target: string, cause: string): NotBack => ({
  target,
  text: `${printedName(target)} is not back yet, because ${cause}`,
})
const keptDownBy = (target: string, { id, text }: ActiveFault): NotBack =>
  notBackText(target, `${text} is active. End that fault with: hsmlab chaos heal ${id}`)

const failureText = (progress: Progress, faults: ReadonlyArray<ActiveFault>): string => {
  const { recovery, state, error } = progress
  const name = printedName(recovery.target)
  // A message of a link ends with the same hint.
  const cause = (error?.message ?? 'It is still starting.').replace(/\s*See: hsmlab status$/, '').trim()
  if (state === 'ended') return `${name} is not back: ${cause}\nSee: hsmlab status`
  const slow = faults.find((each) => isFaultWith(each.fault, 'hsmEffect', 'slows') && isAt(each, progress))
  const fix = slow
    ? `End ${slow.text} with: hsmlab chaos heal ${slow.id}`
    : `Remove the cause, and then wait for it with: hsmlab chaos heal ${name}`
  return `${name} is not back after ${HEAL_MILLIS_MAX / 1000} s: ${cause}\nhsmlab keeps trying. ${fix}`
}

export const startRecoveries = ({ clock, inTurn, faults }: RecoveriesDeps): Recoveries => {
  const unfinished = new Set<Progress>()
  const listeners = new Set<() => void>()
  let isClosed = false

  const notify = (): void => listeners.forEach((listener) => listener())
  const isKeptDown = ({ recovery }: Progress): boolean => faults().some((fault) => keepsDown(fault, recovery))

  const attempt = async (progress: Progress): Promise<void> => {
    const { start, check } = progress.recovery
    // The result is wrapped, so that the queue does not wait for the start.
    const begun = await inTurn(async () => {
      if (!isClosed && !isKeptDown(progress)) return { started: progress.isStarted ? undefined : start?.() }
      progress.state = 'resting'
      progress.isStarted = false
      return undefined
    })
    if (begun === undefined) return
    const started = (await begun.started) ?? E.right(undefined)
    progress.isStarted = E.isRight(started)
    const checked = E.isLeft(started) ? started : await check()
    progress.error = E.isLeft(checked) ? checked.left : undefined
    if (E.isLeft(checked) && checked.left.code !== HSM_FAILED) return
    progress.hsmIds = E.isRight(checked) ? checked.right : []
    progress.state = 'ended'
    unfinished.delete(progress)
  }

  const work = async (progress: Progress): Promise<void> => {
    for (;;) {
      await attempt(progress).catch((cause: unknown) => {
        progress.error = { code: 'ServiceFailed', message: String(cause) }
      })
      notify()
      if (progress.state !== 'working') return
      await sleep(clock, RETRY_MILLIS)
    }
  }

  const obstacleOf = (progress: Progress, ownOutage: string | undefined): NotBack | undefined => {
    const { target, needsNats } = progress.recovery
    if (progress.state === 'ended' && progress.error === undefined) return undefined
    const fault = faults().find((each) => holds(each, progress))
    if (fault !== undefined) return keptDownBy(target, fault)
    return (needsNats === true || isAway(progress)) && ownOutage !== undefined
      ? notBackText(target, `${ownOutage} is active.`)
      : undefined
  }

  const report = (all: ReadonlyArray<Progress>, ownOutage: string | undefined): RecoveryReport => {
    const hsmIds = new Set(all.flatMap((each) => each.hsmIds))
    const notBack = all.flatMap((each) => obstacleOf(each, ownOutage) ?? [])
    for (const each of faults()) {
      const { fault } = each
      if (fault.fault === 'pause-hsm' && hsmIds.delete(fault.hsm)) notBack.push(keptDownBy(fault.hsm, each))
    }
    const failed = all.filter((each) => (each.state !== 'ended' || each.error) && !obstacleOf(each, ownOutage))
    return {
      hsmIds: [...hsmIds],
      notBack: [...new Map(notBack.map((each) => [each.target, each])).values()],
      failures: [...new Set(failed.map((each) => failureText(each, faults())))],
    }
  }

  return {
    add: (recovery, faultId) => {
      const progress: Progress = { recovery, faultId, state: 'resting', isStarted: false, hsmIds: [], error: undefined }
      unfinished.add(progress)
      return progress
    },
    resume: () => {
      for (const progress of unfinished) {
        if (progress.state !== 'resting' || isKeptDown(progress)) continue
        progress.state = 'working'
        void work(progress)
      }
    },
    unfinished: () => [...unfinished],
    heldBy: (ending) => [...unfinished].filter((progress) => ending.some((fault) => holds(fault, progress))),
    wait: async (all, millis, ownOutage) => {
      const isSettled = (): boolean =>
        isClosed || all.every((each) => each.state === 'ended' || obstacleOf(each, ownOutage) !== undefined)
      let listener = (): void => undefined
      const settled = new Promise<void>((resolve) => (listener = () => void (isSettled() && resolve())))
      listeners.add(listener)
      if (!isSettled()) await inTime(clock, millis, settled)
      listeners.delete(listener)
      return report(all, ownOutage)
    },
    close: () => {
      isClosed = true
      notify()
    },
  }
}
