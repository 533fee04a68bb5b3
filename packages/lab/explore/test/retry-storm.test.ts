import test from 'ava'
import { seededWords } from '@hsmlab/ports/memory'
import type { RecordedCall } from '../src/plan/failure-modes.ts'
import { retryStormIn } from '../src/trial/retry-storm.ts'

const clean = [{ api: 'pkcs11', name: 'C_Sign', nth: 1, phase: 'start-up' }] as const

/** Failed calls in bursts of `size`, with 100 ms between the bursts. */
const bursts = (count: number, size: number) =>
  Array.from({ length: count * size }, (_, index) => ({
    ...clean[0],
    nth: index + 1,
    struck: true,
    atMicros: Math.floor(index / size) * 100_000 + index * 10,
  }))

test('a starting server that makes a few attempts for each readiness probe causes no retry storm', (t) => {
  for (const size of [1, 2, 3, 5]) t.is(retryStormIn(bursts(20, size), clean), undefined, `${size} attempts`)
  t.deepEqual(retryStormIn(bursts(2, 50), clean), { name: 'C_Sign', attempts: 100 })
})

test('the time that a new process needs to reach the failing call is no pause', (t) => {
  const loop = (sleepMicros: number) =>
    Array.from({ length: 20 }, (_, index) => index * (50_000 + sleepMicros)).flatMap((atMicros) => [
      { ...clean[0], name: 'C_Initialize', atMicros },
      { ...clean[0], struck: true, atMicros: atMicros + 40_000 },
    ])
  t.deepEqual(retryStormIn(loop(0), clean), { name: 'C_Sign', attempts: 20 })
  t.is(retryStormIn(loop(50_000), clean), undefined)
})

type Between = (least: number, most: number) => number
type Workers = Readonly<{
  count: number
  attempts: number
  /** The time of one attempt in milliseconds, of which the server sees a tenth. */
  millis: number
  /** How many attempts can be made at a time, because of a pool, a lock or the processors. */
  slots: number
  pause: (attempt: number) => number
}>

/** The failed calls of workers that start together, for at most 20 s or 2,000 calls. */
const simulate = ({ count, attempts, millis, slots, pause }: Workers, between: Between) => {
  const workers = Array.from({ length: count }, (_, index) => ({ readyAt: index * 0.1, made: 0 }))
  const freeAt = Array.from({ length: slots }, () => 0)
  const calls: RecordedCall[] = []
  while (calls.length < Math.min(2000, count * attempts)) {
    const worker = workers.reduce((one, other) => (other.readyAt < one.readyAt ? other : one))
    const slot = freeAt.indexOf(Math.min(...freeAt))
    const [start, duration] = [Math.max(worker.readyAt, freeAt[slot] ?? 0), millis * between(0.7, 1.3)]
    if (start > 20_000) break
    freeAt[slot] = start + duration
    worker.readyAt = worker.made + 1 === attempts ? Infinity : start + duration + pause(worker.made)
    worker.made += 1
    const times = { atMicros: start * 1000, micros: duration * 100 }
    calls.push({ ...clean[0], name: 'C_Login', nth: calls.length + 1, struck: true, ...times })
  }
  return calls
}

/** A clean run with one login, and this many signatures. */
const cleanRun = (signatures: number) => [
  { ...clean[0], name: 'C_Login' },
  ...Array.from({ length: signatures }, () => clean[0]),
]

const backoffs = (base: number, between: Between): ReadonlyArray<Workers['pause']> => [
  (attempt) => base * 2 ** attempt,
  (attempt) => base * 2 ** attempt * between(1, 2),
  (attempt) => base * 2 ** attempt * between(0, 2),
]

/** Checks 60 generated programs. `generate` returns the workers, and the number of signatures in their clean run. */
const check = (
  title: string,
  isStorm: boolean,
  generate: (between: Between, oneOf: <A>(choices: ReadonlyArray<A>) => A) => readonly [Workers, number],
): void =>
  test(title, (t) => {
    const wrong = Array.from({ length: 60 }, (_, seed) => {
      const word = seededWords(seed)
      const between: Between = (least, most) => least + ((most - least) * word()) / 2 ** 32
      const [workers, signatures] = generate(between, (choices) => choices[word() % choices.length] as never)
      const storm = retryStormIn(simulate(workers, between), cleanRun(signatures))
      return (storm !== undefined) === isStorm ? [] : [`seed ${seed}: ${JSON.stringify(workers)}`]
    })
    t.deepEqual(wrong.flat(), [])
  })

const COUNTS = [2, 4, 8, 16, 32, 64]

check('workers with backoff and few attempts cause no storm, even on a slow machine', false, (between, oneOf) => {
  const [count, attempts, slots] = [oneOf(COUNTS), oneOf([1, 2, 3, 5, 10]), oneOf([1, 4, 64])]
  return [
    { count, attempts, slots, millis: between(0.2, 20), pause: oneOf(backoffs(between(50, 200), between)) },
    count,
  ]
})

check('backoff shows in the timing, if the clean run does not reveal the workers', false, (between, oneOf) => {
  const [count, attempts, slots] = [oneOf(COUNTS), oneOf([5, 8, 10]), oneOf([1, 4, 64])]
  return [{ count, attempts, slots, millis: between(0.2, 1), pause: oneOf(backoffs(between(50, 200), between)) }, 1]
})

check('workers that retry for ever with a capped backoff cause no storm', false, (between, oneOf) => {
  const [count, backoff] = [oneOf(COUNTS), oneOf(backoffs(between(50, 200), between))]
  const pause: Workers['pause'] = (attempt) => backoff(Math.min(attempt, 4))
  return [{ count, attempts: Infinity, slots: oneOf([1, 4, 64]), millis: between(0.2, 2), pause }, count]
})

check('one or many workers that retry without a pause cause a storm', true, (between, oneOf) => {
  const [count, attempts, slots] = [oneOf([1, 1, 1, ...COUNTS]), oneOf([20, 100, Infinity]), oneOf([1, 4, 64])]
  const pause = oneOf([() => 0, () => 1, () => 10, () => between(0, 15)])
  return [{ count, attempts, slots, millis: between(0.2, 5), pause }, count]
})

check('a shell loop causes a storm, although some of its processes start slowly', true, (between, oneOf) => {
  const pause = () => (between(0, 1) < 0.1 ? between(20, 40) : 0)
  return [{ count: 1, attempts: oneOf([50, Infinity]), slots: 1, millis: between(5, 20), pause }, 1]
})
