import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { ControlMethods, Fault, LocalError, LocalHandlers } from '@hsmlab/operator-api'
import {
  buildCluster,
  drive,
  type RealRuntime,
  newWorld,
  pureEngine,
  readImage,
  writeImage,
} from '@hsmlab/simulation/cluster'
import { browserClock } from '../../src/playground/browser-ground.ts'
import { readLink, writeAction } from '../../src/playground/link.ts'
import { openRegion, type SimulatedRegion } from '../../src/playground/region.ts'

const ground: RealRuntime = {
  turn: () => new Promise((resolve) => void setImmediate(resolve)),
  strays: () => async () => undefined,
  engines: { real: () => pureEngine, 'stand-in': () => pureEngine },
}
let disks: Promise<string> | undefined

const makeDisks = async (): Promise<string> => {
  const world = newWorld(ground, 'playground', 'real')
  const options = { syncPeriodMillis: 1000, waivedFor: [], hasSecondProxy: false, snapshots: false }
  return writeImage((await drive(world, buildCluster(world, options))).image())
}

const open = async (
  search: string,
): Promise<Readonly<{ region: SimulatedRegion; actions: string[]; problems: string[] }>> => {
  const image = readImage(await (disks ??= makeDisks()))
  const actions: string[] = []
  const problems: string[] = []
  const { link } = readLink(search)
  const onAction = (action: Parameters<typeof writeAction>[0]): void => void actions.push(writeAction(action))
  const onProblem = (problem: string): void => void problems.push(problem)
  const region = await openRegion({ ground, image, link, onAction, onProblem, wallClock: browserClock })
  return { region, actions, problems }
}

const sink = { emit: async () => true, onGone: () => undefined }

/** Every record of every log. */
const historyOf = async ({ logs, streamLog }: LocalHandlers<ControlMethods>): Promise<ReadonlyArray<string>> => {
  const offered = await logs({}, sink)
  const lines: string[] = []
  for (const { log, length } of E.isRight(offered) ? offered.right.logs : []) {
    const emit = async ({ records }: Readonly<{ records: ReadonlyArray<string> }>): Promise<boolean> => {
      lines.push(...records.map((record) => `${log} ${record}`))
      return true
    }
    await streamLog({ log, from: 0, to: length }, { ...sink, emit })
  }
  return lines
}

const chaosOf = async ({ status }: LocalHandlers<ControlMethods>) => {
  const seen = await status({}, sink)
  return E.isRight(seen) ? seen.right.clusters[0]?.hsms.map(({ chaos, digest }) => [chaos, digest !== undefined]) : []
}

test.serial(
  'user actions are recorded in the link, which reproduces the same history however often it is polled',
  async (t) => {
    const first = await open('?seed=7&do=1s+kill-az+us-east-1a')
    await first.region.advanceTo(1000)
    await first.region.advanceTo(1500)
    t.deepEqual(await chaosOf(first.region.handlers), [
      ['az-killed', false],
      ['none', true],
      ['none', true],
    ])
    const healed = first.region.handlers.chaosHeal({ what: 'us-east-1a' }, sink)
    await first.region.advanceTo(1501)
    await first.region.advanceTo(4000)
    t.true(E.isRight(await healed))
    t.deepEqual(first.actions, ['1.5s heal us-east-1a'])
    const history = await historyOf(first.region.handlers)
    t.true(history.length > 30)

    const again = await open('?seed=7&do=1s+kill-az+us-east-1a&do=1.5s+heal+us-east-1a')
    for (let millis = 100; millis <= 4000; millis += 100) {
      await again.region.advanceTo(millis)
      await historyOf(again.region.handlers)
    }
    t.deepEqual(await historyOf(again.region.handlers), history)
  },
)

test.serial('every fault of the Break menu can be injected while programs keep signing', async (t) => {
  const { region } = await open('?seed=8')
  const { status, chaosInject, chaosHeal } = region.handlers
  const seen = async () => {
    const answer = await status({}, sink)
    return E.isRight(answer) ? answer.right : t.fail(answer.left.message)
  }
  const [hsm] = (await seen())?.clusters[0]?.hsms ?? []
  if (hsm === undefined) return t.fail('there is no HSM')
  const { hsmId, availabilityZone: zone } = hsm
  const faults: ReadonlyArray<Fault> = [
    { fault: 'kill-hsm', hsm: hsmId },
    { fault: 'pause-hsm', hsm: hsmId },
    { fault: 'kill-az', zone },
    { fault: 'cut', places: [zone] },
    { fault: 'latency', places: [zone], millis: 40 },
    { fault: 'disk-full', place: hsmId },
    { fault: 'slow-hsm', place: hsmId, millis: 50 },
    { fault: 'tamper', hsm: hsmId },
  ]
  let millis = 0
  const during = async <Answer>(answer: Promise<E.Either<LocalError, Answer>>, what: string): Promise<void> => {
    for (let steps = 0; steps < 10; steps += 1) {
      millis += 50
      await region.advanceTo(millis)
    }
    const result = await answer
    t.true(E.isRight(result), `${what}: ${E.isLeft(result) ? result.left.message : ''}`)
  }
  for (const fault of faults) {
    await during(chaosInject({ fault }, sink), fault.fault)
    if (fault.fault !== 'tamper') await during(chaosHeal({}, sink), `heal ${fault.fault}`)
  }
  const signing = (await seen())?.programs?.find(({ name }) => name === 'app-1')
  t.true((signing?.done ?? 0) > 50, JSON.stringify(signing))
})

test.serial('features that need a server and refused link actions produce an explanation', async (t) => {
  const { region, problems } = await open('?seed=8&do=0s+kill-az+us-east-9z&do=0s+aws+kms:Decrypt+--latency+1s')
  const answer = await region.handlers.clock({}, sink)
  t.regex(E.isLeft(answer) ? answer.left.message : '', /hsmlab up/)
  await region.advanceTo(10)
  t.regex(
    problems.join('\n'),
    /“0s kill-az us-east-9z” was refused\. There is no zone us-east-9z; there are us-east-1a/,
  )
  t.regex(problems.join('\n'), /“0s aws kms:Decrypt --latency 1s” was refused\..* hsmlab up/)
})
