import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { opensslEngine, systemClock, systemRandom } from '@hsmlab/adapter-node'
import { mutex } from '@hsmlab/event-sourcing'
import { memoryLogger } from '@hsmlab/ports/memory'
import type { LinkHello } from '@hsmlab/protocol/local'
import { keepInstance, openInstance } from '../src/data-folder/instance-folder.ts'
import { openHosts } from '../src/hosts/hosts.ts'
import { readToken } from '../src/hosts/token.ts'
import type { Caller } from '../src/link/hub.ts'
import { hashOf, homeSecret, readRoster } from '../src/link/roster.ts'
import { openLedger } from '../src/watermarks/ledger.ts'
import { DEFAULT_ZONES } from '../src/zones.ts'

const VERSION = '1.0.0'
const ADMITTED = { _tag: 'Right' }
const refusedWith = (code: string) => ({ left: { code } })

const right = <A>(result: E.Either<unknown, A>): A => {
  if (E.isLeft(result)) throw new Error(JSON.stringify(result.left))
  return result.right
}

/** The operator's admission of services, without a network. A caller confirms every call that it receives. */
const setUp = async (t: ExecutionContext) => {
  const [engine, logger] = [opensslEngine(), memoryLogger()]
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-admission-'))
  t.teardown(async () => {
    await engine.close()
    await rm(folder, { recursive: true, force: true })
  })
  const instance = right(await openInstance(folder, engine, systemRandom, DEFAULT_ZONES))
  await keepInstance(instance)
  let roster = right(await readRoster(instance.paths))
  const hosts = openHosts({
    instance,
    logger,
    version: VERSION,
    roster: () => roster,
    keep: async (next) => void (roster = next),
    inTurn: mutex(),
    notify: () => undefined,
    ledger: right(await openLedger(instance, logger)),
    links: () => ({ of: () => undefined, sinceLost: () => Infinity }),
    operator: () => ({ host: '127.0.0.1', port: 4582, fingerprint: 'f'.repeat(22) }),
    settings: () => ({ nats: { servers: [] }, variables: {} }),
    shell: () => undefined,
    home: { stop: async () => undefined, start: async () => undefined },
  })
  const client: Caller['client'] = { call: async () => E.right({} as never), close: () => undefined }
  const admit = (hello: Pick<LinkHello, 'purpose' | 'secret'> & Partial<LinkHello>) =>
    hosts.admit({
      hello: { title: '', run: 'run', version: VERSION, nowMicros: systemClock.wallMicros(), ...hello },
      address: '127.0.0.1',
      client,
      alone: async () => E.right(undefined),
    })
  /** Returns the secret of a new invitation. */
  const invite = async (service: string, forMillis = 60_000): Promise<string> =>
    right(readToken(right(await hosts.invite({ service, forMillis })).token)).secret
  const markMoved = (title: string, secret: string): void => {
    roster = { ...roster, joined: [{ title, secretHash: hashOf(secret), address: '127.0.0.1' }] }
  }
  return { hosts, admit, invite, markMoved, secretOf: (title: string) => homeSecret(roster, title) }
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
