import test from 'ava'
import { exploreModel, type Model, type World } from './model-lab.ts'

const NAMES = Array.from({ length: 1000 }, (_, second) => `report-${second}`)
const OLD = { 'report-0': 'one', 'report-1': 'two' }

const store = ({ call, objects, now }: World, second = 2 + Math.floor(now() / 1000)) =>
  call('s3:PutObject', () => objects.set(`report-${second}`, 'today'))

const keepNewest = async ({ call, objects }: World, count: number) => {
  const names = await call('s3:ListObjectsV2', () => NAMES.filter(objects.has))
  for (const name of names.slice(0, -count)) await call('s3:DeleteObject', () => objects.delete(name))
}

/** It waits before it reports a failure, so its second run has another name. */
const jobOf = (work: (world: World) => Promise<unknown>, delay: number): Model => ({
  objects: OLD,
  command: (world) =>
    work(world).then(
      () => undefined,
      () => world.sleep(delay).then(() => 'exit 1'),
    ),
})

const idsOf = async (model: Model, ...only: string[]) => {
  const { findings, possibleLosses } = await exploreModel(model, { selection: { only, skip: [] } })
  return [...findings.map(({ id }) => id), ...possibleLosses]
}

test('a quick job that names its reports by the second and keeps the newest ones passes', async (t) => {
  for (const count of [2, 3, 4]) {
    for (const delay of [0, 700, 3000]) {
      const job = jobOf((world) => store(world).then(() => keepNewest(world, count)), delay)
      t.deepEqual(await idsOf(job, 'persistent', 'crash'), [], `${count} reports, ${delay} ms`)
    }
  }
})

test('the clean runs that confirm a loss are as far apart as the faulty ones', async (t) => {
  const job = jobOf(
    (world) => store(world, 2 + Math.floor(world.now() / 10_000)).then(() => keepNewest(world, 2)),
    10_000,
  )
  t.deepEqual(await idsOf(job, 'persistent', 's3:ListObjectsV2'), [])
})

test('a job with such names still loses data if it removes more after a fault', async (t) => {
  const inSecondRun = jobOf(async (world) => {
    if (world.objects.has('/running')) world.objects.delete('key')
    world.objects.set('/running', 'yes')
    await store(world).then(() => keepNewest(world, 2))
    world.objects.delete('/running')
  }, 3000)
  const [id] = await idsOf({ ...inSecondRun, objects: { ...OLD, key: 'the only copy' } }, 'persistent')
  t.is(id, 'loses-data/s3-object/key')
  const inFirstRun = jobOf(async (world) => {
    const count = await world.call('s3:GetObject', () => 2).catch(() => world.sleep(3000).then(() => 1))
    await store(world).then(() => keepNewest(world, count))
  }, 0)
  t.deepEqual(await idsOf(inFirstRun, 'error', 's3:GetObject'), [
    'loses-data/s3-object/report-0',
    'loses-data/s3-object/report-1',
  ])
})

test('a loss without such names costs no pause', async (t) => {
  const job = jobOf(({ call, objects, fresh }) => {
    objects.set(`log-${fresh()}`, 'started')
    return call('kms:Sign', () => true).catch(() => objects.delete('report-0'))
  }, 0)
  const { findings, virtualMillis } = await exploreModel(job, { selection: { only: ['error'], skip: [] } })
  t.like(findings, [{ id: 'loses-data/s3-object/report-0' }])
  t.true(virtualMillis < 1000, `${virtualMillis}`)
})
