import * as E from 'fp-ts/lib/Either.js'
import type { AvailabilityZone, HsmId } from '@hsmlab/domain'
import { mutex } from '@hsmlab/event-sourcing'
import { type Clock, inTime } from '@hsmlab/ports'
import {
  type ActiveFault,
  type EndedFault,
  type Fault,
  faultKind,
  type FaultState,
  faultArguments,
  placesNamedBy,
  unknownAction,
  type RunMode,
} from '@hsmlab/protocol/local'
import type { Answer, ControllerHandle, HsmNodeHandle, ProxyHandle, ServiceHandle } from '../parts.ts'
import type { Killed } from '../status.ts'
import { type Injected, injection } from './injection.ts'
import { faultState, placesOf, refusal } from './places.ts'
import { powerOf } from './power.ts'

export type ChaosParts = Readonly<{
  clock: Clock
  way: RunMode
  hsmNodes: ReadonlyArray<HsmNodeHandle>
  controller: ControllerHandle
  proxy: Pick<ProxyHandle, 'lose'>
  services: ReadonlyArray<ServiceHandle>
  /** All actions of the AWS endpoint: `cloudhsm:CreateHsm`. */
  awsActions: ReadonlyArray<string>
}>

/** Injects and heals faults, one request at a time. */
export interface Chaos {
  /**
   * `forMillis`: the fault ends by itself after this time. Injecting an active fault again keeps its id, and it counts calls anew.
   * `by`: no user asks. A fault that a user has asked for too is the user's.
   */
  readonly inject: (
    fault: Fault,
    forMillis?: number,
    by?: ActiveFault['by'],
  ) => Answer<Injected & Readonly<{ id: string }>>
  readonly active: () => ReadonlyArray<ActiveFault>
  /** The last faults that have ended, the newest last. */
  readonly ended: () => ReadonlyArray<EndedFault>
  /** Heals the fault with this `id`, or all faults of a place or kind (`what`). Without either, heals all faults. */
  readonly heal: (
    which: Readonly<{ id?: string; what?: string }>,
  ) => Answer<Readonly<{ healed: ReadonlyArray<ActiveFault>; hsmIds: ReadonlyArray<HsmId> }>>
  readonly killed: () => Killed
  /** The faults that services were told last. */
  readonly state: () => FaultState
  /** Stops telling services, and cancels the timers of faults: they would keep the process alive. */
  readonly close: () => void
}

/** Services are told again this often while a fault is on: a service may have restarted, and HSMs come and go. */
const TELL_MILLIS = 500
/** Ended faults that are kept. */
const ENDED_MAX = 1000
/** After this time without an answer the next turn tells a service again. */
const TOLD_MILLIS_MAX = 1000

type Kept = ActiveFault & Readonly<{ cancel: () => void }>

export const startChaos = ({ clock, way, hsmNodes, controller, proxy, services, awsActions }: ChaosParts): Chaos => {
  const places = placesOf(hsmNodes, controller, services)
  const {
    inject: begin,
    follow,
    undo,
    isTold,
  } = injection({ places, power: powerOf(places), controller, proxy, services, way })
  const active = new Map<string, Kept>()
  const ended: EndedFault[] = []
  let lastId = 0
  let telling = false
  let isClosed = false

  const inTurn = mutex()

  const faults = (): ReadonlyArray<Fault> => [...active.values()].map(({ fault }) => fault)

  let state: FaultState = { faults: [], hsms: [] }

  const isAnyTold = (): boolean => faults().some(isTold)

  const tell = async (): Promise<void> => {
    const hsms = await places.hsms()
    state = faultState(faults().filter(isTold), hsms)
    const everybody = Promise.all([...hsmNodes, ...services].map(async (each) => each.setFaults?.(state)))
    await inTime(clock, TOLD_MILLIS_MAX, everybody)
  }

  const keepTelling = (): void => {
    if (telling || isClosed || !isAnyTold()) return
    telling = true
    clock.after(TELL_MILLIS, () => {
      telling = false
      void inTurn(async () => {
        if (isAnyTold()) await tell()
        keepTelling()
      })
    })
  }

  const keepEnded = (fault: ActiveFault): void => {
    ended.push({ ...fault, endedMicros: clock.wallMicros() })
    ended.splice(0, ended.length - ENDED_MAX)
  }

  const healNow = async (chosen: ReadonlyArray<Kept>): Promise<ReadonlyArray<HsmId>> => {
    for (const each of chosen) {
      each.cancel()
      active.delete(each.id)
      keepEnded(shown(each))
    }
    // Faults end before power returns, and a zone gets its power before its HSMs.
    if (chosen.some(({ fault }) => isTold(fault))) await tell()
    const back: HsmId[] = []
    const isHsm = ({ fault }: Kept): boolean => fault.fault === 'kill-hsm'
    for (const { fault } of [...chosen.filter((each) => !isHsm(each)), ...chosen.filter(isHsm)]) {
      await follow(fault)
      back.push(...(await undo(fault)))
    }
    return back
  }

  const names = ({ id, fault }: Kept, what: string): boolean =>
    id === what || fault.fault === what || placesNamedBy(fault).includes(what)

  const shown = ({ cancel: _cancel, ...rest }: Kept): ActiveFault => rest

  const injectNow: Chaos['inject'] = async (fault, forMillis, by) => {
    const { where, atOnce } = faultKind(fault.fault)
    if (!where.includes(way)) return refusal('NotPossibleHere', `${fault.fault} is not possible in ${way}.`)
    const unknown = fault.fault === 'aws' ? unknownAction(fault.action, awsActions) : undefined
    if (unknown !== undefined) return refusal('ActionUnknown', unknown)
    const text = faultArguments(fault)
    const before = [...active.values()].find((each) => each.text === text)
    const id = before?.id ?? `f${lastId + 1}`
    const injector = by === undefined || (before !== undefined && before.by === undefined) ? {} : { by }
    const askedMicros = clock.wallMicros()
    const done = await begin(fault, id)
    if (E.isLeft(done)) return done
    if (before === undefined) lastId += 1
    if (atOnce) {
      keepEnded({ id, fault, sinceMicros: askedMicros, text, ...injector })
      return E.right({ id, ...done.right })
    }
    before?.cancel()
    // Services keep the count of a fault for as long as they are told of it.
    if (('nth' in fault || 'times' in fault) && active.delete(id)) await tell()
    const sinceMicros = before?.sinceMicros ?? clock.wallMicros()
    const cancel =
      forMillis === undefined
        ? () => undefined
        : clock.after(
            forMillis,
            () => void inTurn(async () => healNow([...active.values()].filter((each) => each.id === id))),
          )
    const untilMicros = forMillis === undefined ? {} : { untilMicros: clock.wallMicros() + forMillis * 1000 }
    active.set(id, { id, fault, sinceMicros, text, ...untilMicros, ...injector, cancel })
    if (isTold(fault)) await tell()
    await follow(fault)
    keepTelling()
    return E.right({ id, ...done.right })
  }

  return {
    close: () => {
      isClosed = true
      for (const { cancel } of active.values()) cancel()
    },
    state: () => state,
    active: () => [...active.values()].map(shown),
    ended: () => ended,
    killed: () => {
      const zones = new Set<AvailabilityZone>()
      const hsms = new Set<HsmId>()
      for (const fault of faults()) {
        if (fault.fault === 'kill-az') zones.add(fault.zone)
        if (fault.fault === 'kill-hsm') hsms.add(fault.hsm)
      }
      return { zones, hsms }
    },
    inject: (fault, forMillis, by) => inTurn(() => injectNow(fault, forMillis, by)),
    heal: ({ id, what }) =>
      inTurn(async () => {
        const wanted = id ?? what
        const chosen = [...active.values()].filter((each) => wanted === undefined || names(each, wanted))
        if (wanted !== undefined && chosen.length === 0) {
          return refusal('NothingToHeal', `No fault affects ${wanted}. hsmlab chaos list shows all faults.`)
        }
        const hsmIds = await healNow(chosen)
        return E.right({ healed: chosen.map(shown), hsmIds })
      }),
  }
}
