import { once } from 'node:events'
import { Socket } from 'node:net'
import test from 'ava'
import { stallTimer } from '../../src/local/stall-timer.ts'

test('only a connection that stops within a message, while it is being read, is closed', async (t) => {
  const [complete, paused, stalled] = [new Socket(), new Socket().pause(), new Socket()]
  const expectMore = stallTimer(complete, 1)
  expectMore(true)
  expectMore(false)
  stallTimer(paused, 1)(true)
  stallTimer(stalled, 20)(true)
  await once(stalled, 'close')
  t.deepEqual([complete.destroyed, paused.destroyed], [false, false])
  await once(paused.resume(), 'close')
})
