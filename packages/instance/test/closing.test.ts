import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { virtualClock } from '@hsmlab/ports/memory'
import { abandon, type Closers } from '../src/closers.ts'
import type { CallReply } from '../src/private/messages.ts'
import { INSTANCE_ENDED, pendingCalls } from '../src/private/pending-calls.ts'
import { closableClock } from '../src/runtime/closable-clock.ts'

test('resources close once, in reverse order, including those that open meanwhile', async (t) => {
  const closed: string[] = []
  const closer = (name: string) => async () => closed.push(name)
  const closers: Closers = [closer('first'), async () => closers.push(closer('late')), closer('last')]
  await abandon(closers, 'failure')
  t.deepEqual([closed, closers], [['last', 'late', 'first'], []])
})

test('no timer of closed services fires', async (t) => {
  const time = virtualClock()
  const { clock, close } = closableClock(time)
  const fired: string[] = []
  clock.after(1, () => fired.push('due'))
  clock.after(1, () => fired.push('cancelled'))()
  clock.after(2, () => fired.push('pending'))
  await time.advance(1)
  close()
  clock.after(1, () => fired.push('late'))
  await time.advance(5)
  t.deepEqual(fired, ['due'])
})

test('a reply reaches its own call, and the end of an instance fails pending and later calls', async (t) => {
  const calls = pendingCalls(() => undefined)
  const ask = () => calls.call({} as never)
  const [earlier, result] = [[ask(), ask()], E.left({ code: 'Answered', message: '' })] as const
  calls.receive({ id: 2, result } as CallReply)
  calls.end()
  t.deepEqual(await Promise.all([...earlier, ask()]), [INSTANCE_ENDED, result, INSTANCE_ENDED])
})
