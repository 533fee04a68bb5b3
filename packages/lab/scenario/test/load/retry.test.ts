import test from 'ava'
import { ATTEMPTS_MAX, isTransient, RETRY_MILLIS_MAX, withRetries } from '../../src/load/retry.ts'

const LOST = 'CKR_DEVICE_ERROR'

/** Runs attempts with these results in virtual time. The last result repeats. */
const attempts = async (codes: ReadonlyArray<string>, attemptMillis = 0, signal = new AbortController().signal) => {
  const [waits, repeats]: [number[], boolean[]] = [[], []]
  let now = 0
  const pause = async (millis: number): Promise<void> => void (now += waits[waits.push(millis) - 1] ?? 0)
  const attempt = async (isRepeat: boolean): Promise<string> => {
    now += attemptMillis
    return codes[Math.min(repeats.push(isRepeat), codes.length) - 1] ?? ''
  }
  return { result: await withRetries(attempt, { signal, clock: { now: () => now, pause } }), waits, repeats }
}

test('a call that succeeds at once is not reported as retried', async (t) => {
  t.deepEqual(await attempts(['CKR_OK']), { result: { code: 'CKR_OK' }, waits: [], repeats: [false] })
})

test('a repeated call keeps the codes of its failed attempts, and knows that it is a repeat', async (t) => {
  const { result, repeats } = await attempts([LOST, 'no connection', 'CKR_OK'])
  t.deepEqual(result, { code: 'CKR_OK', retried: [LOST, 'no connection'] })
  t.deepEqual(repeats, [false, true, true])
})

test('the waits double up to a second, with jitter, and the attempts are bounded', async (t) => {
  const [first, second] = [await attempts([LOST]), await attempts([LOST])]
  t.is(first.repeats.length, ATTEMPTS_MAX)
  t.is(first.result.code, LOST)
  const limits = [20, 40, 80, 160, 320, 640, 1000, 1000, 1000]
  t.deepEqual(
    first.waits.map((wait, i) => wait >= (limits[i] ?? 0) / 2 && wait <= (limits[i] ?? 0)),
    limits.map(() => true),
  )
  t.notDeepEqual(first.waits, second.waits)
})

test('slow attempts end at the time limit, and an interrupted run makes no further attempt', async (t) => {
  t.is((await attempts([LOST], RETRY_MILLIS_MAX * 0.7)).repeats.length, 2)
  t.deepEqual((await attempts([LOST], 0, AbortSignal.abort())).result, { code: LOST })
})

test('only an error that can pass is repeated', async (t) => {
  const passing = [LOST, 'CKR_FUNCTION_FAILED', 'CKR_SESSION_HANDLE_INVALID', 'CKR_KEY_HANDLE_INVALID', 'NoAnswer']
  for (const code of [...passing, 'ThrottlingException', 'KMSInternalException: why', 'HTTP 503', 'SQLSTATE 57P01'])
    t.true(isTransient(code), code)
  const final = ['wrong result', 'no answer', 'CKR_PIN_INCORRECT', 'CKR_PIN_LOCKED', 'AccessDeniedException']
  for (const code of [...final, 'SQLSTATE 23505']) t.deepEqual((await attempts([code, 'CKR_OK'])).result, { code })
})
