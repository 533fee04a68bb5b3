import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { dueWorkHandlers } from '@hsmlab/controller'
import type { DueWork } from '@hsmlab/ports'
import { virtualClock } from '@hsmlab/ports/memory'
import { forward } from '../../src/clock/forward.ts'

/** No time passes while the work is done. */
const STILL = virtualClock()

/** A service with work due at the given dates. `again`: the interval at which the work recurs. */
const ownerOf = (name: string, dates: ReadonlyArray<number>, { start = 0, again = 0 } = {}) => {
  let now = start
  let planned = [...dates]
  const dueWork: DueWork = {
    now: () => now,
    nextDue: () => (planned.length === 0 ? undefined : Math.min(...planned)),
    forwardTo: async (atMicros) => {
      if (atMicros <= now) return []
      now = atMicros
      const due = planned.filter((date) => date <= atMicros).sort((a, b) => a - b)
      planned = planned.filter((date) => date > atMicros)
      if (again > 0 && due.length > 0) planned.push(atMicros + again)
      return due.map((date) => `${name} ${date}`)
    },
  }
  return { owner: name, ...dueWorkHandlers(dueWork) }
}

const moved = async (owners: Parameters<typeof forward>[1], by: number) => {
  const work: string[] = []
  const answer = await forward(STILL, owners, by, async ({ atMicros, text }) => work.push(`${atMicros}: ${text}`))
  return { answer, work }
}

test('the work of all services runs in date order', async (t) => {
  const [kms, controller] = [ownerOf('kms', [30, 10, 99]), ownerOf('controller', [20, 10, 40])]
  const { answer, work } = await moved([kms, controller], 50)
  t.deepEqual(answer, E.right(true))
  t.deepEqual(work, ['10: kms 10', '10: controller 10', '20: controller 20', '30: kms 30', '40: controller 40'])
  t.deepEqual(await kms.dueTime(), E.right({ nowMicros: 50, nextDueMicros: 99 }))
  t.deepEqual(await controller.dueTime(), E.right({ nowMicros: 50 }))
})

test('all services get the same offset, although real time passes between their calls', async (t) => {
  const clock = virtualClock()
  const offsets: number[] = []
  const slowOwner = (owner: string) => {
    let ahead = 0
    const forwardTo: DueWork['forwardTo'] = async (_atMicros, aheadMicros = 0) => {
      await clock.advance(40)
      offsets.push((ahead = aheadMicros))
      return []
    }
    return { owner, ...dueWorkHandlers({ now: () => clock.wallMicros() + ahead, nextDue: () => undefined, forwardTo }) }
  }
  t.deepEqual(await forward(clock, [slowOwner('kms'), slowOwner('controller')], 1e9, async () => 0), E.right(true))
  t.deepEqual(offsets, [1e9, 1e9])
})

test('recurring work runs at each of its due dates', async (t) => {
  const { work } = await moved([ownerOf('daily', [10], { again: 10 })], 35)
  t.deepEqual(work, ['10: daily 10', '20: daily 20', '30: daily 30'])
})

test('a service that was down while the time advanced catches up first', async (t) => {
  const { work } = await moved([ownerOf('late', [5, 15]), ownerOf('early', [12], { start: 10 })], 10)
  t.deepEqual(work, ['5: late 5', '12: early 12', '15: late 15'])
})

test('failing work does not block the advance of the time', async (t) => {
  const stuck = { ...ownerOf('stuck', []), dueTime: async () => E.right({ nowMicros: now, nextDueMicros: 10 }) }
  let now = 0
  const owner = {
    ...stuck,
    forwardTo: async ({ atMicros }: Readonly<{ atMicros: number }>) => {
      now = atMicros
      return E.right({ done: [] })
    },
  }
  t.deepEqual((await moved([owner], 50)).answer, E.right(true))
  t.is(now, 50)
})

test('an unreachable service fails the command before any time advances', async (t) => {
  const away = E.left({ code: 'ServiceAway', message: 'Nobody answers.' })
  const kms = ownerOf('kms', [10])
  const { answer, work } = await moved(
    [kms, { owner: 'controller', dueTime: async () => away, forwardTo: async () => away }],
    50,
  )
  t.deepEqual(
    answer,
    E.left({
      code: 'ServiceAway',
      message: "The Region's time is not known without the controller: Nobody answers.",
    }),
  )
  t.deepEqual(work, [])
  t.deepEqual(await kms.dueTime(), E.right({ nowMicros: 0, nextDueMicros: 10 }))
})

test('the error names a service whose time did not advance', async (t) => {
  const full = { ...ownerOf('controller', []), forwardTo: async () => E.right({ done: [] }) }
  t.like((await moved([full], 50)).answer, { _tag: 'Left', left: { code: 'TimeNotMoved' } })
})

test('a cancelled command stops at the date of its last completed work', async (t) => {
  const owner = ownerOf('daily', [10], { again: 10 })
  let isWanted = true
  const stop = async (): Promise<void> => {
    isWanted = false
  }
  t.deepEqual(await forward(STILL, [owner], 100, stop, () => isWanted), E.right(false))
  t.deepEqual(await owner.dueTime(), E.right({ nowMicros: 10, nextDueMicros: 20 }))
})
