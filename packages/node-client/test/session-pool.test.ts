import { setImmediate } from 'node:timers/promises'
import test from 'ava'
import { sessionPool } from '../src/session-pool.ts'

test('concurrent calls share at most 64 sessions, and no session has two calls at once', async (t) => {
  let opened = 0
  const [inSession, busy] = [sessionPool(async () => ++opened), new Set<number>()]
  const work = async (session: number): Promise<void> => {
    t.false(busy.has(session))
    busy.add(session)
    await setImmediate()
    busy.delete(session)
  }
  await Promise.all(Array.from({ length: 200 }, () => inSession(work)))
  t.is(opened, 64)
})

test('a discarded session is not used again', async (t) => {
  let opened = 0
  const inSession = sessionPool(async () => ++opened)
  await inSession(async (_session, discard) => discard())
  t.deepEqual([await inSession(async (session) => session), await inSession(async (session) => session)], [2, 2])
})
