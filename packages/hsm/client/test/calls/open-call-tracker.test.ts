import test from 'ava'
import { CKM, type Rejection, rejection } from '@hsmlab/pkcs11'
import { virtualClock } from '@hsmlab/ports/memory'
import type { CallNotes, HsmAttempt } from '../../src/calls/call-notes.ts'
import { openCallTracker } from '../../src/calls/open-call-tracker.ts'

const place = { hsmId: 'hsm-aaaaaaaaaaa', availabilityZone: 'us-east-1a' }
const other = { hsmId: 'hsm-bbbbbbbbbbb', availabilityZone: 'us-east-1b' }
const subject = {
  program: 'pkcs11',
  username: 'user1',
  operation: 'sign',
  mechanism: CKM.CKM_ECDSA,
  keyHandle: 7,
} as const

/** An attempt with 0.1 ms of latency in each direction. `ahead` is the offset of the HSM's clock. */
const attemptAt = (at: number, workMillis: number, ahead = 0): HsmAttempt => {
  const received = at + 0.1 + ahead
  return {
    ...place,
    postedAt: at,
    sealingAt: at,
    sentAt: at + 0.05,
    receivedAt: at + 0.25 + workMillis,
    endedAt: at + 0.3 + workMillis,
    atHsm: {
      receivedAt: received,
      openedAt: received + 0.02,
      workingAt: received + 0.04,
      workedAt: received + 0.04 + workMillis,
      answeredAt: received + 0.04 + workMillis,
      sentAt: received + 0.1 + workMillis,
    },
  }
}

const house = () => {
  const clock = virtualClock()
  const { callTracker, calls } = openCallTracker({ clock })
  /** Records a call that has just completed. */
  const ended = async (millis: number, notes: Partial<CallNotes>, refusal?: Rejection): Promise<void> => {
    const startedAt = clock.monotonicMillis()
    await clock.advance(millis)
    callTracker.end({ name: 'C_Sign', startedAt, isSampled: true, ...notes }, refusal)
  }
  const signed = (millis: number): Promise<void> =>
    ended(millis, { subject, attempts: [attemptAt(clock.monotonicMillis(), millis - 0.4)] })
  return { clock, callTracker, calls, ended, signed }
}

test('the usual call is the median sample, and is kept while it stays typical', async (t) => {
  const { calls, signed } = house()
  for (const millis of [3, 1, 2]) await signed(millis)
  const [usual] = calls()
  t.like(usual, {
    kind: 'usual',
    name: 'C_Sign',
    mechanism: 'CKM_ECDSA',
    username: 'user1',
    keyHandle: 7,
    micros: 2000,
  })
  await signed(2.5)
  t.is(calls()[0]?.id, usual?.id)
  for (let i = 0; i < 20; i += 1) await signed(9)
  t.is(calls()[0]?.micros, 9000)
})

test("the steps of a call have no gaps, even if the HSM's clock differs", async (t) => {
  for (const ahead of [0, 5000]) {
    const { calls, clock, ended } = house()
    const at = clock.monotonicMillis()
    await ended(2, { subject, attempts: [attemptAt(at, 1.6, ahead)], freeAt: at - 0.1, nextAt: at + 2.2 })
    const [call] = calls()
    const steps = call?.steps ?? []
    t.deepEqual(
      steps.map(({ fromMicros }) => fromMicros),
      [0, ...steps.slice(0, -1).map(({ toMicros }) => toMicros)],
    )
    t.deepEqual(
      steps.map(({ place: where }) => where),
      ['program', 'proxy', 'link', 'hsm', 'hsm', 'hsm', 'hsm', 'link', 'proxy', 'proxy', 'program'],
    )
    t.is(call?.micros, 2300)
    const work = steps.find(({ text }) => text === 'Signs with CKM_ECDSA')
    t.is(Math.round((work?.toMicros ?? 0) - (work?.fromMicros ?? 0)), 1600)
  }
})

test('a call whose HSM stopped responding is listed separately and names the HSM', async (t) => {
  const { calls, clock, ended } = house()
  const at = clock.monotonicMillis()
  const lost: HsmAttempt = { ...other, postedAt: at, endedAt: at + 150, failure: 'silent' }
  await ended(152, { subject, attempts: [lost, attemptAt(at + 151, 0.5)] })
  const [call] = calls()
  t.is(call?.kind, 'asked-again')
  t.regex(call?.summary ?? '', /^hsm-bbbbbbbbbbb did not do it, which took 150,000 µs\./)
  t.like(call?.steps[0], { text: 'hsm-bbbbbbbbbbb is silent, and gives no answer', failure: 'silent' })
})

test('the last refusal of each kind is kept with its reason, except errors that programs provoke on purpose', async (t) => {
  const { calls, ended } = house()
  const unsampled = { isSampled: false }
  const mayNotSign = rejection('CKR_KEY_FUNCTION_NOT_PERMITTED', 'The key has CKA_SIGN false', 'Set it.')
  await ended(1, unsampled, mayNotSign)
  await ended(2, unsampled, mayNotSign)
  await ended(3, { ...unsampled, name: 'C_Login' }, { _tag: 'CKR_PIN_INCORRECT', message: 'RET_163', hsmReturn: 163 })
  await ended(1, unsampled, rejection('CKR_BUFFER_TOO_SMALL', 'The buffer is too small.'))
  await ended(1, unsampled)
  t.deepEqual(
    calls().map(({ kind, name, code, micros, summary, steps }) => [kind, name, code, micros, summary, steps[0]?.place]),
    [
      ['refused', 'C_Login', 'CKR_PIN_INCORRECT', 3000, 'RET_163', 'hsm'],
      ['refused', 'C_Sign', 'CKR_KEY_FUNCTION_NOT_PERMITTED', 2000, 'The key has CKA_SIGN false. Set it.', 'proxy'],
    ],
  )
})

test('only a few calls are sampled, even under heavy load', (t) => {
  const { callTracker } = house()
  const due = Array.from({ length: 10_000 }, (_, i) => i / 10).filter((now) => callTracker.isDue(now))
  t.true(due.length > 1 && due.length <= 5, `${due.length} in a second`)
})
