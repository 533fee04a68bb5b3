import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes, utf8Text } from '@hsmlab/base'
import { type CkrName, rejection } from '@hsmlab/pkcs11'
import { STRICT } from '@hsmlab/ports'
import { callLog, errorLine } from '../src/call-log.ts'
import { cliOrPrograms } from '../src/cli-or-programs.ts'
import { type ClientProxy, startClientProxy } from '../src/client-proxy.ts'
import type { RemoteProgram } from '../src/settings-files.ts'
import { pkcs11Server } from '../src/pkcs11-server.ts'
import {
  at,
  caOf,
  credentialsOf,
  fingerprintOf,
  idOf,
  libraryFile,
  sentText,
  right,
  scriptedRegion,
  settingsText,
} from './scripted-region.ts'

type Program = Partial<Parameters<ClientProxy['cryptoki']>[0]>

const withProxy = (options: Partial<Parameters<typeof startClientProxy>[1]> = {}) => {
  const region = scriptedRegion()
  const { env, settled } = region
  const proxy = startClientProxy(env, { ...region.options, ...options })
  const library = (program: Program = {}) =>
    settled(proxy.cryptoki({ log: () => undefined, remote: undefined, own: undefined, isResumed: false, ...program }))
  /** Connects a `cloudhsm-cli`, and returns a function that sends one request. */
  const cli = (remote?: RemoteProgram) => {
    let respond: (response: unknown) => void
    const peer = proxy.serveCli({ send: async (line) => respond(JSON.parse(line)), close: () => undefined }, remote)
    return (method: string, params = {}) =>
      settled(
        new Promise((resolve) => {
          respond = resolve
          peer.receive(utf8Bytes(`${JSON.stringify({ id: 1, method, params })}\n`))
        }),
      )
  }
  return { ...region, proxy, library, cli }
}

test('the fault mass-start fails new programs, but not those that resume', async (t) => {
  const { addCluster, library, cli } = withProxy({ failsStart: () => true })
  addCluster('a', ['10.0.1.10'])
  t.like(await (await library()).C_Initialize(), { left: { _tag: 'CKR_GENERAL_ERROR' } })
  t.like(await cli()('listUsers'), { error: { code: 'ClientRefused' } })
  const resumed = await library({ isResumed: true })
  right(await resumed.C_Initialize())
  t.like(await resumed.C_GetSlotInfo(1), { right: { slotDescription: `CloudHSM ${idOf('a')}` } })
})

test('strict mode applies to the own settings of libraries and of the CLI', async (t) => {
  const { addCluster, library, cli, files } = withProxy({ strictness: STRICT })
  for (const file of ['/app/etc/own.cfg', 'cloudhsm-cli.cfg']) files.set(`${file}/../../etc/customerCA.crt`, caOf('a'))
  addCluster('a', ['10.0.1.10'])
  const own = libraryFile('pkcs11', at('10.0.1.11'))
  t.true(E.isLeft(await (await library({ own })).C_Initialize()))
  t.true(E.isRight(await (await library({ own, isResumed: true })).C_Initialize()))
  const call = cli()
  await call('configure', { settings: sentText(at('10.0.1.11')) })
  t.like(await call('listUsers'), { error: { code: 'ClientRefused' } })
  t.like(await cli()('listUsers'), { result: { users: [{ username: 'admin' }] } })
})

test('strict mode refuses settings that fail on AWS, and a profile counts them', async (t) => {
  const [a, b] = [{ cluster_id: idOf('a') }, { cluster_id: idOf('b') }]
  const inCode = { hsm_ca_fingerprints: [fingerprintOf('a')], client_cert_path: 'c', client_key_path: 'k' }
  for (const [entries, ca, ...leniencies] of [
    [[a], caOf('a')],
    [[a], caOf('x') + caOf('a')],
    [[{}], ''],
    [[at('%%HSM_IP_ADDRESS%%')], caOf('x')],
    [[a], '', 'cluster-ca'],
    [[at('10.0.1.10')], caOf('b'), 'cluster-ca'],
    [[at('hsmlab')], caOf('x'), 'cluster-ca'],
    [[{ ...a, client_key_path: 'k' }], caOf('a'), 'half-client-certificate'],
    [[inCode], '', 'certificate-in-code'],
    [[a, b], caOf('a')],
    [[at('10.0.1.10'), b], caOf('a'), 'cluster-without-id'],
    [[{ ...a, cluster_id_inferred: true }, b], caOf('a'), 'cluster-without-id'],
  ] as const) {
    const settings = JSON.stringify({ hsm_ca_certificates: [ca], clusters: entries.map((cluster) => ({ cluster })) })
    for (const isStrict of [true, false]) {
      const counted: string[] = []
      const { addCluster, cli } = withProxy({
        strictness: { ...STRICT, refuses: (name) => counted.push(name) > 0 && isStrict },
      })
      addCluster('a', ['10.0.1.10'])
      addCluster('b', ['10.0.2.10'])
      const call = cli()
      await call('configure', { settings })
      const response = JSON.stringify(await call('listUsers', { clusterId: idOf('a') }))
      t.regex(response, isStrict && leniencies.length > 0 ? /ClientRefused/ : /"users"/, settings)
      t.deepEqual(counted, leniencies, settings)
    }
  }
})

test("a program on the network cannot use this machine's certificate, or act as hsmlab itself", async (t) => {
  const { addCluster, library, cli, files } = withProxy()
  const hsm = addCluster('a', ['10.0.1.10'])
  hsm.mtls = { level: 'cluster', anchors: [{ reference: 1, certificate: 'first' }] }
  const settings = sentText({ client_cert_path: 'client.crt', client_key_path: 'client.key' })
  files.set('cli', settings).set('pkcs11', settings).set('client.crt', 'first')
  t.true(E.isLeft(await (await library({ remote: { credentials: undefined } })).C_Initialize()))
  t.like(await cli({ credentials: undefined })('listUsers'), { error: { code: 'ClientRefused' } })
  for (const call of [cli(), cli({ credentials: credentialsOf('first') })]) {
    await call('relax')
    await call('listUsers')
  }
  t.deepEqual(
    hsm.asked.filter(({ name }) => name === 'openSession').map(({ body }) => utf8Text(body)?.includes('isOwn')),
    [true, false],
  )
})

test('a program without a slot finds the reason in its log and among the refusals', async (t) => {
  const cases: ReadonlyArray<readonly [RegExp, (region: ReturnType<typeof withProxy>) => unknown, Program?]> = [
    [/No cluster is initialized yet/, () => undefined],
    [/The controller does not answer/, ({ stopController }) => stopController()],
    [/cannot be used.*of the data folder\.$/, ({ files }) => files.set('pkcs11', '{')],
    [/cannot be used(?!.*data folder)/, () => undefined, { own: utf8Bytes('{') }],
  ]
  for (const [reason, prepare, program] of cases) {
    const region = withProxy()
    const lines: string[] = []
    prepare(region)
    await region.library({ ...program, log: (_, line) => void lines.push(line) })
    t.regex(lines.at(-1) ?? '', reason)
    t.like(region.proxy.callTracker.latest.all(), [{ code: 'no slot' }])
    t.deepEqual(await region.settled(region.proxy.warmUp()), [])
  }
})

test('the CLI reports missing clusters and damaged settings, and skips a cluster that it cannot identify', async (t) => {
  const { addCluster, cli, files } = withProxy()
  t.like(await cli()('listUsers'), { error: { code: 'NoCluster' } })
  addCluster('a', ['10.0.1.10'])
  files.set('customerCA.crt', caOf('a')).set('cli', '{')
  t.like(await cli()('clusters'), { error: { code: 'ConfigurationMalformed' } })
  files.set('cli', settingsText(at('192.0.2.1')))
  t.regex(JSON.stringify(await cli()('listUsers')), /No HSM of the configured addresses can be used/)
  files.set('cli', settingsText(at('192.0.2.1'), at('hsmlab', '10.0.1.10')))
  t.deepEqual(await cli()('clusters'), { id: 1, result: { clusterIds: [idOf('a')] } })
})

test('the listener gets the certificate of the cluster in the server name, and keeps it during an outage', async (t) => {
  const { addCluster, proxy, settled } = withProxy()
  const certify = async (name?: string) => E.toUnion(await settled(proxy.certifyListener(name)))
  t.regex(JSON.stringify(await certify()), /No cluster is initialized/)
  addCluster('a', ['10.0.1.10'])
  const second = addCluster('b', ['10.0.2.10'])
  for (const [name, letter] of [
    [undefined, 'a'],
    ['hsmlab', 'a'],
    [idOf('b'), 'b'],
    ['hsm-10-0-2-10', 'b'],
    ['hsm-fd00-0-0-2--a', 'b'],
    ['hsm-10-0-8-10', 'a'],
    [`ca-${fingerprintOf('x')}.ca-${fingerprintOf('b')}`, 'b'],
    [`ca-${fingerprintOf('x')}`, 'a'],
  ] as const)
    t.like(await certify(name), { certificates: `listener of ${idOf(letter)}` }, name)
  t.regex(JSON.stringify(await certify(idOf('x'))), /There is no cluster/)
  second.cut = true
  t.like(await certify(idOf('b')), { certificates: `listener of ${idOf('b')}` })
})

test('a silent HSM counts as disconnected, but not one that refuses the client', async (t) => {
  const { addCluster, proxy, settled, files, clock } = withProxy()
  const silent = addCluster('a', ['10.0.1.10', '10.0.2.10'])
  silent.cut = true
  addCluster('b', ['10.0.3.10']).mtls = { level: 'cluster', anchors: [] }
  files.set('pkcs11', settingsText({ cluster_id: idOf('a') }, { cluster_id: idOf('b') }))
  await settled(proxy.warmUp())
  await clock.advance(100)
  t.deepEqual(proxy.disconnectedHsms(), [silent.member.hsmId])
})

test('the requests of all clients are summed by HSM and operation', async (t) => {
  const { addCluster, proxy, cli } = withProxy()
  addCluster('a', ['10.0.1.10', '10.0.2.10'])
  for (const call of [cli(), cli({ credentials: credentialsOf('first') })]) await call('listUsers')
  t.deepEqual(
    proxy
      .operations()
      .filter(({ operation }) => operation === 'listUsers')
      .map(({ latencies }) => latencies),
    [[2], [2]],
  )
})

const recordingConnection = () => {
  const steps: string[] = []
  const step = (name: string) => (): void => void steps.push(name)
  return { steps, send: step('send'), close: step('close'), pause: step('pause'), resume: step('resume') }
}

test("a program's first bytes wait for its log, and are dropped if it has disconnected", async (t) => {
  const { proxy, env, clock } = withProxy()
  const [staying, leaving] = [recordingConnection(), recordingConnection()]
  for (const connection of [staying, leaving]) {
    const receiver = pkcs11Server(proxy, env.logger)(connection)
    receiver.receive(Uint8Array.of(0))
    if (connection === leaving) receiver.closed()
  }
  await clock.advance(0)
  t.deepEqual([staying.steps, leaving.steps], [['pause', 'send', 'resume'], ['pause']])
})

test('the first byte alone decides whether a connection belongs to the CLI or to a library', (t) => {
  for (const [chunks, expected] of [
    [['', '{', 'x'], 'cli {, cli x, cli end'],
    [['x', '{'], 'library x, library {, library end'],
  ] as const) {
    const steps: string[] = []
    const server = (name: string) => () => {
      const end = (): void => void steps.push(`${name} end`)
      return { receive: (chunk: Uint8Array) => void steps.push(`${name} ${utf8Text(chunk)}`), ended: end, closed: end }
    }
    const receiver = cliOrPrograms(server('cli'), server('library'))(recordingConnection())
    for (const chunk of chunks) receiver.receive(utf8Bytes(chunk))
    receiver.closed()
    t.is(steps.join(', '), expected)
  }
})

test('a failed call is logged as an error, unless programs provoke that failure on purpose', (t) => {
  const failure = (code: CkrName, hsmReturn = 0) => E.left({ ...rejection(code, 'Why.'), hsmReturn })
  t.plan(8)
  for (const [result, level, text] of [
    [E.right(undefined), 'debug', 'C_Sign: CKR_OK'],
    [failure('CKR_BUFFER_TOO_SMALL'), 'debug', 'C_Sign: CKR_BUFFER_TOO_SMALL: Why.'],
    [failure('CKR_DATA_INVALID'), 'error', 'C_Sign: CKR_DATA_INVALID: Why.'],
    [failure('CKR_FUNCTION_FAILED', 187), 'error', 'C_Sign: CKR_FUNCTION_FAILED: Why. (HSM code 187)'],
  ] as const) {
    callLog((...line) => t.deepEqual(line, [level, text]))('C_Sign', result)
    t.is(errorLine('C_Sign', result), level === 'error' ? text : undefined)
  }
})

test("the log line of a throttled call has both texts of AWS's library", (t) => {
  const throttled = { ...rejection('CKR_FUNCTION_FAILED', 'Why.'), hsmReturn: 187, reasonCode: 'throttled' } as const
  t.regex(
    errorLine('C_Sign', E.left(throttled)) ?? '',
    /Failed to prepare E2E response\. .*Response Code: 187.*0x000000BB/,
  )
})
