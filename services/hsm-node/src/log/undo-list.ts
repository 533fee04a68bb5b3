import { entriesIn, followLogins, type HsmEvent, type HsmState, type KeyRecord, type Logins } from '@hsmlab/domain/hsm'
import type { LogContext } from '@hsmlab/operator-api'

/** The list drops its older half at this length. */
const STEPS_MAX = 40_000

/** The value that a key or a session had before the record at `position`. */
type Step = Readonly<{ position: number }> &
  (
    | Readonly<{ handle: number; record: KeyRecord | undefined }>
    | Readonly<{ session: number; user: string | undefined; isOwn: boolean }>
  )

/** The earlier values of an HSM's keys and logins, so that a reader can continue at a recent position without reading the log up to it. */
export interface UndoList {
  /** Call it before the event changes the state. */
  readonly add: (position: number, event: HsmEvent) => void
  /** The facts after `length` records, or at the first later position that the list covers. */
  readonly contextAt: (length: number, handles: ReadonlyArray<number>) => LogContext
}

/** `first` is the length of the log when it was opened. */
export const undoList = (state: Pick<HsmState, 'keys'>, first: number, stepsMax = STEPS_MAX): UndoList => {
  const logins: Logins = { users: new Map(), ownSessions: new Set() }
  let [steps, since] = [[] as Step[], first]
  return {
    add: (position, event) => {
      for (const { handle } of entriesIn(event)) steps.push({ position, handle, record: state.keys.get(handle) })
      const session = 'session' in event ? event.session : 0
      const [user, isOwn] = [logins.users.get(session), logins.ownSessions.has(session)]
      followLogins(logins, event)
      if (user !== logins.users.get(session) || isOwn !== logins.ownSessions.has(session))
        steps.push({ position, session, user, isOwn })
      if (event.type === 'HsmBooted' || event.type === 'HsmZeroized') [steps, since] = [[], position + 1]
      if (steps.length >= stepsMax) since = (steps.splice(0, stepsMax / 2).at(-1)?.position ?? position) + 1
    },
    contextAt: (wanted, handles) => {
      const length = Math.max(wanted, since)
      const keys = new Map(handles.map((handle) => [handle, state.keys.get(handle as KeyRecord['handle'])]))
      const [users, ownSessions] = [new Map(logins.users), new Set(logins.ownSessions)]
      for (const step of steps.slice(steps.findLastIndex(({ position }) => position < length) + 1).reverse()) {
        if ('handle' in step) {
          if (keys.has(step.handle)) keys.set(step.handle, step.record)
          continue
        }
        if (step.user === undefined) users.delete(step.session)
        else users.set(step.session, step.user)
        ownSessions[step.isOwn ? 'add' : 'delete'](step.session)
      }
      const records = [...keys.values()].filter((record) => record !== undefined)
      return { length, users: [...users], ownSessions: [...ownSessions], records }
    },
  }
}
