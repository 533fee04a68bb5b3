import test from 'ava'
import { sleep } from '@hsmlab/ports'
import { virtualClock } from '@hsmlab/ports/memory'
import { unlessStalled } from '../src/reset/unless-stalled.ts'

const never = (): Promise<never> => new Promise(() => undefined)

test('work that makes progress has no time limit', async (t) => {
  const clock = virtualClock()
  const waiting = { unblock: () => t.fail(), stopping: new AbortController().signal }
  const result = unlessStalled(clock, waiting, async (progress) => {
    for (let step = 0; step < 200; step += 1) await sleep(clock, 500).then(progress)
    return 'done'
  })
  await clock.advance(101_000)
  t.deepEqual([await result, clock.pending()], ['done', 0])
})

test('stalled work is unblocked first, and then given up', async (t) => {
  const clock = virtualClock()
  let unblocked = 0
  const result = unlessStalled(
    clock,
    { unblock: () => (unblocked += 1), stopping: new AbortController().signal },
    never,
  )
  await clock.advance(1000)
  t.is(unblocked, 1)
  await clock.advance(29_000)
  t.is(await result, undefined)
})

test('a stop does not wait for the work', async (t) => {
  const clock = virtualClock()
  const result = unlessStalled(clock, { unblock: () => t.fail(), stopping: AbortSignal.abort() }, never)
  await clock.advance(100)
  t.is(await result, undefined)
})
