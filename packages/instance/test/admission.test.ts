import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { opensslEngine, systemClock, systemRandom } from '@hsmlab/adapter-node'
import type { Link } from '@hsmlab/adapter-node/link'
import { readHostLosses } from '@hsmlab/adapter-node/local'
import { mutex } from '@hsmlab/base'
import { homeZonesOf } from '@hsmlab/domain/cluster'
import type { LinkHello } from '@hsmlab/operator-api'
import { memoryLogger } from '@hsmlab/ports/memory'
import { keepInstance, openInstance } from '../src/data-folder/instance-folder.ts'
import { openHosts } from '../src/hosts/hosts.ts'
import { fileReceiver } from '../src/hosts/service-files.ts'
import { readToken } from '../src/hosts/token.ts'
import { isFree } from '../src/join/joined-folder.ts'
import type { Caller } from '../src/link/hub.ts'
import { hashOf, homeSecret, joinedSecret, readRoster } from '../src/link/roster.ts'
import { region } from '../src/services/region.ts'
import { openLedger } from '../src/watermarks/ledger.ts'
import { filesIn, folderWith, writeFiles } from './support/folders.ts'
import { refusedWith, right } from './support/results.ts'

const VERSION = '1.0.0'
const ADMITTED = { _tag: 'Right' }

/** The operator's admission of services, without a network. By default, a caller confirms every call that it receives. */
const setUp = async (t: ExecutionContext) => {
  const [engine, logger] = [opensslEngine(), memoryLogger()]
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-admission-'))
  t.teardown(async () => {
    await engine.close()
    await rm(folder, { recursive: true, force: true })
  })
  const instance = right(await openInstance(folder, engine, systemRandom, homeZonesOf('us-east-1')))
  await keepInstance(instance)
  let roster = right(await readRoster(instance.paths))
  const links = new Map<string, Link>()
  const processChanges: string[] = []
  const hosts = openHosts({
    instance,
    logger,
    version: VERSION,
    roster: () => roster,
    keep: async (next) => void (roster = next),
    inTurn: mutex(),
    notify: () => undefined,
    ledger: right(await openLedger(instance, logger)),
    links: () => ({ of: (title) => links.get(title), sinceLost: () => Infinity }),
    operator: () => ({ host: '127.0.0.1', port: 4582, fingerprint: 'f'.repeat(22) }),
    settings: () => ({ nats: { servers: [] }, variables: {} }),
    shell: () => undefined,
    home: {
      stop: async ({ name }) => void processChanges.push(`stop ${name}`),
      start: async ({ name }) => void processChanges.push(`start ${name}`),
    },
  })
  const client: Caller['client'] = { call: async () => E.right({} as never), close: () => undefined }
  const admit = (hello: Pick<LinkHello, 'purpose' | 'secret'> & Partial<LinkHello>, call = client.call) =>
    hosts.admit({
      hello: { title: '', run: 'run', version: VERSION, nowMicros: systemClock.wallMicros(), ...hello },
      address: '127.0.0.1',
      client: { ...client, call },
      alone: async () => E.right(undefined),
    })
  /** Returns the secret of a new invitation. */
  const invite = async (service: string, forMillis = 60_000): Promise<string> =>
    right(readToken(right(await hosts.invite({ service, forMillis })).token)).secret
  const markMoved = (title: string, secret: string): void => {
    roster = { ...roster, joined: [{ title, secretHash: hashOf(secret), address: '127.0.0.1' }] }
  }
  const issue = (title: string, atMicros: number): string => joinedSecret(roster, title, atMicros)
  const losses = async () => right(await readHostLosses(folder))
  return {
    folder,
    links,
    processChanges,
    issue,
    losses,
    hosts,
    admit,
    invite,
    markMoved,
    secretOf: (title: string) => homeSecret(roster, title),
  }
}

test('a service is admitted only with its own secret', async (t) => {
  const { admit, secretOf } = await setUp(t)
  const serve = (secret: string) => admit({ purpose: 'serve', title: 'controller', secret })
  t.like(await serve(secretOf('controller')), ADMITTED)
  for (const wrong of ['', 'guessed', secretOf('region'), hashOf(secretOf('controller'))]) {
    t.like(await serve(wrong), refusedWith('ServiceUnknown'))
  }
})

test('a service that has moved is admitted with its new secret, and no longer with the old one', async (t) => {
  const { admit, markMoved, secretOf } = await setUp(t)
  markMoved('region', 'new')
  const report = (secret: string) => admit({ purpose: 'report', title: 'region', secret })
  t.like(await report('new'), ADMITTED)
  t.like(await report(secretOf('region')), refusedWith('ServiceUnknown'))
})

test('an additional client proxy is refused unless it has joined', async (t) => {
  const { admit, secretOf } = await setUp(t)
  const title = 'client-proxy-2'
  t.like(await admit({ purpose: 'serve', title, secret: secretOf(title) }), refusedWith('ServiceUnknown'))
})

test('a token that the operator did not issue is refused', async (t) => {
  const { admit, invite } = await setUp(t)
  await invite('proxy')
  t.like(await admit({ purpose: 'join', secret: 'A'.repeat(22) }), refusedWith('TokenUnknown'))
})

test('a token can be used only once', async (t) => {
  const { admit, invite } = await setUp(t)
  const secret = await invite('proxy')
  t.like(await admit({ purpose: 'join', secret }), ADMITTED)
  t.like(await admit({ purpose: 'join', secret }), refusedWith('TokenUsed'))
})

test('an expired token is refused', async (t) => {
  const { admit, invite } = await setUp(t)
  const secret = await invite('proxy', 1)
  await after(5)
  t.like(await admit({ purpose: 'join', secret }), refusedWith('TokenExpired'))
})

test('a host with another version is refused, and its token stays valid', async (t) => {
  const { admit, invite } = await setUp(t)
  const secret = await invite('proxy')
  t.like(await admit({ purpose: 'join', secret, version: '0.0.1' }), refusedWith('WrongVersion'))
  t.like(await admit({ purpose: 'join', secret }), ADMITTED)
})

test('a service that has moved cannot be invited again', async (t) => {
  const { hosts, markMoved } = await setUp(t)
  markMoved('hsm-node-us-east-1b', 'new')
  t.like(await hosts.invite({ service: 'us-east-1b', forMillis: 1000 }), refusedWith('AlreadyElsewhere'))
})

test('a service keeps its files and restarts here, until the other host has stored all of them', async (t) => {
  const { admit, invite, folder, processChanges } = await setUp(t)
  const files = { 'kms/log/empty': '', 's3/head': 'head' }
  writeFiles(folder, files)
  const secret = await invite('region')
  const move = (target: string, failing?: string) => {
    const receiver = fileReceiver(target, region)
    return admit({ purpose: 'join', secret }, async (method, params) => {
      if (method === failing) return E.left({ code: 'DiskFull', message: '' })
      if (method === 'takeFile') await receiver.take(params as never)
      return E.right({} as never)
    })
  }
  for (const failing of ['takeFile', 'keep']) {
    t.like(await move(folderWith(t), failing), refusedWith('DiskFull'))
    t.like(filesIn(folder), files)
    t.deepEqual(processChanges.splice(0), ['stop region', 'start region'])
  }
  const target = folderWith(t)
  right(await isFree(target, region))
  right(await move(target))
  t.deepEqual(filesIn(target), files)
  t.false('s3/head' in filesIn(folder))
  t.like(await isFree(target, region), refusedWith('FolderInUse'))
})

for (const service of ['region', 'controller']) {
  test(`the ${service} is forgotten only if it is elsewhere and silent, and the user accepts the loss`, async (t) => {
    const { hosts, admit, markMoved, issue, links, losses, processChanges } = await setUp(t)
    const [secret, discard] = [issue(service, 1), () => hosts.forget({ service, discardData: true })]
    t.like(await discard(), refusedWith('NotElsewhere'))
    markMoved(service, secret)
    t.like(await hosts.forget({ service }), refusedWith('NotPossibleHere'))
    links.set(service, { answers: async () => true } as Link)
    t.like(await discard(), refusedWith('StillRunning'))
    t.deepEqual(await losses(), [])
    links.clear()
    right(await discard())
    t.like(await losses(), [{ service, kind: 'forgotten' }])
    t.deepEqual(processChanges, [`start ${service}`])
    t.like(
      await admit({ purpose: 'report', title: service, secret, folder: { runs: [], losses: [] } }),
      refusedWith('ServiceUnknown'),
    )
  })
}

test('the number of a forgotten client proxy is not reused', async (t) => {
  const { hosts, admit, invite } = await setUp(t)
  right(await admit({ purpose: 'join', secret: await invite('proxy') }))
  right(await hosts.forget({ service: 'proxy-2' }))
  right(await admit({ purpose: 'join', secret: await invite('proxy') }))
  t.deepEqual(hosts.forgotten(), ['client-proxy-2'])
  t.deepEqual(
    hosts.services().flatMap(({ title, isElsewhere }) => (isElsewhere ? title : [])),
    ['client-proxy-3'],
  )
})

test('a restored operator adopts a service that moved after its backup, and sets its own copy aside', async (t) => {
  const { admit, issue, folder, losses, processChanges } = await setUp(t)
  writeFiles(folder, { 'kms/head': 'outdated' })
  const hello = { purpose: 'report', title: 'region', secret: issue('region', 2) } as const
  const reporting = { ...hello, folder: { runs: [], losses: [] } }
  t.like(await admit(hello), refusedWith('ServiceUnknown'))
  right(await admit(reporting))
  t.deepEqual(processChanges, ['stop region'])
  t.deepEqual(filesIn((await losses())[0]?.keptIn ?? folder), { 'kms/head': 'outdated' })
  t.like(await admit({ ...reporting, secret: issue('region', 1) }), refusedWith('ServiceUnknown'))
})

test('a joined service is refused with other settings or another version, and with an outdated folder unless it restores', async (t) => {
  const { admit, markMoved } = await setUp(t)
  markMoved('region', 'new')
  const at = (step: number) => ({
    title: 'region',
    secret: 'new',
    folder: { runs: [{ run: 'run', step, atMicros: step, digest: String(step), records: { kms: step } }], losses: [] },
  })
  t.like(await admit({ ...at(2), purpose: 'serve', digest: 'other' }), refusedWith('SettingsChanged'))
  t.like(await admit({ ...at(2), purpose: 'start', version: '0.0.1' }), refusedWith('WrongVersion'))
  t.like(await admit({ ...at(1), purpose: 'start' }), refusedWith('StaleFolder'))
  t.like(await admit({ ...at(1), purpose: 'start', isRestore: true }), ADMITTED)
})
