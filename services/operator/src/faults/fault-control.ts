import * as E from 'fp-ts/lib/Either.js'
import { mutex } from '@hsmlab/base'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import {
  type ActiveFault,
  type CallResult,
  type EndedFault,
  type Fault,
  faultArguments,
  type FaultEnd,
  faultKind,
  type FaultSource,
  type FaultState,
  HEAL_MILLIS_MAX,
  isCliCall,
  LOCAL_ERROR,
  misspeltError,
  type NotBack,
  placesNamedBy,
  printedName,
  type RunMode,
  type ServiceApis,
  type ServiceHandle,
  storedName,
  unknownAction,
} from '@hsmlab/operator-api'
import { type Clock, inTime } from '@hsmlab/ports'
import type { KilledTargets } from '../clusters-status.ts'
import { endedFaultsIn, recordRestored } from '../journal/fault-records.ts'
import { type Journal, memoryJournal } from '../journal/journal.ts'
import { injection, type InjectionResult } from './injection.ts'
import { faultState, placesOf, refusal } from './places.ts'
import { powerOf } from './power.ts'
import { type Progress, type RecoveryReport, startRecoveries } from './recoveries.ts'
import { untilReplaced } from './until-replaced.ts'

export type ChaosDeps = Pick<ServiceApis, 'hsmNodes' | 'controller' | 'proxies' | 'region'> &
  Readonly<{
    clock: Clock
    runMode: RunMode
    /** The default keeps the history in memory. */
    journal?: Journal
    services: ReadonlyArray<ServiceHandle>
    /** All actions of the AWS endpoint: `cloudhsm:CreateHsm`. */
    awsActions: () => Promise<ReadonlyArray<string>>
    /** The error codes in the models of its services. */
    awsErrors?: () => Promise<ReadonlyArray<string>>
    /** Gets each fault of a user, before the services apply it to a call. */
    onUserFault?: ((fault: Fault, isVoid?: boolean, written?: string) => void) | undefined
  }>

/** Faults, each with the time that it had left, and the number of the last id. */
export type SavedFaults = Readonly<{
  faults: ReadonlyArray<Readonly<{ id: string; fault: Fault; forMillis: number | undefined; by: ActiveFault['by'] }>>
  lastId: number
}>

type NotBackTargets = Readonly<{ notBack?: ReadonlyArray<NotBack> }>
type InjectedFault = InjectionResult & NotBackTargets & Readonly<{ id: string; warning?: string }>

/** Injects and heals faults, one request at a time. A request does not hold up others while it waits for its target to return. */
export interface Chaos {
  /**
   * `forMillis`: the fault expires after this time. Injecting an active fault again keeps its id and resets its call count. `by`: the
   * component that injects it, if not a user. A fault that a user has also injected is attributed to the user, and a scenario or the
   * benchmark neither changes nor heals it.
   */
  readonly inject: (
    fault: Fault,
    forMillis?: number,
    by?: ActiveFault['by'],
    source?: FaultSource,
    ownOutage?: string,
    written?: string,
  ) => CallResult<InjectedFault>
  readonly active: () => ReadonlyArray<ActiveFault>
  /** The names of the services that can be killed. */
  readonly stoppable: () => ReadonlyArray<string>
  readonly journal: Journal
  /** The last faults that have ended since the start or the last reset, the newest last. */
  readonly ended: () => ReadonlyArray<EndedFault>
  /** Heals the fault with this `id`, or all faults of a place or kind (`what`). Without either, or with `all`, heals all faults. Only the search heals its own. */
  readonly heal: (
    which: Readonly<{ id?: string; what?: string; by?: ActiveFault['by']; source?: FaultSource; ownOutage?: string }>,
    end?: FaultEnd,
  ) => CallResult<Readonly<{ healed: ReadonlyArray<ActiveFault>; hsmIds: ReadonlyArray<HsmId> }> & NotBackTargets>
  readonly killed: () => KilledTargets
  /** The active faults of the injector `by`, by default those of users, up to the id with the number `idMax`. */
  readonly save: (by?: ActiveFault['by'], idMax?: number) => SavedFaults
  /** Starts saved faults again under their ids. Call it before any other fault is injected. */
  readonly restore: (saved: SavedFaults) => Promise<void>
  /** The faults that were last sent to the services. */
  readonly state: () => FaultState
  /** Stops the broadcast, and cancels the expiry timers, which would keep the process alive. */
  readonly close: () => void
}

/** The interval of the broadcast while a fault is active, or a service has missed the last one. Services may restart, and HSMs may be added or removed. */
const BROADCAST_MILLIS = 500
/** A service that does not respond within this time gets the faults again in the next broadcast. */
const BROADCAST_TIMEOUT_MILLIS = 1000

/** How long an instantaneous fault may hold up the queue. */
const AT_ONCE_MILLIS_MAX = 10_000

type TrackedFault = ActiveFault & Readonly<{ cancel: () => void }>

const isOffLimits = (fault: ActiveFault | undefined, source: FaultSource): boolean =>
  fault !== undefined && fault.by === undefined && (source === 'scenario' || source === 'bench')

export const startChaos = ({
  clock,
  runMode,
  journal = memoryJournal(clock),
  hsmNodes,
  controller,
  proxies,
  region,
  services,
  awsActions,
  awsErrors,
  onUserFault,
}: ChaosDeps): Chaos => {
  const places = placesOf(clock, hsmNodes, controller, services, runMode === 'embedded')
  const {
    inject: begin,
    follow,
    undo,
    isBroadcast,
  } = injection({ clock, places, power: powerOf(clock, places), controller, proxies, region, services, runMode })
  const active = new Map<string, TrackedFault>()
  const startMicros = clock.wallMicros()
  let lastId = 0
  let isBroadcasting = false
  /** A paused or starting service would otherwise keep a fault that has ended. */
  let isBroadcastMissed = false
  let isClosed = false

  const inTurn = mutex()
  const recoveries = startRecoveries({ clock, inTurn, faults: () => [...active.values()] })

  const faults = (): ReadonlyArray<Fault> => [...active.values()].map(({ fault }) => fault)

  let state: FaultState = { faults: [], hsms: [] }

  const needsBroadcast = (): boolean => isBroadcastMissed || faults().some(isBroadcast)

  const broadcast = async (): Promise<void> => {
    const hsms = await places.hsms()
    // After a reset of the Region, the same services belong to the next operator.
    if (isClosed) return
    state = faultState(faults().filter(isBroadcast), hsms)
    const everybody = Promise.all([...hsmNodes, ...services].map(async (each) => each.setFaults?.(state)))
    const results = await inTime(clock, BROADCAST_TIMEOUT_MILLIS, everybody)
    isBroadcastMissed = results?.some((result) => result !== undefined && E.isLeft(result)) ?? true
  }

  const keepBroadcasting = (): void => {
    if (isBroadcasting || isClosed || !needsBroadcast()) return
    isBroadcasting = true
    clock.after(BROADCAST_MILLIS, () => {
      isBroadcasting = false
      void inTurn(async () => {
        if (needsBroadcast()) await broadcast()
        keepBroadcasting()
      })
    })
  }

  /** Resolves to the recoveries that begin or continue now. */
  const healNow = async (
    chosen: ReadonlyArray<TrackedFault>,
    ending: Readonly<{ end: FaultEnd; source?: FaultSource }>,
  ): Promise<ReadonlyArray<Progress>> => {
    const released = [...recoveries.heldBy(chosen)]
    for (const each of chosen) {
      each.cancel()
      active.delete(each.id)
      journal.record({ type: 'FaultEnded', id: each.id, fault: each.fault, ...ending, toMicros: clock.wallMicros() })
    }
    // Faults are removed before power is restored.
    if (chosen.some(({ fault }) => isBroadcast(fault))) await broadcast()
    for (const { id, fault } of chosen) {
      await follow(fault)
      const recovery = await undo(fault)
      if (recovery !== undefined) released.push(recoveries.add(recovery, id))
    }
    recoveries.resume()
    keepBroadcasting()
    return released
  }

  const names = ({ id, fault }: TrackedFault, what: string): boolean =>
    id === what || fault.fault === what || placesNamedBy(fault).includes(what)

  const viewOf = ({ cancel: _cancel, ...rest }: TrackedFault): ActiveFault => rest

  const activate = async (view: ActiveFault, forMillis: number | undefined): Promise<void> => {
    const { id, fault } = view
    const cancel =
      forMillis === undefined
        ? () => undefined
        : clock.after(
            forMillis,
            () =>
              void inTurn(async () =>
                healNow(
                  [...active.values()].filter((each) => each.id === id),
                  { end: 'expired' },
                ),
              ),
          )
    const untilMicros = forMillis === undefined ? {} : { untilMicros: clock.wallMicros() + forMillis * 1000 }
    active.set(id, { ...view, ...untilMicros, cancel })
    if (isBroadcast(fault)) await broadcast()
    await follow(fault)
    keepBroadcasting()
  }

  const injectNow = async (
    ...[fault, forMillis, by, source = by ?? 'command', , written]: Parameters<Chaos['inject']>
  ): CallResult<InjectedFault & Readonly<{ progress?: Progress }>> => {
    const { where, atOnce } = faultKind(fault.fault)
    if (!where.includes(runMode)) return refusal('NotPossibleHere', `${fault.fault} is not possible in ${runMode}.`)
    if (fault.fault === 'call' && fault.lose !== undefined && isCliCall(fault.function))
      return refusal('NotPossibleHere', '--lose applies only to PKCS#11 calls. Use --error for cloudhsm-cli.')
    const unknown =
      fault.fault === 'aws' ? unknownAction(fault.action, await awsActions(), fault.nth !== undefined) : undefined
    if (unknown !== undefined) return refusal('ActionUnknown', unknown)
    const warning = 'action' in fault ? misspeltError(fault, (await awsErrors?.()) ?? []) : undefined
    const text = faultArguments(fault)
    const before = [...active.values()].find((each) => each.text === text)
    const id = before?.id ?? `f${lastId + 1}`
    if (isOffLimits(before, source)) return E.right({ id, hsmIds: [], text })
    const injector = by === undefined || (before !== undefined && before.by === undefined) ? {} : { by }
    const askedMicros = clock.wallMicros()
    const begun = begin(fault, id)
    const done = await (atOnce && !fault.fault.startsWith('restart-')
      ? inTime(clock, AT_ONCE_MILLIS_MAX, begun)
      : begun)
    if (done !== undefined && E.isLeft(done)) return done
    const { isVoid, recovery, ...result } = done?.right ?? { hsmIds: [], text }
    if (by === undefined) onUserFault?.(fault, isVoid, written)
    if (before === undefined) lastId += 1
    const end = atOnce ? { toMicros: clock.wallMicros() } : forMillis !== undefined && { forMillis }
    journal.record({ type: 'FaultInjected', id, fault, source, fromMicros: askedMicros, ...end }, askedMicros)
    if (done === undefined) {
      const late = `${text} has not finished within ${AT_ONCE_MILLIS_MAX / 1000} s, and goes on. Another fault may delay it. See: hsmlab chaos list`
      return refusal(LOCAL_ERROR.serviceAway, late)
    }
    if (atOnce) return E.right({ id, ...result, ...(recovery && { progress: recoveries.add(recovery, id) }) })
    before?.cancel()
    // Services keep a fault's call count as long as the fault is broadcast. One broadcast without it resets the count.
    if (('nth' in fault || 'times' in fault) && active.delete(id)) await broadcast()
    await activate({ id, fault, sinceMicros: before?.sinceMicros ?? askedMicros, text, ...injector }, forMillis)
    return E.right({
      id,
      ...result,
      ...(warning !== undefined && { warning, text: `${result.text}\nWarning: ${warning}` }),
    })
  }

  /** Waits for recoveries until `deadline`, on the monotonic clock. */
  const untilBack = async (
    all: ReadonlyArray<Progress>,
    deadline: number,
    ownOutage: string | undefined,
  ): CallResult<Pick<RecoveryReport, 'hsmIds'> & NotBackTargets> => {
    const left = (): number => Math.max(0, deadline - clock.monotonicMillis())
    recoveries.resume()
    const { hsmIds, notBack, failures } = await recoveries.wait(all, left(), ownOutage)
    if (failures.length > 0) return refusal('NotBack', failures.join('\n'))
    if (isBroadcastMissed && all.length > 0 && !isClosed) await inTime(clock, left(), inTurn(broadcast))
    return E.right({ hsmIds, ...(notBack.length > 0 && { notBack }) })
  }

  const restoreNow = async (saved: SavedFaults): Promise<void> => {
    lastId = saved.lastId
    // These faults stop or restart HSMs, which the delays of the others would hold up.
    const isEarly = ({ fault }: SavedFaults['faults'][number]): boolean =>
      !isBroadcast(fault) || fault.fault === 'self-test-failure'
    for (const { id, fault, forMillis, by } of [
      ...saved.faults.filter(isEarly),
      ...saved.faults.filter((each) => !isEarly(each)),
    ]) {
      // A fault whose HSM has been deleted is refused. It stays listed without an effect, as it was when it was saved.
      void (await begin(fault, id))
      await activate(
        { id, fault, sinceMicros: clock.wallMicros(), text: faultArguments(fault), ...(by && { by }) },
        forMillis,
      )
    }
    for (const { id } of saved.faults) {
      const tracked = active.get(id)
      // Setting a key again restores the order of the list.
      if (tracked !== undefined && active.delete(id)) active.set(id, tracked)
    }
  }

  return {
    close: () => {
      isClosed = true
      recoveries.close()
      for (const { cancel } of active.values()) cancel()
    },
    save: (by, idMax = lastId) => ({
      lastId,
      faults: [...active.values()]
        .filter((each) => each.by === by && Number(each.id.slice(1)) <= idMax)
        .map(({ id, fault, untilMicros }) => ({
          id,
          fault,
          by,
          forMillis: untilMicros && Math.max(1, Math.round((untilMicros - clock.wallMicros()) / 1000)),
        })),
    }),
    restore: async (saved) => {
      await inTurn(() => restoreNow(saved))
      void journal.loaded().then(() => recordRestored(clock, journal, [...active.values()]))
    },
    stoppable: () => services.filter(({ power }) => power !== undefined).map(({ name }) => name),
    journal,
    state: () => state,
    active: () => [...active.values()].map(viewOf),
    ended: () => endedFaultsIn(journal, startMicros),
    killed: () => {
      const zones = new Set<AvailabilityZone>()
      const hsms = new Set<HsmId>()
      for (const fault of faults()) {
        if (fault.fault === 'kill-az') zones.add(fault.zone)
        if (fault.fault === 'kill-hsm') hsms.add(fault.hsm)
      }
      return { zones, hsms }
    },
    inject: async (fault, forMillis, by, source, ownOutage, written) => {
      const deadline = clock.monotonicMillis() + HEAL_MILLIS_MAX
      const begun = await inTurn(() => injectNow(fault, forMillis, by, source, ownOutage, written))
      if (E.isLeft(begun)) return begun
      const { progress, ...injected } = begun.right
      if (progress !== undefined) {
        const back = await untilBack([progress], deadline, ownOutage)
        if (E.isLeft(back)) return back
        const { notBack } = back.right
        return E.right({ ...injected, ...(notBack && { notBack, text: notBack.map(({ text }) => text).join('\n') }) })
      }
      if (fault.fault !== 'replace-hsm') return E.right(injected)
      const replaced = await untilReplaced(clock, controller, fault.hsm, () => isClosed)
      return E.isLeft(replaced) ? replaced : E.right({ ...injected, ...replaced.right })
    },
    heal: async ({ id, what, by, source = by ?? 'command', ownOutage }, end = 'healed') => {
      const deadline = clock.monotonicMillis() + HEAL_MILLIS_MAX
      const wanted = id ?? (what === undefined || what === 'all' ? undefined : storedName(what))
      const healing = inTurn(async () => {
        const named = [...active.values()]
          .filter((each) => each.by !== 'search' || by === 'search')
          .filter((each) => wanted === undefined || names(each, wanted))
        const chosen = named.filter((each) => !isOffLimits(each, source))
        const earlier = recoveries
          .unfinished()
          .filter(({ faultId, recovery }) => [undefined, faultId, recovery.target].includes(wanted))
        const released = await healNow(chosen, { end, ...(end === 'healed' && { source }) })
        return { chosen, awaited: [...earlier, ...released], isKnown: named.length + earlier.length > 0 }
      })
      const { chosen, awaited, isKnown } = (await inTime(clock, HEAL_MILLIS_MAX, healing)) ?? {}
      if (chosen === undefined || awaited === undefined)
        return refusal(
          'NotBack',
          `The heal has not finished within ${HEAL_MILLIS_MAX / 1000} s, and goes on. See: hsmlab status`,
        )
      if (wanted !== undefined && isKnown !== true)
        return refusal('NothingToHeal', `No fault affects ${printedName(wanted)}. hsmlab chaos list shows all faults.`)
      const back = await untilBack(awaited, deadline, ownOutage)
      return E.isLeft(back) ? back : E.right({ healed: chosen.map(viewOf), ...back.right })
    },
  }
}
