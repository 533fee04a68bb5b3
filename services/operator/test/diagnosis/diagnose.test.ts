import test from 'ava'
import type { AvailabilityZone } from '@hsmlab/domain'
import type { ActiveFault, ExpectedHsm, Observation } from '@hsmlab/operator-api'
import type { HsmDescription } from '@hsmlab/protocol'
import { diagnose } from '../../src/diagnosis/diagnose.ts'
import {
  type LastKnown,
  type LinkState,
  type RawDiagnosis,
  remember,
  type ServiceEvidence,
} from '../../src/diagnosis/evidence.ts'
import { fixText, MAKE_ROOM_ADVICE } from '../../src/diagnosis/fix.ts'
import { withHealHints } from '../../src/diagnosis/heal-hints.ts'

const ZONES = ['a', 'b', 'c']
const NODES = ZONES.map((zone) => `hsm-node-${zone}`)
const NAMES = [...NODES, 'controller', 'audit-sink', 'region', 'client-proxy']
const HSMS = ZONES.map((zone) => ({ hsmId: `hsm-${zone}`, availabilityZone: zone, clusterId: 'one' }) as ExpectedHsm)

type World = Readonly<{
  /** Matches `FROM TO` for each probe or ping that is not answered. */
  fails?: RegExp
  blocked?: RegExp
  /** The services that do not answer the operator. */
  links?: Readonly<Record<string, LinkState>>
  facts?: Readonly<Record<string, Partial<Observation>>>
  seconds?: number
}>

const described = (hsm: ExpectedHsm | undefined, more = {}) =>
  ({ ...hsm, condition: 'serving', activated: true, position: 10, ...more }) as unknown as HsmDescription

const evidenceOf = (name: string, { fails, blocked, links = {}, facts = {} }: World): ServiceEvidence => {
  const zone = ZONES[NODES.indexOf(name)] as AvailabilityZone | undefined
  const others = HSMS.filter((hsm) => hsm.availabilityZone !== zone).map(({ hsmId }) => hsmId)
  const targets = name === 'controller' ? NODES : [...(zone ? [] : ['controller']), ...others]
  const answers = (target: string) => fails?.test(`${name} ${target}`) !== true
  const observation: Observation = {
    isPaused: false,
    probes: targets.map((target) => ({
      target,
      result: blocked?.test(`${name} ${target}`) ? 'blocked' : answers(target) ? 'answered' : 'unanswered',
    })),
    nats: ZONES.map((each) => ({ server: `nats-${each}`, zone: each, isConnected: answers(`nats-${each}`) })),
    ...(zone && { hsms: [described(HSMS[NODES.indexOf(name)])] }),
    ...(name === 'controller' && { expectedHsms: HSMS }),
    ...(name === 'audit-sink' && { auditPositions: { 'hsm-a': 10, 'hsm-b': 7, 'hsm-c': 10 } }),
    ...facts[name],
  }
  const link = links[name]
  return {
    name,
    kind: zone ? 'hsm-node' : name,
    zone,
    link: link ?? 'open',
    observation: link ? undefined : observation,
  }
}

/** The diagnosis after one round for each world. */
const after = (...worlds: ReadonlyArray<World>): RawDiagnosis => {
  let known: LastKnown = { hsms: [] }
  let previous: RawDiagnosis | undefined
  for (const [at, world] of worlds.entries()) {
    const services = NAMES.map((name) => evidenceOf(name, world))
    known = remember(known, services)
    previous = diagnose({ ...known, services, previous, nowMicros: (world.seconds ?? at) * 1e6 })
  }
  return previous as RawDiagnosis
}

const summaries = ({ causes }: RawDiagnosis) => causes.map(({ summary }) => summary)
const verdicts = ({ capabilities }: RawDiagnosis) => capabilities.map(({ verdict }) => verdict).join(' ')
const ZONE_A_IS_GONE = / hsm-(node-)?a$/

const CAUSES: ReadonlyArray<readonly [string, World, ...string[]]> = [
  ['a healthy instance has no cause', {}],
  ['a dead NATS is the only cause of all failed probes', { fails: /./ }, 'NATS does not answer'],
  [
    'a service that only the operator misses is not down',
    { links: { 'hsm-node-a': 'closed' } },
    'hsm-node-a does not answer the operator',
  ],
  [
    'a zone without power is no fault of the controller',
    { fails: ZONE_A_IS_GONE, facts: { 'hsm-node-a': { isOff: true, hsms: [] } } },
    'hsm-node-a is down',
  ],
  [
    'a stopped HSM is blamed, and not its node',
    { fails: / hsm-a$/, facts: { 'hsm-node-a': { hsms: [] } } },
    'hsm-a in a is down',
  ],
  ['an HSM that answers no service is blamed, and not its callers', { fails: / hsm-a$/ }, 'hsm-a in a does not answer'],
  ['a single broken path names both ends', { fails: /^client-proxy hsm-b/ }, 'client-proxy gets no answer from hsm-b'],
  [
    'a node that reaches only its own NATS server is partly cut off',
    { fails: /^hsm-node-a nats-[bc]/ },
    'hsm-node-a is partly cut off from NATS',
  ],
  [
    'a partition blames its smaller side',
    { fails: /^hsm-node-[ab] hsm-c|^(?!hsm-node-[ab]).* hsm-(node-)?[ab]$/ },
    'hsm-node-a and hsm-node-b are cut off',
  ],
  ['security groups are no fault of the HSMs', { blocked: /^client-proxy hsm/ }, 'client-proxy may reach no HSM'],
  [
    'a service reports its own full disk',
    { facts: { 'audit-sink': { failingLogs: ['audit'] } } },
    'audit-sink cannot write a log',
  ],
  [
    'a container reports the loss of a network that only programs use',
    { facts: { region: { lostNetworks: ['172.18.0.0/16'] } } },
    'region has lost a network',
  ],
  [
    'a NATS server that only its own zone reaches is blamed, and not that zone',
    { fails: /^(?!hsm-node-a).* (nats-a|hsm-a|hsm-node-a)$/ },
    'NATS server nats-a is cut off',
  ],
]
for (const [title, world, ...expected] of CAUSES) test(title, (t) => t.deepEqual(summaries(after({}, world)), expected))

test('the fix for a full disk is to make room, or to heal the fault that simulates it', (t) => {
  const stopped = described(HSMS[0], { condition: 'stopped', isDiskFull: true })
  const facts = { 'hsm-node-a': { hsms: [stopped] }, region: { failingLogs: ['kms'], isDiskFull: true } }
  const seen = after({}, { facts: { ...facts, 'audit-sink': { failingLogs: ['audit'] } } })
  const fixesWith = (...places: string[]) => {
    const faults = places.map((place) => ({ id: place, fault: { fault: 'disk-full', place } }) as ActiveFault)
    return withHealHints(seen, faults).causes.map(({ fix = [] }) => fixText(fix, {}))
  }
  t.deepEqual(fixesWith(), [MAKE_ROOM_ADVICE, '', MAKE_ROOM_ADVICE])
  t.deepEqual(fixesWith('a'), ['End the injected fault: hsmlab chaos heal a', '', MAKE_ROOM_ADVICE])
})

test('an operator that reaches no service calls everything unknown', (t) => {
  const seen = after({}, { links: Object.fromEntries(NAMES.map((name) => [name, 'open'])) })
  t.deepEqual(summaries(seen), ['the operator reaches no service'])
  t.true([...seen.services, ...seen.natsServers, ...seen.hsms].every(({ state }) => state === 'unknown'))
  t.is(verdicts(seen), 'unknown unknown unknown unknown unknown unknown')
})

test('the HSM of a silent node is unknown, and that of an ended node is down', (t) => {
  const stateWith = (link: LinkState) =>
    after({}, { fails: ZONE_A_IS_GONE, links: { 'hsm-node-a': link } }).hsms[0]?.state
  t.deepEqual([stateWith('open'), stateWith('never-opened'), stateWith('closed')], ['unknown', 'unknown', 'down'])
})

test('an operator that has never reached the controller learns the HSMs from their nodes', (t) => {
  t.regex(verdicts(after({ fails: / controller$/, links: { controller: 'never-opened' } })), /^yes yes yes yes yes/)
})

test('a joining HSM does not count as an HSM that programs can use', (t) => {
  const joining = (at: number) => ({ hsms: [described(HSMS[at], { condition: 'joining' })] })
  t.is(verdicts(after({ facts: { 'hsm-node-a': joining(0), 'hsm-node-b': joining(1) } })), 'partly no yes no yes yes')
})

test('the limit of a capability names the clients that need no second HSM', (t) => {
  const uncheckedClients = [{ tool: 'jce' }, { tool: 'cli', clusterId: 'other' }]
  const links = { 'hsm-node-a': 'closed', 'hsm-node-b': 'closed' } as const
  const { capabilities } = after({ fails: / hsm-[ab]$/, links, facts: { 'client-proxy': { uncheckedClients } } })
  t.regex(capabilities[0]?.limit ?? '', /check fails .* It is off only for jce\.$/)
})

test('the limit of a capability names the affected cluster', (t) => {
  const expectedHsms = HSMS.map((hsm, at) => (at === 0 ? ({ ...hsm, clusterId: 'two' } as ExpectedHsm) : hsm))
  t.like(after({ fails: / hsm-a$/, facts: { controller: { expectedHsms } } }).capabilities[0], {
    verdict: 'partly',
    limit: 'two: Calls fail.',
  })
})

test('a capability fails if it fails in every cluster, also for different reasons', (t) => {
  const expectedHsms = HSMS.map((hsm, at) => (at === 0 ? ({ ...hsm, clusterId: 'two' } as ExpectedHsm) : hsm))
  t.regex(verdicts(after({ fails: / hsm-[ab]$/, facts: { controller: { expectedHsms } } })), /^partly no /)
})

test('a cluster that the rules of the VPC block limits no capability', (t) => {
  const expectedHsms = HSMS.map((hsm, at) => (at === 0 ? ({ ...hsm, clusterId: 'two' } as ExpectedHsm) : hsm))
  t.regex(verdicts(after({ blocked: / hsm-a$/, facts: { controller: { expectedHsms } } })), /^yes yes /)
})

test('only the calls of the control plane fail without the controller', (t) => {
  t.is(verdicts(after({}, { fails: / controller$/, links: { controller: 'closed' } })), 'yes yes yes yes yes no')
})

test('the clone of a restore limits no capability, unless it is the only cluster', (t) => {
  const verdictIf = (isClone: (at: number) => boolean) => {
    const expectedHsms = HSMS.map((hsm, at) =>
      isClone(at) ? ({ ...hsm, clusterId: 'two', isOfClone: true } as ExpectedHsm) : hsm,
    )
    return after({ fails: / hsm-a$/, facts: { controller: { expectedHsms } } }).capabilities[0]?.verdict
  }
  t.deepEqual([verdictIf((at) => at === 0), verdictIf(() => true)], ['yes', 'yes'])
})

test('an HSM is not blamed while its node moves to another NATS server, but afterwards it is', (t) => {
  const world = { fails: / (nats|hsm)-a$/ }
  t.deepEqual(summaries(after({}, world)), ['NATS server nats-a does not answer'])
  t.is(summaries(after({}, world, { ...world, seconds: 10 }))[1], 'hsm-a in a does not answer')
})

test('a service is not blamed while it reconnects to a restarted NATS, but afterwards it is', (t) => {
  const [dead, slow] = [{ fails: /./ }, { fails: /^region/ }]
  t.deepEqual(summaries(after(dead, slow, slow)), ['services are reconnecting to NATS'])
  t.deepEqual(summaries(after(dead, slow, { ...slow, seconds: 20 })), ['region is cut off from NATS'])
  t.deepEqual(summaries(after(dead, {}, slow)), ['region is cut off from NATS'])
})

test('probes that were sent just before their target came back blame no caller', (t) => {
  t.deepEqual(summaries(after({ fails: /controller/ }, { fails: /^region controller/ })), [])
})

test('a state keeps the time of its first observation', (t) => {
  const down = { links: { region: 'closed' } } as const
  t.deepEqual(
    after({}, {}, down, down).services.map(({ sinceMicros }) => sinceMicros / 1e6),
    [0, 0, 0, 0, 0, 2, 0],
  )
})

test("the audit sink's lag is exact, estimated from its last answer, or unknown", (t) => {
  const away = {
    links: { 'audit-sink': 'closed' },
    facts: { 'hsm-node-a': { hsms: [described(HSMS[0], { position: 15 })] } },
  } as const
  t.deepEqual(after({}).auditLag, { records: 3, isEstimate: false })
  t.deepEqual(after({}, away).auditLag, { records: 8, isEstimate: true })
  t.is(after(away).auditLag, undefined)
})

const blamed = (world: World) => after({}, world).causes.map(({ components }) => components.join(' '))
const serverStates = ({ natsServers }: RawDiagnosis) => natsServers.map(({ state }) => state).join(' ')

const SUSPECTS: ReadonlyArray<readonly [string, World, ...string[]]> = [
  ['a service that misses one server shares the blame with it', { fails: /^region nats-b/ }, 'region nats-b'],
  ['a service that misses two servers is blamed alone', { fails: /^region nats-[bc]/ }, 'region'],
  [
    'a service that has lost a network is blamed alone for a missed server',
    { fails: /^region nats-b/, facts: { region: { lostNetworks: ['172.18.0.0/16'] } } },
    'region',
  ],
  ['a failed path names the server of its zone', { fails: /^region hsm-b/ }, 'region hsm-b nats-b'],
  [
    'the end and the server that several failed paths share are blamed',
    { fails: /^(region|audit-sink) controller/ },
    'controller nats-a',
  ],
  ['a service whose failed paths pass different servers is blamed alone', { fails: /^region hsm-[ab]/ }, 'region'],
  ['a silent HSM is blamed alone if its node answers through the same server', { fails: / hsm-b$/ }, 'hsm-b'],
  [
    'a silent HSM shares the blame if its node is silent too',
    { fails: / hsm-(node-)?b$/ },
    'hsm-b nats-b',
    'controller hsm-node-b nats-b',
  ],
]
for (const [title, world, ...expected] of SUSPECTS) test(title, (t) => t.deepEqual(blamed(world), expected))

test('a suspected server is impaired, and its cause stays the same from round to round', (t) => {
  const lossy = { fails: / hsm-(node-)?b$/ }
  t.is(serverStates(after({}, lossy)), 'ok impaired ok')
  t.regex(after({}, lossy).causes[0]?.text ?? '', /packet loss at the NATS server nats-b\.$/)
  t.deepEqual(after({}, lossy, lossy, lossy).causes, after({}, lossy).causes)
})

const noJetStream = (server: string): World => {
  const reported = { feedProblems: [{ kind: 'no-jetstream', servers: [server] }] } as const
  return { facts: { controller: reported, 'audit-sink': reported } }
}

test('a server without JetStream is impaired, has one cause, and affects no call', (t) => {
  const seen = after({}, noJetStream('nats-b'))
  t.like(seen.causes, [{ components: ['nats-b'], summary: 'NATS server nats-b runs without JetStream' }])
  t.is(seen.causes.length, 1)
  t.like(seen.causes[0]?.fix, [{ action: { _tag: 'restart', containers: ['nats-b'] } }])
  t.is(serverStates(seen), 'ok impaired ok')
  t.true(seen.services.every(({ state }) => state === 'ok'))
  t.is(verdicts(seen), 'yes yes yes yes yes yes')
})

test('a server without JetStream hides no other cause', (t) => {
  const world = noJetStream('nats-b')
  t.is(summaries(after({}, world, { ...world, fails: / hsm-a$/ }))[1], 'hsm-a in a does not answer')
})

test('an old report about JetStream is no cause once the server has stopped', (t) => {
  t.deepEqual(summaries(after({}, { ...noJetStream('nats-b'), fails: / nats-b/ })), [
    'NATS server nats-b does not answer',
  ])
})

test('calls are not said to fail while a new cut may only be a slow network', (t) => {
  const cut = { fails: /^client-proxy (hsm|controller)/ }
  t.is(verdicts(after({}, cut)), 'unknown unknown yes yes yes yes')
  t.is(verdicts(after({}, cut, cut, cut)), 'no no yes yes yes yes')
})
