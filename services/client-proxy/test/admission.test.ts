import test from 'ava'
import { PROGRAMS_MAX } from '@hsmlab/domain'
import { LENIENT, STRICT, type Strictness } from '@hsmlab/ports'
import { programAdmission } from '../src/admit-program.ts'
import { programSlots } from '../src/program-slots.ts'
import { at, caOf, credentialsOf, idOf, libraryFile, right, scriptedRegion } from './scripted-region.ts'

type Program = Readonly<{
  strictness?: Strictness
  isResumed?: boolean
  certificate?: string | undefined
  clusters?: ReadonlyArray<object>
}>

const oneCluster = (addresses = ['10.0.1.10']) => {
  const region = scriptedRegion()
  const { env, clock, clients, select, settled } = region
  const hsm = region.addCluster('a', addresses)
  region.files.set('/app/etc/own.cfg/../../etc/customerCA.crt', caOf('a'))
  const start = async ({ strictness = LENIENT, isResumed = false, certificate, clusters = [] }: Program = {}) => {
    const remote = certificate === undefined ? undefined : { credentials: credentialsOf(certificate) }
    const selected = right(
      await select('pkcs11', {
        own: libraryFile('dyn', ...clusters.map((one) => ({ ...one, ca: caOf('a') }))),
        remote,
      }),
    )
    return settled(
      programSlots({ clock, clients, admit: programAdmission(env, clients) }, selected, { strictness, isResumed }),
    )
  }
  const outcome = async (program?: Program): Promise<string> => {
    const { refusal, whyNone } = await start(program)
    return refusal === undefined
      ? (whyNone?.message ?? 'admitted')
      : `${refusal._tag}: ${refusal.message} ${refusal.cure}`
  }
  return { ...region, hsm, start, outcome }
}

const enforcing = (...anchors: ReadonlyArray<string>) =>
  ({ level: 'cluster', anchors: anchors.map((certificate, reference) => ({ certificate, reference })) }) as const

test('with mTLS, a program needs a current certificate from any one of the anchors', async (t) => {
  const { hsm, outcome } = oneCluster()
  hsm.mtls = enforcing('first', 'second')
  t.regex(await outcome(), /^CKR_GENERAL_ERROR: .*has none\. .*configure-dyn --client-cert/)
  t.regex(
    await outcome({ isResumed: true, clusters: [{ client_cert_path: '/a', client_key_path: '/b' }] }),
    /has none\. \/a is missing/,
  )
  for (const [certificate, expected] of [
    ['second', /^admitted/],
    ['third', /No trust anchor/],
    ['second expired', /has expired/],
    ['first early', /not valid yet/],
  ] as const)
    t.regex(await outcome({ certificate }), expected)
})

test("an open channel does not admit a program whose certificate's anchor was removed", async (t) => {
  const { hsm, outcome } = oneCluster()
  hsm.mtls = enforcing('first')
  t.is(await outcome({ certificate: 'first' }), 'admitted')
  hsm.mtls = enforcing('second')
  t.regex(await outcome({ certificate: 'first' }), /No trust anchor/)
  hsm.mtls = { ...hsm.mtls, level: 'none' }
  t.is(await outcome({ certificate: 'first' }), 'admitted')
})

test('while no HSM responds, only lenient or resumed programs without a certificate start', async (t) => {
  const { hsm, outcome, clock } = oneCluster()
  t.is(await outcome(), 'admitted')
  hsm.cut = true
  await clock.advance(1100)
  const before = clock.monotonicMillis()
  t.is(await outcome(), 'admitted')
  t.true(clock.monotonicMillis() - before < 1100)
  t.is(await outcome({ strictness: STRICT, isResumed: true }), 'admitted')
  for (const program of [{ strictness: STRICT }, { certificate: 'first', isResumed: true }])
    t.regex(await outcome(program), /^CKR_GENERAL_ERROR: No HSM of the cluster can be reached/)
})

test('the first start waits for a slow HSM, but ends before the timeout of the libraries', async (t) => {
  for (const strictness of [LENIENT, STRICT]) {
    const { hsm, outcome, clock } = oneCluster()
    hsm.cut = true
    t.regex(await outcome({ strictness }), /No HSM/)
    t.true(clock.monotonicMillis() < 10_000)
    clock.after(3000, () => void (hsm.cut = false))
    t.is(await outcome({ strictness }), 'admitted')
  }
})

test('in strict mode, a new program needs the address of an HSM that responds', async (t) => {
  const { hsm, outcome } = oneCluster(['10.0.1.10', '10.0.2.10'])
  hsm.cut = true
  const stale = { clusters: [at('10.0.1.10')], strictness: STRICT }
  t.regex(await outcome(stale), /configured address \(10.0.1.10\).*configure-dyn --cluster-id cluster-a/)
  for (const other of [{ strictness: LENIENT }, { isResumed: true }, { clusters: [at('10.0.1.10', '10.0.2.10')] }])
    t.is(await outcome({ ...stale, ...other }), 'admitted')
})

test('a start waits for the configured HSM if another one responds first', async (t) => {
  const { hsm, outcome, clock } = oneCluster(['10.0.1.10', '10.0.2.10'])
  hsm.mtls = enforcing('first')
  t.is(await outcome(), 'admitted')
  await clock.advance(10)
  hsm.mtls = { level: 'none', anchors: [] }
  t.is(await outcome({ clusters: [at('10.0.1.10')], strictness: STRICT }), 'admitted')
})

test('in strict mode, a program beyond the quota is refused until another one ends', async (t) => {
  const { start, outcome, clients } = oneCluster()
  const { slots, release } = await start()
  for (let count = 1; count < PROGRAMS_MAX; count += 1) clients.addProgram(slots[0]!.client)
  t.regex(await outcome({ strictness: STRICT }), /900 programs are connected/)
  release?.()
  t.deepEqual([await outcome({ strictness: STRICT }), await outcome()], ['admitted', 'admitted'])
})

test('a program gets slots and connections only for its usable clusters', async (t) => {
  const { start, outcome, clients, addCluster } = oneCluster()
  const inactive = addCluster('b', ['10.0.2.10'], 'unactivated-admin')
  addCluster('c', ['10.0.3.10']).mtls = enforcing('first')
  addCluster('d', ['10.0.4.10'])
  const using = (letters: string) => ({ clusters: letters.split('').map((letter) => ({ cluster_id: idOf(letter) })) })
  const { slots, release } = await start(using('bacd'))
  t.deepEqual(
    slots.map(({ client }) => client.clusterId()),
    [idOf('a'), idOf('d')],
  )
  t.deepEqual(clients.all().map(clients.programsBeside), [0, 1, 0, 1])
  release?.()
  t.deepEqual(clients.all().map(clients.programsBeside), [0, 0, 0, 0])
  t.regex(await outcome(using('bc')), /wants a client certificate/)
  t.regex(await outcome(using('b')), /^Cluster cluster-b+ is not active yet/)
  t.is(inactive.sessions.size, 0)
  inactive.users.get('admin')!.role = 'admin'
  t.is(await outcome(using('b')), 'admitted')
})

test('the first program with a certificate starts while the controller is down', async (t) => {
  const { outcome, stopController } = oneCluster()
  await outcome()
  stopController()
  t.is(await outcome({ certificate: 'first' }), 'admitted')
})
