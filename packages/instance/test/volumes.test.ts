import { cpSync, existsSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { readHostLosses } from '@hsmlab/adapter-node/local'
import { memoryLogger } from '@hsmlab/ports/memory'
import { acceptLoss, openPreparedVolume, prepareVolumes } from '../src/compose/prepare-volumes.ts'
import { keepInstance } from '../src/data-folder/instance-folder.ts'
import { openLinks } from '../src/hosts/open-links.ts'
import { readCredentials } from '../src/link/credentials.ts'
import { greetOperator } from '../src/link/greet-operator.ts'
import { readLogsToMake } from '../src/link/logs-to-make.ts'
import { titleOf } from '../src/services/service.ts'
import { outdatedVolumes } from '../src/watermarks/outdated-volumes.ts'
import { reportWatermarks } from '../src/watermarks/report-watermarks.ts'
import { append } from './support/append.ts'
import { folderWith } from './support/folders.ts'
import { right } from './support/results.ts'

/** One log in each kind of volume. */
const LOGS = {
  region: 'kms',
  controller: 'controller',
  'audit-sink': 'audit',
  'client-proxy': 'key-uses',
  'hsm-node-us-east-1a': 'hsm/us-east-1a/hsm-a',
}

/** The volumes of a composition, with a real link between the operator and the service `title`. */
const setUp = async (t: ExecutionContext, title: string, log: string) => {
  const volumes = { root: folderWith(t), others: folderWith(t), isOneFolder: false, empty: true }
  const prepare = async () => right(await prepareVolumes(volumes))
  await prepare()
  const instance = right(await openPreparedVolume(volumes.root))
  await keepInstance(instance)
  const service = right(E.fromNullable(title)(instance.services.find((each) => titleOf(each) === title)))
  const volume = join(volumes.others, 'services', title)

  /** The service appends a record, the operator stops at once, and the service is killed. Returns the refusal, if any. */
  const run = async (): Promise<string> => {
    const links = right(
      await openLinks({
        instance,
        logger: memoryLogger(),
        version: '1.0.0',
        joinAt: undefined,
        inContainers: [title],
        settings: () => ({ nats: { servers: [] }, variables: {} }),
        shell: () => undefined,
      }),
    )
    const credentials = { ...right(await readCredentials(volume, service)), operator: links.nearAddress }
    const reporter = await reportWatermarks(volume, service, credentials)
    if (E.isRight(reporter)) {
      const { report, answerPoll } = reporter.right
      const hello = { purpose: 'serve', title, secret: credentials.secret, folder: report() } as const
      // Only the last poll is answered, so that the test does not depend on the timing of the others.
      const checkpoint: typeof answerPoll = (params, call) =>
        params.afterStep === undefined ? answerPoll(params, call) : new Promise(() => undefined)
      right(await greetOperator({ operator: links.nearAddress, hello, takes: { checkpoint } }))
      await append(join(volume, log), 1)
    }
    await links.pollLast()
    await links.hub.close()
    return E.isLeft(reporter) ? reporter.left : ''
  }
  /** Returns a function that puts the copy back. */
  const copy = (folder: string): (() => void) => {
    const kept = folderWith(t)
    cpSync(folder, kept, { recursive: true })
    return () => {
      rmSync(folder, { recursive: true })
      cpSync(kept, folder, { recursive: true })
    }
  }
  const notes = async (): Promise<string> => (await outdatedVolumes(volumes.root)).map(({ note }) => note).join()
  const losses = async () => right(await readHostLosses(volumes.root))
  t.is(await run(), '')
  return { volumes, volume, service, prepare, run, copy, notes, losses }
}

for (const [title, log] of Object.entries(LOGS)) {
  test(`an older copy of the volume ${title} is refused until its loss is accepted`, async (t) => {
    const { volumes, volume, prepare, run, copy, notes, losses } = await setUp(t, title, log)
    const putOld = copy(volume)
    t.is(await run(), '')
    const putCurrent = copy(volume)
    const refusal = new RegExp(`1 record of ${log}[^]*accept-loss ${title}`)
    putOld()
    t.regex(await run(), refusal)
    t.regex(await notes(), refusal)
    putCurrent()
    await prepare()
    t.is(await notes(), '')
    putOld()
    await prepare()
    t.regex(await notes(), refusal, 'it is noticed without the operator too')
    right(await acceptLoss(volumes, title))
    t.is(await run(), '')
    t.like(await losses(), [{ service: title, missing: [{ log, records: 1 }] }])
    putCurrent()
    t.not(await run(), '')
  })
}

test('an emptied volume gets new logs only after its loss is accepted', async (t) => {
  const { volumes, volume, service, prepare, run } = await setUp(t, 'controller', 'controller')
  rmSync(volume, { recursive: true })
  await prepare()
  t.regex(await run(), /is empty or an outdated copy/)
  t.deepEqual(await readLogsToMake(volume, service), [])
  t.true(E.isLeft(await acceptLoss(volumes, 'nothing')))
  right(await acceptLoss(volumes, 'controller'))
  await prepare()
  t.deepEqual(await readLogsToMake(volume, service), ['controller'])
})

test("an older copy of the operator's volume is reported, but a copy of all volumes is not", async (t) => {
  const { volumes, volume, prepare, run, copy, losses } = await setUp(t, 'region', 'kms')
  const [putOperator, putRegion] = [copy(volumes.root), copy(volume)]
  await run()
  putOperator()
  putRegion()
  await prepare()
  t.is(await run(), '')
  t.deepEqual(await losses(), [])
  putOperator()
  t.is(await run(), '')
  t.like(await losses(), [{ service: 'operator', kind: 'restored' }])
})

test('the operator generates no keys in an emptied volume', async (t) => {
  const root = folderWith(t)
  t.true(E.isLeft(await openPreparedVolume(root)))
  t.false(existsSync(join(root, 'keys')))
})
