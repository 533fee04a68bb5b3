import test from 'ava'
import { reportText } from '../src/report/text.ts'
import { exploreModel, type Model, type World } from './model-lab.ts'

const SERVING = { selection: { only: ['serving', 'error', 'persistent'], skip: [] } }
const sign = (world: World) => world.call('kms:Sign', () => true, 1000)

const withPool = (size: number, isDraining: boolean): Model => ({
  objects: {},
  server: async (world) => {
    let free = size
    return async () => {
      if (free === 0) throw new Error('503')
      free -= 1
      await sign(world).finally(() => (free += isDraining ? 0 : 1))
      if (isDraining) free += 1
    }
  },
})

/** A timer renews a token, which requests need. */
const withTimer = (every: number, lifetime: number, survives: boolean): Model => ({
  objects: {},
  server: async (world) => {
    let expiry = world.now() + lifetime
    const renew = async (): Promise<void> => {
      await world.sleep(every)
      const renewal = world.call('kms:GenerateDataKey', () => (expiry = world.now() + lifetime), 1000)
      await (survives ? renewal.catch(() => undefined) : renewal)
      return renew()
    }
    renew().catch(() => undefined)
    return () => (world.now() > expiry ? Promise.reject(new Error('503')) : sign(world))
  },
})

test('a pool that loses an entry with each error is found at any usual size, and a correct one passes', async (t) => {
  for (const size of [1, 4, 32]) {
    const { findings } = await exploreModel(withPool(size, true), SERVING)
    t.like(findings[0], { symptom: 'no-recovery' })
    t.regex(findings[0]?.cure ?? '', /^Release what a failed call holds/)
    t.like(await exploreModel(withPool(size, false), SERVING), { verdict: 'passed' })
  }
})

test("a timer's calls are in the list at any speed, and its end is a finding", async (t) => {
  for (const speed of [{}, { call: 700 }]) {
    const correct = await exploreModel(withTimer(500, 2500, true), { ...SERVING, speed })
    t.deepEqual([correct.verdict, correct.notes], ['passed', []])
    t.deepEqual(
      correct.calls.filter(({ name }) => name === 'kms:GenerateDataKey').map(({ nth }) => nth),
      [1, 2],
    )
    const { findings } = await exploreModel(withTimer(500, 2500, false), { ...SERVING, speed })
    t.regex(findings[0]?.cure ?? '', /^Keep the background task running/)
  }
})

test('a dead timer whose token outlasts the run gets a note', async (t) => {
  const { verdict, notes } = await exploreModel(withTimer(1000, 3_600_000, false), SERVING)
  t.is(verdict, 'passed')
  t.regex(notes.join(), /does not call kms:GenerateDataKey again within 3 s/)
})

test('a slower timer is tested only with --watch, and the report says so', async (t) => {
  const slow = withTimer(20_000, 25_000, false)
  t.regex(reportText(await exploreModel(slow, SERVING)), /No findings[^]*watched for 3 s, so slower timers/)
  t.is((await exploreModel(slow, { ...SERVING, watch: 30_000 })).verdict, 'failed')
  t.is((await exploreModel(withTimer(20_000, 25_000, true), { ...SERVING, watch: 30_000 })).verdict, 'passed')
})
