import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { wholeRecording } from '@hsmlab/operator-api'
import { seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { FAILED_MAX, RECORDED_MAX } from '../src/call-recorder.ts'
import { watchCalls } from '../src/index.ts'
import { faultsOf } from './support/faulty-services.ts'

const watching = (...faults: ReadonlyArray<object>) => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => setImmediate(resolve)) })
  const calls = watchCalls('pkcs11', { clock, random: seededRandom(1) })
  calls.set(faultsOf(...faults))
  /** Makes `count` calls, and marks each failed call with `x`. */
  const failures = (name: string, count: number): string =>
    Array.from({ length: count }, () => (calls.watch.begin(name).before?.error === undefined ? '.' : 'x')).join('')
  return { ...calls, failures }
}

const SIGN = { fault: 'call', function: 'C_Sign', error: 'CKR_DEVICE_ERROR' }

for (const [choice, expected] of [
  [{}, 'xxxxxx'],
  [{ nth: 3 }, '..x...'],
  [{ times: 2 }, 'xx....'],
  [{ nth: 2, times: 3 }, '.xxx..'],
] as const) {
  test(`${JSON.stringify(choice)} affects the calls ${expected}`, (t) => {
    const { failures } = watching({ ...SIGN, ...choice })
    t.is(failures('C_SignInit', 2), '..')
    t.is(failures('C_Sign', 6), expected)
  })
}

test('with a rate, times counts only the affected calls', (t) => {
  const struck = watching({ ...SIGN, rate: '10%', times: 3 }).failures('C_Sign', 500)
  t.is(struck.replaceAll('.', ''), 'xxx')
  t.false(struck.startsWith('xxx'))
})

test('healing a fault that counts calls ends the delay of its call', async (t) => {
  const { watch, set } = watching({ ...SIGN, latency: '60s', nth: 1 })
  const waited = watch.begin('C_Sign').before?.wait() ?? t.fail()
  set(faultsOf())
  await t.notThrowsAsync(waited)
})

test('a pattern counts the calls of all its functions together', (t) => {
  const { failures } = watching({ ...SIGN, function: 'C_Sign*', nth: 3 })
  t.is(failures('C_SignInit', 1) + failures('C_Login', 1) + failures('C_Sign', 2), '...x')
})

test('a fault also counts calls that another fault has failed', (t) => {
  t.is(watching({ ...SIGN, nth: 1 }, { ...SIGN, nth: 3 }).failures('C_Sign', 4), 'x.x.')
})

test('a fault keeps its count when it is set again, and loses it when it is healed', (t) => {
  const fault = { ...SIGN, nth: 2 }
  const { failures, set, watch } = watching(fault)
  t.is(failures('C_Sign', 1), '.')
  set(faultsOf({ fault: 'feed-down' }, fault))
  t.is(failures('C_Sign', 2), 'x.')
  set(faultsOf({ fault: 'aws', action: '*', latency: '1s' }))
  t.false(watch.isOn())
  set(faultsOf(fault))
  t.is(failures('C_Sign', 2), '.x')
})

test('a full recording keeps further failures up to a limit, and counts the rest', async (t) => {
  const { watch, recorder } = watching()
  await recorder.startRecording()
  for (let i = 0; i < RECORDED_MAX + 5; i += 1) watch.begin('C_Sign').end(undefined)
  for (let i = 0; i < FAILED_MAX + 2; i += 1) watch.begin('C_Sign').end({ code: 'CKR_DEVICE_ERROR', message: 'why' })
  await recorder.stopRecording()
  t.false(watch.isOn())
  const read = await wholeRecording(recorder.recordedCalls)
  if (E.isLeft(read)) return t.fail(read.left.message)
  t.is(read.right.calls.length, RECORDED_MAX + FAILED_MAX)
  t.is(read.right.dropped, 7)
  t.like(read.right.calls[RECORDED_MAX], { nth: RECORDED_MAX + 6, result: 'CKR_DEVICE_ERROR', reason: 'why' })
})

test('an unfinished call is recorded without a result, and is not part of the next recording', async (t) => {
  const { watch, recorder } = watching()
  const results = async () =>
    E.map(({ calls }: { calls: ReadonlyArray<{ result?: string }> }) => calls.map(({ result }) => result))(
      await recorder.recordedCalls({}),
    )
  await recorder.startRecording()
  const slow = watch.begin('C_Sign')
  t.deepEqual(await results(), E.right([undefined]))
  await recorder.startRecording()
  slow.end(undefined)
  t.deepEqual(await results(), E.right([]))
})

for (const choice of [{}, { nth: 1 }, { after: true }]) {
  for (const ending of ['healing', 'stopping']) {
    test(`a hang with ${JSON.stringify(choice)} holds its call until ${ending}`, async (t) => {
      const { watch, recorder, set, close } = watching({ ...SIGN, ...choice, hang: true })
      const held = async () => {
        await new Promise(setImmediate)
        const read = await recorder.recordedCalls({})
        return E.isRight(read) ? read.right.calls.map((call) => call.held) : t.fail()
      }
      await recorder.startRecording()
      const { before, after } = watch.begin('C_Sign')
      t.deepEqual(await held(), [undefined])
      const waited = (before ?? after)?.wait()
      t.deepEqual(await held(), [true])
      if (ending === 'healing') set(faultsOf())
      else close()
      await waited
      t.deepEqual(await held(), [undefined])
    })
  }
}

test('a hang that is healed before its call waits does not hold the call', async (t) => {
  const { watch, set } = watching({ ...SIGN, hang: true, after: true })
  const { after } = watch.begin('C_Sign')
  set(faultsOf())
  await t.notThrowsAsync(after?.wait() ?? t.fail())
})

test('only a pattern with the prefix of cloudhsm-cli affects its calls', (t) => {
  for (const [pattern, expected] of [
    ['*', 'x.'],
    ['*Sign', 'x.'],
    ['cloudhsm-cli:*', '.x'],
  ] as const) {
    const { failures } = watching({ ...SIGN, function: pattern })
    t.is(failures('C_Sign', 1) + failures('cloudhsm-cli:sign', 1), expected)
  }
})
