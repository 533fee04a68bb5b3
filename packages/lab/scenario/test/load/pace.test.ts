import test from 'ava'
import { missedIn } from '../../src/evaluate/statistics.ts'
import { loadGate } from '../../src/load/gate.ts'
import { keepPace } from '../../src/load/pace.ts'
import { recorder } from '../../src/load/samples.ts'

const END = 1000

/** Runs a thread with a call due every 10 ms for one second. Fake time passes only during calls, and the thread never has to wait. */
const paced = async (call: (turn: number) => readonly [millis: number, code: string]) => {
  const ended = new AbortController()
  const record = recorder()
  let now = 0
  let turn = 0
  const make = async () => {
    const [millis, code] = call(turn++)
    now += millis
    if (now >= END) ended.abort()
    return { code }
  }
  const endedAt = () => (ended.signal.aborted ? END : Infinity)
  await keepPace({ client: 0, thread: 0, first: 0, every: 10, stop: Infinity }, make, {
    now: () => now,
    ended: ended.signal,
    endedAt,
    recorder: record,
    gate: loadGate(() => 0),
  })
  return { made: record.samples().length, ...missedIn(record.missed(), { from: 0, to: END }), missed: record.missed() }
}

test('a thread that keeps its rate misses no calls', async (t) => {
  t.like(await paced(() => [10, 'CKR_OK']), { made: 100, whileFailing: 0, behind: 0 })
})

test('calls that are due during a failing call are recorded as missed at their scheduled times', async (t) => {
  const run = await paced((turn) => (turn === 10 ? [500, 'CKR_DEVICE_ERROR'] : [10, 'CKR_OK']))
  t.like(run, { made: 51, whileFailing: 49, behind: 0 })
  t.deepEqual(missedIn(run.missed, { from: 0, to: 200 }), { whileFailing: 9, behind: 0 })
  t.deepEqual(missedIn(run.missed, { from: 600, to: END }), { whileFailing: 0, behind: 0 })
})

test('a call that fails after the load has ended counts missed calls only up to that end', async (t) => {
  t.like(await paced((turn) => (turn === 10 ? [60_000, 'no answer'] : [10, 'CKR_OK'])), { made: 11, whileFailing: 89 })
})

test('a thread that is too slow for its rate reports the number of missed calls', async (t) => {
  t.like(await paced(() => [40, 'CKR_OK']), { made: 25, whileFailing: 0, behind: 74 })
})
