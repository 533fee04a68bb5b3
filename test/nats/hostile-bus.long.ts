import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { opensslEngine } from '@hsmlab/adapter-node'
import type { KeyHandle } from '@hsmlab/domain'
import type { HsmStatus } from '@hsmlab/operator-api'
import { CHANNEL_ID_SIZE, type subjects } from '@hsmlab/protocol'
import { answersIn, eavesdrop, type Eavesdropper, type Heard } from '../support/bus/eavesdropper.ts'
import { type Invention, inventions, type KnownIdentifiers } from '../support/bus/inventions.ts'
import { OWN_INBOX, startLying } from '../support/bus/liar.ts'
import { askWithoutLogin } from '../support/bus/stranger-channel.ts'
import { flipped, oversized, truncated } from '../support/bus/tamper.ts'
import { agreement, hsmsOf, makeKey, moreSignatures, replaceHsm, succeeds } from '../support/cluster.ts'
import { type NatsInstance, startOverNats } from '../support/nats.ts'
import { until } from '../support/until.ts'
import { servicesOf } from '../support/processes.ts'
import { ADMIN, dataOf, PIN, USER1 } from '../support/instance.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { type Signer, wireSigners } from '../support/signers.ts'

const LIES_MIN = 16
const ALICE = { role: 'crypto-user', pin: 'alice:password3' } as const
/** The messages that hsmlab logs about the attack. */
const REFUSED = [
  'a frame was dropped: stale, forged or of no channel',
  'a control frame was dropped: stale, forged or of no channel',
  'a handshake of no controller was dropped',
  'a request from an unknown peer was dropped',
  'a reply from an unknown peer was dropped',
  'a log run or head was dropped: no HSM signed it',
  'dropped a feed message without log records',
]
const SECRETS = /password\d|wrongpass/

type VerifyOutput = Readonly<{ same: boolean; compared: boolean }>
type Keys = Readonly<{ matched_keys: ReadonlyArray<Readonly<{ 'key-reference': string }>> }>

/** Runs every kind of operation, to produce traffic for the eavesdropper. */
const work = async (t: ExecutionContext, instance: NatsInstance): Promise<void> => {
  const done = async (...[as, ...args]: Parameters<NatsInstance['cloudhsmCli']>): Promise<void> => {
    const { status, text } = await instance.cloudhsmCli(as, ...args)
    t.is(status, 0, text)
  }
  const alice = ['--username', 'alice', '--role', 'crypto-user', '--password']
  await done(ADMIN, 'user', 'create', ...alice, 'password2')
  await done(ADMIN, 'user', 'change-password', ...alice, 'password3')
  await done(ADMIN, 'user', 'create', '--username', 'bob', '--role', 'crypto-user', '--password', 'password4')
  await done(ADMIN, 'user', 'delete', '--username', 'bob', '--role', 'crypto-user')
  await makeKey(t, instance, 'kept')
  await makeKey(t, instance, 'deleted')
  await done(USER1, 'key', 'delete', '--filter', 'attr.label=deleted')
  const programs = systemPrograms(t, instance)
  await programs?.asUser('--keypairgen', '--key-type', 'EC:prime256v1', '--label', 'pair', '--id', '01', '--private')
  const wrong = await programs?.tool('--login', '--pin', 'user1:wrongpass', '--list-objects')
  t.not(wrong?.status, 0)
  // Hand-over, backup, decommissioning, provisioning, restore and membership go over the bus.
  const [, , third] = await hsmsOf(instance)
  await replaceHsm(t, instance, third)
  // A correct password resets the count of failed logins.
  await done(USER1, 'key', 'list')
}

/** The state that the attack must not change. */
const holdings = async (t: ExecutionContext, instance: NatsInstance) => {
  const { cloudhsmCli, ready } = instance
  await agreement(instance, 3)
  const keys = dataOf<Keys>(await cloudhsmCli(USER1, 'key', 'list', '--verbose', '--max-items', '100'))
  const users = dataOf<unknown>(await cloudhsmCli(undefined, 'user', 'list'))
  for (const as of [ADMIN, ALICE]) t.is((await cloudhsmCli(as, 'key', 'list')).status, 0, as.pin)
  const refused = await cloudhsmCli({ ...ALICE, pin: 'alice:password2' }, 'key', 'list')
  t.is(dataOf<string>(refused), 'RET_USER_LOGIN_FAILURE')
  t.is((await cloudhsmCli(ALICE, 'key', 'list')).status, 0)
  const hsms = (await hsmsOf(instance)).map(({ hsmId, availabilityZone, eniIp, state, keys: count, digest }) => {
    return { hsmId, availabilityZone, eniIp, state, count, digest }
  })
  return { keys, users, hsms, processes: await servicesOf(ready.pid) }
}

/** The last captured message that matches the subject and content. */
const last = (heard: ReadonlyArray<Heard>, at: RegExp, content = /^/): Heard => {
  const found = heard.findLast(({ subject, data }) => at.test(subject) && content.test(data.toString('latin1')))
  if (found === undefined) throw new Error(`nothing was heard at ${at}`)
  return found
}

const maskingKeyIdIn = (heard: ReadonlyArray<Heard>): string => {
  const published = last(heard, /^hsmlab-feed\.log\..*/, /"maskingKeyId":"[0-9a-f]{16}"/)
  return /"maskingKeyId":"([0-9a-f]{16})"/.exec(published.data.toString('latin1'))?.[1] ?? ''
}

/** The information about one HSM and its peers that an eavesdropper can get from the bus. */
const knownOf = (
  heard: ReadonlyArray<Heard>,
  { ready }: NatsInstance,
  hsms: ReadonlyArray<HsmStatus>,
  hsm: HsmStatus,
  handle: KeyHandle,
): KnownIdentifiers => {
  const { hsmId, availabilityZone: zone, eniIp, position = 0 } = hsm
  const channelIn = ({ data }: Heard): Buffer => data.subarray(0, CHANNEL_ID_SIZE)
  const proxy = last(heard, new RegExp(`^hsmlab\\.proxy\\.${zone}\\.[0-9a-f]{32}\\.frames$`))
  const controller = last(heard, new RegExp(`^hsmlab\\.controller\\.${zone}\\.[0-9a-f]{32}\\.frames$`))
  const answers = answersIn(heard)
  const answer = (pattern: RegExp): Buffer =>
    [...answers].find(([subject]) => pattern.test(subject))?.[1].at(-1) ?? Buffer.from('{}')
  return {
    clusterId: ready.clusters[0]?.clusterId as KnownIdentifiers['clusterId'],
    hsmId,
    peer: hsms.find((other) => other.hsmId !== hsmId)?.hsmId ?? hsmId,
    zone,
    eniIp,
    proxyId: proxy.subject.split('.')[3] ?? '',
    controllerId: controller.subject.split('.')[3] ?? '',
    hsmChannel: channelIn(last(heard, new RegExp(`^hsmlab\\.hsm\\.${zone}\\.${hsmId}\\.frames$`))),
    proxyChannel: channelIn(proxy),
    hsmNodeChannel: channelIn(last(heard, new RegExp(`^hsmlab\\.rack\\.${zone}\\.frames$`))),
    controllerChannel: channelIn(controller),
    position,
    handle,
    maskingKeyId: maskingKeyIdIn(heard),
    hello: answer(/\.hello$/),
    memberships: answer(/^hsmlab\.controller\.memberships$/),
  }
}

/** Replays the captured messages, both verbatim and altered. */
const replay = async ({ nats }: Eavesdropper, heard: ReadonlyArray<Heard>): Promise<void> => {
  const enlarged = new Set<string>()
  const say = ({ subject, headers }: Heard, data: Uint8Array): void =>
    nats.publish(subject, data, { reply: OWN_INBOX, ...(headers === undefined ? {} : { headers }) })
  for (const [i, message] of heard.entries()) {
    const { subject, data } = message
    say(message, data)
    say(message, flipped(data))
    say(message, truncated(data))
    // Inbox messages and heartbeats are numerous, and one of each kind is enough.
    const kind = subject.replace(/^(_INBOX|\$JS\.ACK)\..*/, '$1')
    if (!enlarged.has(kind)) say(message, oversized(data))
    enlarged.add(kind)
    if (i % 100 === 0) await nats.flush()
  }
  await nats.flush()
}

const NAMESPACES: Readonly<Partial<Record<keyof typeof subjects, string>>> = { log: 'hsmlab-feed' }

type Inventions = ReadonlyArray<Readonly<{ at: string }> & Invention>

const inventedBy = (engine: ReturnType<typeof opensslEngine>, known: ReadonlyArray<KnownIdentifiers>): Inventions =>
  known.flatMap((each) =>
    Object.entries(inventions(engine, each)).map(([name, invention]) => ({
      ...invention,
      at: `${NAMESPACES[name as keyof typeof subjects] ?? 'hsmlab'}.${invention.at}`,
    })),
  )

const invent = async ({ nats }: Eavesdropper, invented: Inventions): Promise<void> => {
  for (const { at, says = [], headers } of invented) {
    for (const output of says) {
      nats.publish(at, output, { reply: OWN_INBOX })
      if (headers !== undefined) nats.publish(at, output, { reply: OWN_INBOX, headers })
    }
  }
  await nats.flush()
}

/** The periodic requests between the services, and the requests when an HSM rejoins. */
const ASKED_ALWAYS = /^hsmlab\.(hsm\.[^.]+\.[^.]+\.(peer|log)|controller\.memberships)$/
const ASKED_ON_RETURN = [/\.hello$/, /\.handshake$/]

/**
 * Impersonates other services with old, altered and forged responses, until each requester has received many. An HSM must rejoin during
 * that time.
 */
const lie = async (
  instance: NatsInstance,
  { nats }: Eavesdropper,
  heard: ReadonlyArray<Heard>,
  invented: Inventions,
): Promise<void> => {
  const answers = answersIn(heard)
  const liar = startLying(nats, (subject, question) => {
    const old = answers.get(subject) ?? []
    return {
      invented: invented.find(({ at }) => at === subject)?.lies?.(question) ?? [],
      old: [...old.slice(0, 3), ...old.slice(-1).map(flipped)],
    }
  })
  const [hsm] = await hsmsOf(instance)
  for (const what of ['kill-hsm', 'heal']) await instance.hsmlab('chaos', what, hsm?.hsmId ?? '')
  await until(
    async () => [...liar.told()],
    (told) =>
      told.filter(([subject, count]) => ASKED_ALWAYS.test(subject) && count >= LIES_MIN).length >= 5 &&
      ASKED_ON_RETURN.every((kind) => told.some(([subject]) => kind.test(subject))),
  )
  liar.stop()
  await nats.flush()
}

const logsOf = async ({ data }: NatsInstance): Promise<string> => {
  const names = await readdir(join(data, 'log'))
  const files = [join(data, 'hsmlab.log'), ...names.map((name) => join(data, 'log', name))]
  return (await Promise.all(files.map((file) => readFile(file, 'utf8')))).join('')
}

/** Asserts that the signers failed, if at all, only with PKCS#11 errors. */
const wereOnlyKeptWaiting = (t: ExecutionContext, signers: ReadonlyArray<Signer>): void => {
  for (const signer of signers) {
    const failures = new Set(signer.failures())
    t.log(`${signer.name}: ${signer.count()} signatures, failures: ${[...failures].join(', ') || 'none'}`)
    t.true([...failures].every((failure) => failure.startsWith('CKR_')))
  }
}

test.serial('an attacker on the bus who replays, alters and forges messages can only deny service', async (t) => {
  const instance = await startOverNats(t)
  if (instance === undefined) return
  const stranger = await eavesdrop(t, instance.server)
  const signers = await wireSigners(t, instance, 1)
  t.teardown(async () => void (await Promise.all(signers.map((signer) => signer.stop()))))
  await work(t, instance)
  const before = await holdings(t, instance)
  t.is(before.hsms.length, 3)
  t.regex(JSON.stringify(before.keys), /"kept"/)
  t.notRegex(JSON.stringify(before.keys), /"deleted"/)
  stranger.cover()
  const heard = stranger.heard()
  const kinds = new Set(
    heard.map(({ subject }) => subject.replace(/hsm-\w+|cluster-\w+|us-east-1\w|[0-9A-Za-z]{16,}/g, '*')),
  )
  t.log(`${heard.length} messages heard, of ${kinds.size} kinds`)
  t.log(
    [...kinds]
      .filter((kind) => !kind.startsWith('$JS'))
      .toSorted()
      .join(' '),
  )

  const engine = opensslEngine()
  t.teardown(() => engine.close())
  const hsms = await hsmsOf(instance)
  const handle = Number(before.keys.matched_keys[0]?.['key-reference']) as KeyHandle
  const invented = inventedBy(
    engine,
    hsms.map((hsm) => knownOf(heard, instance, hsms, hsm, handle)),
  )
  await replay(stranger, heard)
  await invent(stranger, invented)
  await lie(instance, stranger, heard, invented)
  for (const hsm of hsms) {
    const clusterId = instance.ready.clusters[0]?.clusterId as KnownIdentifiers['clusterId']
    const { refused, done } = await askWithoutLogin(stranger.nats, engine, clusterId, hsm, handle)
    t.true(refused > 100)
    t.deepEqual(done, [], 'nothing that needs a login')
  }
  // A publisher may delete the feed. Followers then ask for the missing records.
  const removed = await stranger.nats.request('$JS.API.STREAM.DELETE.hsmlab-feed')
  t.like(removed.json(), { success: true })

  await moreSignatures(signers, 3)
  await Promise.all(signers.map((signer) => signer.stop()))
  wereOnlyKeptWaiting(t, signers)
  const after = await holdings(t, instance)
  t.deepEqual(after, before)
  const program = systemPrograms(t, instance)
  t.regex((await program?.asUser('--list-objects', '--type', 'privkey'))?.text ?? '', /label: +pair/)
  t.not((await program?.tool('--login', '--pin', `${PIN}x`, '--list-objects'))?.status, 0)
  await makeKey(t, instance, 'afterwards')
  await agreement(instance, 3)
  const { same, compared } = await instance.asked<VerifyOutput>('replay', '--verify')
  t.true(same && compared)
  await until(
    () => instance.hsmlab('audit', 'verify'),
    ({ status, text }) => status === 0 && text.match(/^hsm-.*complete and unaltered$/gm)?.length === 4,
  )
  const output = await logsOf(instance)
  for (const what of REFUSED) t.true(output.includes(what), what)
  t.false(/another history|failed unexpectedly/.test(output), 'nobody is accused, and nothing breaks')
  t.false(SECRETS.test(output))
  await succeeds(t, instance, 'down')
})
