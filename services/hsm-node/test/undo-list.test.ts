import { fc, testProp } from '@fast-check/ava'
import type { KeyHandle } from '@hsmlab/domain'
import { plainRecord } from '@hsmlab/domain/arbitrary'
import { followLogins, type HsmEvent, type KeyRecord } from '@hsmlab/domain/hsm'
import { undoList } from '../src/log/undo-list.ts'

const TYPES = [
  'KeyInserted',
  'KeyInserted',
  'KeyDeleted',
  'OwnChannelOpened',
  'ChannelOpened',
  'LoginSucceeded',
  'LoggedOut',
] as const
const HANDLES = [1, 2, 3] as KeyHandle[]
const FIRST = 10

const steps = fc.array(
  fc.tuple(
    fc.oneof({ weight: 30, arbitrary: fc.constantFrom(...TYPES) }, fc.constant('HsmBooted' as const)),
    fc.constantFrom(...HANDLES),
  ),
  { maxLength: 60, size: 'max' },
)

testProp(
  'the context of a position equals the keys and logins that the HSM had there',
  [steps, fc.constantFrom(8, 1000)],
  (t, plan, stepsMax) => {
    const keys = new Map<KeyHandle, KeyRecord>()
    const logins = { users: new Map<number, string>(), ownSessions: new Set<number>() }
    const list = undoList({ keys }, FIRST, stepsMax)
    const snapshot = () => ({
      users: Object.fromEntries(logins.users),
      ownSessions: [...logins.ownSessions].toSorted((a, b) => a - b),
      records: HANDLES.slice(1).flatMap((handle) => keys.get(handle) ?? []),
    })
    const states = [snapshot()]
    for (const [index, [type, handle]] of plan.entries()) {
      const record = plainRecord(handle, `label ${index}`)
      const members = { KeyInserted: { record }, KeyDeleted: { tombstone: { handle } } }[type as string]
      const event = { type, session: handle, username: `user${index}`, ...members } as unknown as HsmEvent
      list.add(FIRST + index, event)
      if (type === 'KeyInserted') keys.set(handle, record)
      if (type === 'KeyDeleted') keys.delete(handle)
      followLogins(logins, event)
      states.push(snapshot())
    }
    const boot = FIRST + plan.findLastIndex(([type]) => type === 'HsmBooted') + 1
    for (let wanted = 0; wanted <= FIRST + plan.length; wanted += 1) {
      const { length, users, ownSessions, records } = list.contextAt(wanted, HANDLES.slice(1))
      t.deepEqual(
        { users: Object.fromEntries(users), ownSessions: ownSessions.toSorted((a, b) => a - b), records },
        states[length - FIRST],
      )
      if (stepsMax > plan.length * 2) t.is(length, Math.max(wanted, boot))
      else t.true(length >= wanted)
    }
  },
)
