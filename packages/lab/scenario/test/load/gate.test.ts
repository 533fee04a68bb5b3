import { setImmediate as turn } from 'node:timers/promises'
import test from 'ava'
import { loadGate } from '../../src/load/gate.ts'
import { keepPace } from '../../src/load/pace.ts'
import { recorder } from '../../src/load/samples.ts'

test('a pause waits for the call in progress, and the calls that were due meanwhile are neither sent nor missed', async (t) => {
  const [gate, record, ended] = [loadGate(() => 0), recorder(), new AbortController()]
  const calls: Array<() => void> = []
  let now = 0
  const call = () => new Promise<{ code: string }>((resolve) => calls.push(() => resolve({ code: 'CKR_OK' })))
  const untilCall = async (count: number) => {
    while (calls.length < count) await turn()
  }
  const paced = { now: () => now, ended: ended.signal, endedAt: () => now, recorder: record, gate }
  const thread = keepPace({ client: 0, thread: 0, first: 0, every: 10, stop: Infinity }, call, paced)
  await untilCall(1)

  const closed = gate.close().then(() => 'paused')
  t.is(await Promise.race([closed, turn('waiting')]), 'waiting')
  now = 5000
  calls[0]?.()
  t.is(await closed, 'paused')
  await new Promise((resolve) => setTimeout(resolve, 20))
  t.is(calls.length, 1)

  gate.open()
  await untilCall(2)
  ended.abort()
  calls[1]?.()
  await thread
  t.deepEqual(
    record.samples().map(({ at }) => at),
    [0, 5000],
  )
  t.deepEqual(record.missed(), [])
})
