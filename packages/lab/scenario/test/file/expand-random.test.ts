import { readFileSync } from 'node:fs'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { SEED } from '@hsmlab/ports/seed'
import { expandRandom, type FaultTargets } from '../../src/file/expand-random.ts'
import { expandedSource } from '../../src/file/expanded-source.ts'
import { RANDOM_FAULTS } from '../../src/file/random-step.ts'
import { readScenario } from '../../src/file/read-scenario.ts'
import { withCommand } from '../../src/file/with-command.ts'

const ONE_PROCESS: FaultTargets = { zones: 3, hsmZones: [1, 2, 3], stoppable: [] }
const OVER_NATS: FaultTargets = {
  ...ONE_PROCESS,
  stoppable: ['audit', 'controller', 'nats', 'nats-zone-1', 'nats-zone-2', 'nats-zone-3', 'proxy', 'region'],
}

const right = <A>(result: E.Either<unknown, A>): A => {
  if (E.isLeft(result)) throw new Error(JSON.stringify(result.left))
  return result.right
}

const sourceOf = (step: string, duration = '10m') => `name: mine
duration: ${duration}
requires: nats
load: [{ name: signers, kind: sign-p256 }]
timeline:
  - { at: 2s, ${step} }
  - { at: 5s, do: create-key, key: k1 }
`

const faultsOf = (step: string, seed: number, targets = OVER_NATS) =>
  (right(expandRandom(right(readScenario(sourceOf(step))), seed, targets)).timeline ?? []).flatMap((each) =>
    each._tag === 'fault' ? [each] : [],
  )

test('a seed repeats its faults, and another seed chooses others', (t) => {
  t.deepEqual(faultsOf('random: all', SEED), faultsOf('random: all', SEED))
  t.notDeepEqual(faultsOf('random: all', SEED), faultsOf('random: all', SEED + 1))
})

test('the written scenario is valid, and is the one that runs', (t) => {
  for (let seed = SEED; seed < SEED + 3; seed += 1) {
    const source = sourceOf('random: all')
    const own = right(readScenario(source))
    const expanded = right(expandRandom(own, seed, OVER_NATS))
    t.deepEqual(right(readScenario(expandedSource(source, own, expanded, seed))), expanded)
    t.deepEqual(expanded.assertions, [{ _tag: 'recovers', params: { within: 60_000 } }])
  }
})

test('all means each recoverable fault that the instance supports', (t) => {
  const kindsOn = (targets: FaultTargets) =>
    [
      ...new Set(faultsOf('random: all, every: 500ms', SEED, targets).map(({ fault }) => String(fault['fault']))),
    ].toSorted()
  t.deepEqual(kindsOn(OVER_NATS), RANDOM_FAULTS.toSorted())
  t.deepEqual(kindsOn(ONE_PROCESS), RANDOM_FAULTS.filter((kind) => !/^(kill|restart)-service/.test(kind)).toSorted())
})

for (const overlap of [1, 2, 3]) {
  test(`with overlap ${overlap}, that many faults are active at most, and each has its own zone`, (t) => {
    const faults = faultsOf(`random: [kill-az, pause-hsm, restart-az], overlap: ${overlap}, for: 9m`, SEED)
    const active = faults.map(({ at }) => faults.filter((each) => each.at <= at && at < each.at + (each.for ?? 1)))
    t.is(Math.max(...active.map(({ length }) => length)), overlap)
    for (const group of active)
      t.is(new Set(group.map(({ fault }) => String(fault['zone'] ?? fault['hsm']).at(-1))).size, group.length)
    t.true(faults.every((each) => each.at >= 2000 && each.at + (each.for ?? 0) <= 542_000))
  })
}

test('every is the mean time between two faults', (t) => {
  const { length } = faultsOf('random: restart-hsm, every: 2s', SEED)
  t.true(length > 270 && length < 330, String(length))
})

test('a step whose faults the instance lacks is refused', (t) => {
  const expanded = expandRandom(right(readScenario(sourceOf('random: [kill-service]'))), SEED, ONE_PROCESS)
  t.deepEqual(expanded, E.left('this instance supports none of these faults: kill-service'))
})

for (const [step, duration, message] of [
  ['random: [tamper]', '1m', /unknown recoverable fault 'tamper'/],
  ['random: []', '1m', /random must be all, or a list of faults/],
  ['random: all, every: 0s', '1m', /more than 5000 faults/],
  ['random: all, every: 100ms', '1h', /more than 5000 faults/],
  ['random: all, for: 0s', '1m', /no time for a fault/],
  ['random: all, overlap: 0', '1m', /overlap must be a whole number/],
] as const) {
  test(`the step "${step}" is refused with its cause`, (t) => {
    t.regex(JSON.stringify(readScenario(sourceOf(step, duration))), message)
  })
}

test('the cap on random faults applies to the sum of all steps, and is reported once', (t) => {
  const mistakesOf = (steps: number): ReadonlyArray<string> => {
    const timeline = '  - { at: 0s, random: all, every: 600ms }\n'.repeat(steps)
    const read = readScenario(`name: mine\nduration: 10m\ntimeline:\n${timeline}`)
    return JSON.stringify(E.isLeft(read) ? read.left : '').match(/[\w ]+ more than 5000 faults/g) ?? []
  }
  t.deepEqual(mistakesOf(4), [])
  for (const steps of [5, 900])
    t.deepEqual(
      mistakesOf(steps).map((text) => text.trim()),
      ['this step and the random steps before it could make more than 5000 faults'],
    )
})

test("the user's command may fail during random faults", (t) => {
  const scenario = withCommand(right(readScenario(sourceOf('random: all'))), { command: 'true' })
  t.deepEqual(scenario.assertions, [])
})

test('with each of 500 seeds, the shipped random scenarios stop the client proxy well within their load', (t) => {
  for (const [name, targets] of [
    ['random', { ...ONE_PROCESS, stoppable: ['audit', 'controller', 'proxy', 'region'] }],
    ['random', OVER_NATS],
    ['random-nats', OVER_NATS],
  ] as const) {
    const own = right(readScenario(readFileSync(new URL(`../../../../../chaos/${name}.yaml`, import.meta.url), 'utf8')))
    const spared = Array.from({ length: 500 }, (_, i) => SEED + i).filter(
      (seed) =>
        !right(expandRandom(own, seed, targets)).timeline?.some(
          (step) =>
            step._tag === 'fault' &&
            /^(kill|restart)-service client-proxy$/.test(Object.values(step.fault).join(' ')) &&
            step.at > 5000 &&
            step.at + (step.for ?? 0) < own.duration,
        ),
    )
    t.deepEqual(spared, [], name)
  }
})

test('a list of faults gets no stop of the client proxy, and a short step no fault after its end', (t) => {
  t.true(faultsOf('random: [latency]', SEED).every(({ fault }) => fault['fault'] === 'latency'))
  t.deepEqual(
    faultsOf('random: all, for: 100ms', SEED).map(({ at }) => at),
    [2000],
  )
})
