import { existsSync, readFileSync } from 'node:fs'
import { cp } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { memoryLogger } from '@hsmlab/ports/memory'
import { startJoined } from '@hsmlab/instance/join'
import { agreement, hsmsOf, makeKey, succeeds } from '../support/cluster.ts'
import { type NatsInstance, overNats, startNats } from '../support/nats.ts'
import { labelsOf } from '../support/nats-services.ts'
import { type Home, makeHome, startInstance, up, upOnWarmHost } from '../support/instance.ts'
import { resetsCompletely } from '../support/reset-completely.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { until } from '../support/until.ts'
import { allConnected, otherHost, expectRefusal, tokenFor } from './folder-hosts.ts'

/** `before`: the ids of the HSMs before any service moved. `token` invites the zone us-east-1b. */
type Hosts = Readonly<{
  instance: NatsInstance
  zone: Home
  proxy: Home
  third: Home
  before: ReadonlyArray<string>
  token: string
}>

const owner = sharedOwner(test)
let hosts: Hosts | undefined

const startHosts = async (t: ExecutionContext): Promise<Hosts | undefined> => {
  const server = await startNats(t, 'always', owner)
  if (server === undefined) return undefined
  const instance = { ...(await startInstance(owner, { permanent: true, args: overNats(server) })), server }
  const [zone, proxy, third] = [await otherHost(owner), await otherHost(owner), await otherHost(owner)]
  await makeKey(t, instance, 'before')
  const before = (await hsmsOf(instance)).map(({ hsmId }) => hsmId)
  return { instance, zone, proxy, third, before, token: await tokenFor(instance, 'us-east-1b') }
}

/** Declares a test on the shared hosts. Each test continues from the state that the previous one left. */
const step = (title: string, run: (t: ExecutionContext, shared: Hosts) => Promise<void>): void =>
  test.serial(title, async (t) => {
    hosts ??= await startHosts(t)
    if (hosts !== undefined) await run(t, hosts)
  })

step('join refuses another version, a wrong token and a folder in use', async (t, { instance, third, token }) => {
  const older = { dataDirectory: third.data, token, version: '0.0.1', logger: memoryLogger(), nats: {}, port: 0 }
  t.like(await startJoined(older), { left: { code: 'WrongVersion' } })
  await expectRefusal(t, third, 'TokenUnknown', 'join', `${token.slice(0, -22)}${'A'.repeat(22)}`)
  await expectRefusal(t, third, 'TokenMalformed', 'join', token.slice(0, -1))
  await expectRefusal(t, instance, 'PidFileHeld', 'join', token)
})

step('a zone moves to another host only once', async (t, { instance, zone, third, token }) => {
  await succeeds(t, zone, 'join', token, '--detach')
  await expectRefusal(t, third, 'TokenUsed', 'join', token)
  await expectRefusal(t, instance, 'AlreadyElsewhere', 'invite', 'us-east-1b')
  t.false(existsSync(join(instance.data, 'hsm/us-east-1b')))
})

step('join refuses an expired token', async (t, { instance, proxy }) => {
  const late = await tokenFor(instance, 'proxy', '--for', '1ms')
  await after(2)
  await expectRefusal(t, proxy, 'TokenExpired', 'join', late)
})

step('a proxy joins, and creates a key on the same HSMs', async (t, { instance, proxy, before }) => {
  await succeeds(t, proxy, 'join', await tokenFor(instance, 'proxy'), '--detach')
  await agreement(instance, 3)
  t.deepEqual(
    (await hsmsOf(instance)).map(({ hsmId }) => hsmId),
    before,
  )
  await makeKey(t, proxy, 'beside')
})

step('the host of a zone does not receive the signing key of the controller', async (t, { instance, zone }) => {
  const { signingKey } = JSON.parse(readFileSync(join(instance.data, 'keys/controller.json'), 'utf8')) as {
    signingKey: { privateKey: string }
  }
  const own = readFileSync(join(zone.data, 'services/hsm-node-us-east-1b/credentials.json'), 'utf8')
  t.false(own.includes(signingKey.privateKey))
})

step('a copy of the folder of a running service does not start', async (t, { zone, third }) => {
  // The running service replaces this file through temporary ones, which vanish during the copy.
  const filter = (path: string) => !path.includes('checkpoints.json.')
  await cp(join(zone.data, 'services'), join(third.data, 'services'), { recursive: true, filter })
  await expectRefusal(t, third, 'AlreadyRunning', 'join')
  await expectRefusal(t, third, 'FolderOfService', 'up', '--port', '0')
})

step('a running service cannot be forgotten', async (t, { instance }) => {
  await expectRefusal(t, instance, 'StillRunning', 'forget', 'us-east-1b')
})

step('services on other hosts restart with changed settings, and keep their keys', async (t, { instance, proxy }) => {
  await instance.stop()
  await expectRefusal(t, instance, 'ServicesElsewhere', 'up', '--port', '0')
  await up(owner, instance, ...overNats(instance.server), '--log-level', 'warn')
  await allConnected(instance)
  t.regex(readFileSync(join(proxy.data, 'services/client-proxy/credentials.json'), 'utf8'), /LOG_LEVEL": "warn/)
  await agreement(instance, 3)
  t.deepEqual((await labelsOf(proxy)).toSorted(), ['before', 'beside'])
})

step('the HSM of a lost host is replaced once its zone is forgotten', async (t, { instance, zone, before }) => {
  await succeeds(t, zone, 'down')
  t.regex((await instance.hsmlab('status')).text, /hsm-node-us-east-1b +down .* 127\.0\.0\.1/)
  await succeeds(t, instance, 'forget', 'us-east-1b')
  await until(
    () => hsmsOf(instance),
    (hsms) => hsms.some(({ hsmId }) => !before.includes(hsmId)),
  )
  await agreement(instance, 3)
  await expectRefusal(t, zone, 'ServiceUnknown', 'join')
})

step('save is refused while a service runs on another host', async (t, { instance }) => {
  await expectRefusal(t, instance, 'KeptElsewhere', 'save', instance.file('state'))
})

step('the history can be replayed after a proxy is forgotten', async (t, { instance, proxy }) => {
  await succeeds(t, proxy, 'down')
  await succeeds(t, instance, 'forget', 'proxy-2')
  t.regex((await instance.hsmlab('status')).text, /client-proxy-2 was forgotten/)
  t.regex((await instance.hsmlab('audit', 'findings')).text, /INCOMPLETE: key-uses-2 .* was given up/)
  await succeeds(t, instance, 'replay', '--verify')
})

step('the folders of the operator and of the joined hosts reset completely', async (t, { instance, zone, proxy }) => {
  for (const home of [zone, proxy, instance]) await resetsCompletely(t, home)
})

test('a single-process instance refuses to invite, and explains how to start for several hosts', async (t) => {
  const home = await makeHome(t)
  await expectRefusal(t, home, 'NatsNeeded', 'up', '--join-at', '127.0.0.1')
  await upOnWarmHost(t, home, '--empty')
  t.regex((await home.hsmlab('invite', 'proxy')).text, /start with: hsmlab up --nats URL --join-at ADDRESS/)
})
