import { KMS } from '@aws-sdk/client-kms'
import { S3 } from '@aws-sdk/client-s3'
import test from 'ava'
import { withControl } from '@hsmlab/adapter-node/local'
import { type Fault, faultArguments } from '@hsmlab/operator-api'
import { connectProgram } from '@hsmlab/scenario/program'
import { must } from '../reset/scene.ts'
import { type Instance, PIN, USER1 } from '../support/instance.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { operatorOf } from './operator.ts'

const instance = shareInstance(test)

/** Runs a call that fails, and returns its faults. `why` and the list of calls must agree on them. */
const faultsUnder = ({ data }: Instance, work: () => Promise<unknown>): Promise<ReadonlyArray<string>> =>
  must(
    withControl(data, async ({ call }) => {
      const { next } = await must(call('followCalls', { from: {}, filter: {} }))
      await work().catch(() => undefined)
      const { calls } = await must(call('followCalls', { from: next, filter: {} }))
      const { faults = [] } = (await must(call('refusals', {}))).refusals.at(-1) ?? {}
      const followed = calls.findLast(({ failed }) => failed)
      if (followed === undefined || (followed.faults ?? []).join() !== faults.join())
        throw new Error(`why has [${faults.join()}], but the calls are ${JSON.stringify(calls)}`)
      return { _tag: 'Right', right: faults } as const
    }),
  )

const error = 'CKR_DEVICE_ERROR'
const once = (name: string): Fault => ({ fault: 'call', function: name, error, times: 1 })

test.serial('a fault of single calls is named only for the calls and starts that it can strike', async (t) => {
  const home = await instance()
  const { only } = await operatorOf(t, home)
  const logIn = (pin: string) => async () => {
    const program = await connectProgram(home.ready.pkcs11Socket)
    t.teardown(program.close)
    await program.login(await program.openSession(), pin)
  }
  const listKeys = () => home.cloudhsmCli(USER1, 'key', 'list')
  const obstacles = async () => (await home.status()).namedPrograms?.map(({ restart }) => restart.cause ?? '').join('')
  await listKeys()
  await only({ fault: 'mass-start' })
  t.deepEqual(await faultsUnder(home, listKeys), ['mass-start'])
  await only()
  await listKeys()
  const [login, cliLogin, initialize] = [once('C_Login'), once('cloudhsm-cli:login'), once('C_Initialize')]
  const always: Fault = { fault: 'call', function: 'C_Login', error }

  await only(login, cliLogin, once('C_Sign'), once('cloudhsm-cli:sign'), { fault: 'aws', action: '*', latency: '1ms' })
  t.is(await obstacles(), `A fault may hit its start: ${faultArguments(cliLogin)}`)
  t.deepEqual(await faultsUnder(home, listKeys), [faultArguments(cliLogin)])
  t.deepEqual(await faultsUnder(home, logIn(PIN)), [faultArguments(login)])
  t.notRegex((await obstacles()) ?? '', /fault/)
  t.deepEqual(await faultsUnder(home, logIn('user1:wrong-password')), [])
  await home.hsmlab('chaos', ...faultArguments(always).split(' '))
  t.deepEqual(await faultsUnder(home, logIn(PIN)), [faultArguments(always)])
  await only(initialize)
  t.deepEqual(await faultsUnder(home, logIn(PIN)), [faultArguments(initialize)])
})

test.serial('an AWS call gets the faults of the components and services that it needs', async (t) => {
  const home = await instance()
  const { only } = await operatorOf(t, home)
  const credentials = { accessKeyId: 'test', secretAccessKey: 'test' }
  const settings = { endpoint: home.ready.endpoint, region: 'us-east-1', credentials, maxAttempts: 1 }
  const [kms, s3] = [new KMS(settings), new S3({ ...settings, forcePathStyle: true })]
  const object = { Bucket: 'named', Key: 'key' }
  const put = (SSEKMSKeyId: string) => () =>
    s3.putObject({ ...object, Body: 'x', ServerSideEncryption: 'aws:kms', SSEKMSKeyId })
  await s3.createBucket(object)
  await put('alias/hsmlab')()

  const indirect: Fault = { fault: 'aws', action: 'kms:Decrypt', error: 'DisabledException' }
  await only(indirect, { fault: 'backup', percent: 100 }, once('*'), { fault: 'cut', places: ['audit'] })
  t.deepEqual(await faultsUnder(home, () => s3.getObject(object)), [faultArguments(indirect)])
  t.deepEqual(await faultsUnder(home, put('alias/hsmlab')), ['backup --percent 100'])
  const { refusals } = await must(withControl(home.data, ({ call }) => call('refusals', {})))
  t.like(refusals.at(-1), { call: 's3:PutObject', component: 'hsm' })
  t.deepEqual(await faultsUnder(home, () => kms.encrypt({ KeyId: 'alias/none', Plaintext: Buffer.of(1) })), [])
})

/** The names of components and faults, and words of hsmlab's own messages. The first one is harmless. */
const NAMES = ['orders', 'controller', 'HSM', 'audit-sink', 'DEGRADED', 'mass-start', 'Expired']

test.serial("no name of a user's key, user, alias or bucket changes what a refusal blames", async (t) => {
  const home = await instance()
  const { only } = await operatorOf(t, home)
  const credentials = { accessKeyId: 'test', secretAccessKey: 'test' }
  const settings = { endpoint: home.ready.endpoint, region: 'us-east-1', credentials, maxAttempts: 1 }
  const [kms, s3] = [new KMS(settings), new S3({ ...settings, forcePathStyle: true })]
  const program = await connectProgram(home.ready.pkcs11Socket)
  t.teardown(program.close)
  const session = await program.openSession()
  await program.login(session, PIN)
  const keys = new Map<string, number>()
  for (const name of NAMES) keys.set(name, await program.generateAes(session, { CKA_LABEL: Buffer.from(name) }))
  const stranger = await connectProgram(home.ready.pkcs11Socket)
  t.teardown(stranger.close)
  const calls: Record<string, (name: string) => Promise<unknown>> = {
    alias: (name) => kms.encrypt({ KeyId: `alias/ingress-${name}`, Plaintext: Buffer.of(1) }),
    key: (name) => kms.encrypt({ KeyId: `the ${name} does not answer. See: hsmlab status`, Plaintext: Buffer.of(1) }),
    bucket: (name) => s3.getObject({ Bucket: name.toLowerCase(), Key: name }),
    user: async (name) => stranger.login(await stranger.openSession(), `${name.replace('-', '_')}:password1`),
    label: (name) => program.signDigest(session, keys.get(name)!, new Uint8Array(32)),
  }
  const blameOf = async (work: () => Promise<unknown>) => {
    const faults = await faultsUnder(home, work)
    const { refusals } = await must(withControl(home.data, ({ call }) => call('refusals', {})))
    const { component, outages } = refusals.at(-1) ?? {}
    return { faults, component, outages }
  }
  const hostFault: Fault = { fault: 'disk-slow', place: 'us-east-1a' as never, millis: 1 }
  await only(
    hostFault,
    { fault: 'pause-service', service: 'controller' },
    { fault: 'pause-service', service: 'audit' },
    { fault: 'mass-start', percent: 1 },
    { fault: 'short-session' },
  )
  for (const [kind, call] of Object.entries(calls)) {
    const faults = kind === 'user' || kind === 'label' ? [faultArguments(hostFault)] : []
    for (const name of NAMES)
      t.deepEqual(
        await blameOf(() => call(name)),
        { faults, component: undefined, outages: undefined },
        `${kind} ${name}`,
      )
  }
})
