import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { ClusterId, Username } from '@hsmlab/domain'
import { CLIENT_METHODS, type ClientMethods, type LocalError } from '@hsmlab/operator-api'
import { type CallWatch, LENIENT, STRICT, type Strictness } from '@hsmlab/ports'
import type { UserView } from '@hsmlab/protocol'
import type { ClientSocket, ServedCluster } from '../src/socket/client-socket.ts'
import { serveApplication } from '../src/socket/serve-application.ts'
import { refuse } from './scripted/scripted-api.ts'
import { CLUSTER_ID, scriptedCluster, type ScriptedCluster } from './scripted/scripted-cluster.ts'
import { BYTES, keyRecord, keyView, MECHANISM, requestsOf, right, script } from './scripted/scripts.ts'
import { clusterWithKey } from './scripted/with-key.ts'

type Response = Readonly<{ result?: unknown; event?: unknown; error?: LocalError; warnings?: ReadonlyArray<string> }>

const CLONE_ID = 'cluster-bbbbbbbbbbb' as ClusterId
const DONE = { reply: {} }
const NO_MTLS = { level: 'none', anchors: [] } as const
const password = toBase64(utf8Bytes('password1'))
const ADMIN = { username: 'admin', role: 'admin', password }
const USER: UserView = { username: 'user1', role: 'crypto-user', locked: false, mfa: false, quorum: false }

/** One `cloudhsm-cli`. All its configured clusters are served by the same scripted HSMs. */
const connect = (
  { client, settled, tracker }: ScriptedCluster,
  socket: Partial<ClientSocket> = {},
  served: ReadonlyArray<Partial<ServedCluster>> = [{}],
  watch?: CallWatch,
) => {
  const events: unknown[] = []
  let respond: (response: Response) => void
  const send = async (line: string): Promise<void> => {
    const response = JSON.parse(line) as Response
    if (response.event === undefined) respond(response)
    else events.push(response.event)
  }
  const clusters: ClientSocket['clusters'] = async (note) => {
    note('hint')
    return E.right(served.map((own) => ({ clusterId: CLUSTER_ID, client, keyAvailabilityCheck: true, ...own })))
  }
  const peer = serveApplication({ clusters, ...socket }, { send, close: () => undefined }, { ...tracker, watch })
  const call = (method: keyof ClientMethods, params: object = {}) =>
    settled(
      new Promise<Response>((resolve) => {
        respond = resolve
        peer.receive(
          utf8Bytes(
            `${JSON.stringify({ id: 1, method, params: CLIENT_METHODS[method].params.encode(params as never) })}\n`,
          ),
        )
      }),
    )
  const status = async (...request: Parameters<typeof call>): Promise<string> => {
    const { error } = await call(...request)
    return error === undefined ? 'OK' : `${error.code}: ${error.message}`
  }
  return { call, status, events, end: peer.ended }
}

const asAdmin = async (strictness: Strictness, served: ReadonlyArray<Partial<ServedCluster>> = [{}]) => {
  const cluster = await clusterWithKey({ hsms: 2 })
  const cli = connect(cluster, { strictness }, served)
  for (const { clusterId = CLUSTER_ID } of served) await cli.call('login', { ...ADMIN, clusterId })
  return { ...cluster, ...cli, hsmInfo: right(await cluster.settled(cluster.application.hsmInfo()))[0]! }
}

test('only the calls of an announced connection are watched', async (t) => {
  const names: string[] = []
  const begin: CallWatch['begin'] = (name) => ({
    before: undefined,
    after: undefined,
    end: () => void names.push(name),
  })
  const watch = { isOn: () => true, begin, beginIndirect: begin, beginUnnumbered: begin, disconnected: () => undefined }
  const cluster = scriptedCluster({ hsms: 1 })
  await connect(cluster, {}, [{}], watch).call('hsmInfo')
  const { call } = connect(cluster, {}, [{}], watch)
  for (const method of ['announce', 'clusters', 'hsmInfo', 'hsmInfo'] as const) await call(method)
  t.deepEqual(names, ['cloudhsm-cli:connect', 'cloudhsm-cli:hsmInfo', 'cloudhsm-cli:hsmInfo'])
})

test('a command needs a cluster id only if several clusters are configured, and its refusals are tracked', async (t) => {
  const cluster = scriptedCluster({ hsms: 1 })
  const two = [{}, { clusterId: CLONE_ID }]
  for (const [served, params, code] of [
    [[], {}, 'NoCluster'],
    [[{}], {}],
    [[{}], { clusterId: CLONE_ID }, 'ClusterUnknown'],
    [two, {}, 'ClusterIdRequired'],
    [two, { clusterId: CLONE_ID }],
  ] as const)
    t.is((await connect(cluster, {}, served).call('listUsers', params)).error?.code, code)
  t.like(await connect(cluster).call('login', { ...ADMIN, password: BYTES }), { error: { hsmReturn: 163 } })
  t.like(cluster.tracker.callTracker.latest.all().slice(2), [
    { code: 'ClusterIdRequired' },
    { client: 'cloudhsm-cli', call: 'login', code: 'CKR_PIN_INCORRECT', caller: 'admin' },
  ])
})

test('a missing cluster is an empty list, but damaged settings are an error', async (t) => {
  const cluster = scriptedCluster({ hsms: 1 })
  const { call } = connect(cluster, {
    clusters: async (_note, _wanted, own = 'NoCluster') => E.left({ code: own, message: '' }),
  })
  t.deepEqual((await call('clusters')).result, { clusterIds: [] })
  await call('configure', { settings: 'Damaged' })
  for (const method of ['clusters', 'listUsers'] as const) t.is((await call(method)).error?.code, 'Damaged')
})

test('a connection is admitted and warned once, and its end releases its place and sessions', async (t) => {
  const cluster = scriptedCluster({ hsms: 1 })
  let programs = 0
  const admit: ServedCluster['admit'] = async () => {
    if (programs > 0) return E.left({ code: 'ClientRefused', message: '' })
    programs += 1
    return E.right(() => void (programs -= 1))
  }
  const { call, end } = connect(cluster, {}, [{ admit }])
  t.deepEqual((await call('login', ADMIN)).warnings, ['hint'])
  t.like(await call('logout', { clusterId: CLUSTER_ID }), { error: undefined, warnings: undefined })
  t.regex(await connect(cluster, {}, [{ admit }]).status('listUsers'), /^ClientRefused/)
  end()
  await cluster.clock.advance(50)
  t.deepEqual([programs, cluster.hsms[0]!.sessions.size], [0, 0])
})

test('a relaxed connection is not strict, and counts as hsmlab itself only if it is local', async (t) => {
  const cluster = scriptedCluster({ hsms: 1 })
  for (const isRemote of [false, true]) {
    const { call } = connect(cluster, { strictness: STRICT, isRemote })
    t.like(await call('clusters'), { result: { strict: true } })
    await call('relax')
    t.like(await call('clusters'), { result: { strict: undefined } })
    await call('listUsers')
  }
  t.deepEqual(
    requestsOf(cluster.hsms, 'openSession').map(({ isOwn }) => isOwn),
    [true, undefined],
  )
})

test('trust anchors are listed without a login, but the enforcement level is not', async (t) => {
  const cluster = scriptedCluster({ hsms: 1 })
  script(cluster.hsms, 'mtlsPolicy', () => ({ reply: NO_MTLS }))
  const { status } = connect(cluster)
  t.regex(await status('mtls'), /^CKR_USER_NOT_LOGGED_IN/)
  t.deepEqual(
    [await status('mtls', { listsAnchors: true }), await status('login', ADMIN), await status('mtls')],
    ['OK', 'OK', 'OK'],
  )
})

test('new keys keep their shares and quorum, and are shown with their coverage', async (t) => {
  const { call, hsms, events } = await asAdmin(LENIENT)
  const options = { mechanism: 0, sharedWith: ['bob'], quorum: { manage: 2, use: 3 } }
  t.like(await call('generateKeyPair', { ...options, publicTemplate: {}, privateTemplate: { CKA_TOKEN: true } }), {
    result: { publicKey: { coverage: 'session' }, privateKey: { coverage: 'full', holders: 2 } },
  })
  t.like(requestsOf(hsms, 'generateKeyPair'), [{ ...options, tag: 1 }])
  t.like(await call('findKeys', { filter: {}, skip: 1, limit: 1 }), { result: { total: 3 } })
  t.like(events, [{ keys: { length: 1 } }])
  t.true(requestsOf(hsms, 'findKeys').some(({ keysOnly }) => keysOnly === true))
  script(hsms, 'findKeys', () => refuse('CKR_DEVICE_ERROR'))
  t.like(await call('generateKey', { ...options, template: { CKA_TOKEN: true } }), {
    result: { key: { coverage: 'inconsistent' } },
  })
  t.like(
    requestsOf(hsms, 'generateKey').find(({ quorum }) => quorum),
    { ...options, tag: 0 },
  )
})

for (const isStrict of [true, false]) {
  test(`${isStrict ? 'strict mode refuses' : 'a profile counts'} exactly the commands that CloudHSM CLI refuses`, async (t) => {
    const needed: string[] = []
    const refuses = (leniency: string): boolean => needed.push(leniency) > 0 && isStrict
    const { status, hsms, handle } = await asAdmin({ ...STRICT, refuses, enforces: () => isStrict })
    const users = (count: number) => Array.from({ length: count }, (_, i) => `user${i}` as Username)
    script(hsms, 'getKey', () => ({ reply: { key: { ...keyView(handle), sharedWith: users(7) } } }))
    script(hsms, 'changeKey', () => ({ reply: { record: keyRecord(handle) } }))
    script(hsms, 'mtlsPolicy', () => ({ reply: { ...NO_MTLS, anchors: [{ reference: 2, certificate: 'known' }] } }))
    script(hsms, 'registerTrustAnchor', () => ({ reply: { reference: 1 } }))
    script(hsms, 'changePassword', () => DONE)
    script(hsms, 'listUsers', () => ({
      reply: {
        users: ['admin', 'busy', 'idle'].map((username) => ({ ...USER, username, isLoggedIn: username !== 'idle' })),
      },
    }))
    const signing = { handle, mechanism: MECHANISM, message: BYTES, signature: BYTES }
    script(hsms, 'findKeys', () => ({ reply: { handles: [handle], keys: [keyView(handle)], more: false } }))
    const search = { filter: {}, skip: 0, limit: 1 }
    const sharing = (username: string, shared: boolean) => ({ handle, change: { share: { username, shared } } })
    for (const [method, params, leniency] of [
      ['generateKey', { mechanism: 0, template: {}, sharedWith: users(7) }],
      ['generateKey', { mechanism: 0, template: {}, sharedWith: users(8) }, 'share-limit'],
      ['changeKey', sharing('user6', true)],
      ['changeKey', sharing('user7', false)],
      ['changeKey', sharing('user7', true), 'share-limit'],
      ['sign', signing],
      ['sign', { ...signing, wasBareDigest: true }, 'bare-rsa-digest'],
      ['verify', signing],
      ['verify', { ...signing, wasBareDigest: true }, 'bare-rsa-digest'],
      ['registerTrustAnchor', { certificate: 'CA' }],
      ['registerTrustAnchor', { certificate: 'CA', isDer: true }, 'der-trust-anchor'],
      ['registerTrustAnchor', { certificate: 'known' }, 'repeated-trust-anchor'],
      ['changePassword', ADMIN],
      ['changePassword', { ...ADMIN, username: 'idle' }],
      ['changePassword', { ...ADMIN, username: 'busy' }, 'logged-in-password'],
      ['findKeys', search],
      ['findKeys', { ...search, needsCryptoUser: true }, 'cli-login'],
      ['logout', {}],
      ['findKeys', search, 'cli-login'],
    ] as const) {
      const title = `${method} ${JSON.stringify(params)}`
      t.is((await status(method, params)) === 'OK', !isStrict || leniency === undefined, title)
      t.is(needed.splice(0).join(), leniency ?? '', title)
    }
  })
}

test('strict mode refuses a hash that is weaker than the curve, except outside FIPS mode or with the option', async (t) => {
  const { status, hsms, handle, hsmInfo } = await asAdmin(STRICT, [
    {},
    { clusterId: CLONE_ID, ecdsaWithWeakHashFunction: true },
  ])
  const P384 = toBase64(Uint8Array.of(6, 5, 0x2b, 0x81, 4, 0, 0x22))
  script(hsms, 'getKey', () => ({ reply: { key: keyView(handle, { CKA_EC_PARAMS: P384 }) } }))
  for (const [clusterId, bytes, fipsState, expected] of [
    [CLUSTER_ID, 32, '2', /is weaker/],
    [CLUSTER_ID, 48, '2', /^OK/],
    [CLUSTER_ID, 32, '0', /^OK/],
    [CLONE_ID, 32, '2', /^OK/],
  ] as const) {
    script(hsms, 'hsmInfo', () => ({ reply: { ...hsmInfo, fipsState } }))
    t.regex(
      await status('sign', { clusterId, handle, mechanism: MECHANISM, message: toBase64(new Uint8Array(bytes)) }),
      expected,
    )
  }
})

const TO_CLONE = { clusterId: CLUSTER_ID, destinationClusterId: CLONE_ID }

for (const [mode, strictness] of [
  ['strict', STRICT],
  ['lenient', LENIENT],
] as const) {
  test(`in ${mode} mode, a key is replicated only if every HSM of the clone stores the adopted version`, async (t) => {
    const { status, hsms, handle } = await asAdmin(strictness, [{}, { clusterId: CLONE_ID }])
    const replicate = () => status('replicateKey', { ...TO_CLONE, handle })
    const record = { ...keyRecord(handle), generation: 2 }
    script(hsms, 'adoptKey', ({ keepsOutdated }) => ({
      reply: { record, otherVersion: keepsOutdated === true ? 'kept' : 'replaced' } as const,
    }))
    t.regex(await replicate(), mode === 'strict' ? /failed on 2 of 2/ : /^OK/)
    script(hsms, 'adoptKey', () => ({ reply: { record } }))
    t.deepEqual([await replicate(), hsms[1]!.keys.get(handle)?.generation], ['OK', 2])
    script(hsms, 'insertKey', () => refuse('CKR_DEVICE_MEMORY'))
    t.regex(await replicate(), /Key replicate failed on 1 of 2/)
  })

  test(`${mode} mode ${mode === 'strict' ? 'refuses' : 'allows'} the replication of a user to an older HSM type, or with other attributes`, async (t) => {
    const { status, hsms, hsmInfo, clock } = await asAdmin(strictness, [{}, { clusterId: CLONE_ID }])
    const replicate = () => status('replicateUser', { ...TO_CLONE, username: 'user1', role: 'crypto-user' })
    script(hsms, 'extractUser', () => ({ reply: { user: BYTES } }))
    script(hsms, 'adoptUser', () => DONE)
    // The source is asked first. `differences` are those of its two HSMs, and then of the destination's.
    const cases: ReadonlyArray<
      readonly [from: string, to: string, differences: ReadonlyArray<Partial<UserView>>, RegExp]
    > = [
      ['LS2', 'LS2', [], /^OK/],
      ['old', 'old', [], /^OK/],
      ['LS2', 'old', [], /failed on 2 of 2/],
      ['LS2', 'LS2', [{ mfa: true }], /is inconsistent/],
      ['LS2', 'LS2', [{ quorum: true }], /is inconsistent/],
      ['LS2', 'LS2', [{}, {}, { locked: true }], /failed on 1 of 2/],
      ['LS2', 'LS2', [{}, {}, { mfa: true }, { quorum: true }], /failed on 2 of 2/],
      ['LS2', 'LS2', [{}, {}, { username: 'other', locked: true }], /^OK/],
    ]
    for (const [from, to, differences, expected] of cases) {
      let [infos, lists] = [0, 0]
      script(hsms, 'hsmInfo', () => ({ reply: { ...hsmInfo, model: infos++ < 2 ? from : to } }))
      script(hsms, 'listUsers', () => ({ reply: { users: [{ ...USER, ...differences[lists++] }] } }))
      t.regex(await replicate(), mode === 'strict' ? expected : /^OK/, JSON.stringify([from, to, differences]))
    }
    hsms[1]!.cut = true
    await clock.advance(1100)
    t.regex(await replicate(), /User replicate failed on 1 of 2/)
  })
}
