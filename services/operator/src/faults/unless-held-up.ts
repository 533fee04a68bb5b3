import * as E from 'fp-ts/lib/Either.js'
import {
  type ActiveFault,
  type CallResult,
  type ControlMethods,
  type EventSink,
  faultKind,
  LOCAL_ERROR,
  type LocalError,
  type LocalHandlers,
} from '@hsmlab/operator-api'
import type { Clock } from '@hsmlab/ports'

type Handlers = LocalHandlers<ControlMethods>
type AnyHandler = (params: unknown, events: EventSink<unknown>) => CallResult<unknown>

/** How long a call may go without a result or an event while a fault delays the work of services. */
export const HELD_UP_MILLIS_MAX = 20_000

/** These calls have limits of their own, follow the instance without an end, or may compute for minutes. */
const UNLIMITED: ReadonlySet<string> = new Set<keyof Handlers>([
  'chaosInject',
  'chaosHeal',
  'status',
  'watch',
  'followCalls',
  'keyStory',
  'actions',
  'keys',
  'findings',
  'evidence',
  'sign',
  'backupContents',
  'searchCauses',
  'verifyBackups',
  'verifyFiles',
])

const isDelaying = ({ fault: { fault } }: ActiveFault): boolean => {
  const { isDelay, group } = faultKind(fault)
  return isDelay === true && group !== 'network'
}

const heldUp = (faults: ReadonlyArray<ActiveFault>): LocalError => ({
  code: LOCAL_ERROR.serviceAway,
  message: `No answer within ${HELD_UP_MILLIS_MAX / 1000} s. The work may still finish. An active fault delays it: ${faults.map(({ text }) => text).join(', ')}. End it with: hsmlab chaos heal`,
})

/** Ends the calls that a fault holds up. The link to another process has timeouts, but only for a process that is silent as a whole. */
export const unlessHeldUp = (clock: Clock, faults: () => ReadonlyArray<ActiveFault>, handlers: Handlers): Handlers => {
  const limited =
    (handler: AnyHandler): AnyHandler =>
    (params, events) =>
      new Promise((resolve, reject) => {
        let cancel = (): void => undefined
        let isOver = false
        const arm = (): void => {
          cancel()
          if (!isOver) cancel = clock.after(HELD_UP_MILLIS_MAX, giveUp)
        }
        const giveUp = (): void => {
          const delaying = faults().filter(isDelaying)
          if (delaying.length === 0) return arm()
          isOver = true
          resolve(E.left(heldUp(delaying)))
        }
        // A slow reader of the events is not the fault's doing.
        const emit = async (event: unknown): Promise<boolean> => {
          cancel()
          return !isOver && events.emit(event).finally(arm)
        }
        const result = handler(params, { ...events, emit })
        arm()
        void result.then(resolve, reject).finally(() => {
          isOver = true
          cancel()
        })
      })
  const entries = Object.entries(handlers as Readonly<Record<string, unknown>> as Record<string, AnyHandler>)
  const all = entries.map(([name, handler]) => [name, UNLIMITED.has(name) ? handler : limited(handler)])
  const guarded = Object.fromEntries(all) as Handlers
  return { ...guarded, audit: (params, events) => (params.follow ? handlers : guarded).audit(params, events) }
}
