import { fc, testProp } from '@fast-check/ava'
import test from 'ava'
import { type AwsError, awsError, type Call } from '@hsmlab/aws-front'
import { openService } from '@hsmlab/aws-kit'
import type { Application, ClusterClient } from '@hsmlab/client'
import { RSA_FIXTURES } from '@hsmlab/crypto/noble'
import { quickEngine } from '@hsmlab/crypto/testing'
import type { Mechanism } from '@hsmlab/pkcs11'
import type { Clock } from '@hsmlab/ports'
import { memoryDisk, memoryLogger, seededRandom } from '@hsmlab/ports/memory'
import * as E from 'fp-ts/lib/Either.js'
import { KMS } from '../src/definition.ts'
import type { CallAws } from '../src/stores/customer-cluster.ts'

const RUNS = { numRuns: 60 }

/** Faults of the cluster while KMS connects, and the error code that DescribeCustomKeyStores then returns. */
const TROUBLE = {
  none: undefined,
  deleted: 'CLUSTER_NOT_FOUND',
  empty: 'INSUFFICIENT_CLOUDHSM_HSMS',
  stranger: 'USER_NOT_FOUND',
  locked: 'USER_LOCKED_OUT',
  busy: 'USER_LOGGED_IN',
  changed: 'INVALID_CREDENTIALS',
} as const
type Trouble = keyof typeof TROUBLE

const clock: Clock = {
  wallMicros: () => Date.now() * 1000,
  monotonicMillis: () => performance.now(),
  after: (millis, run) => {
    const timer = setTimeout(run, millis).unref()
    return () => clearTimeout(timer)
  },
}

const awsIn =
  (trouble: () => Trouble, errors: ReadonlyMap<string, AwsError>, succeeded: string[]): CallAws =>
  async (_accountRegion, _service, operation) => {
    const error = errors.get(operation)
    if (error !== undefined) return E.left(error)
    succeeded.push(operation)
    const inside = { IpProtocol: '-1', UserIdGroupPairs: [{ GroupId: 'sg-1' }] }
    const Hsms = ['a', 'b'].map((zone) => ({ AvailabilityZone: zone, State: 'ACTIVE' }))
    const cluster = {
      ClusterId: 'cluster-aaaaaaaaaaa',
      State: 'ACTIVE',
      SecurityGroup: 'sg-1',
      SubnetMapping: { a: 'subnet-a', b: 'subnet-b' },
      Hsms: trouble() === 'empty' ? [] : Hsms,
      Certificates: {},
    }
    const answers: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {
      DescribeClusters: { Clusters: trouble() === 'deleted' ? [] : [cluster] },
      DescribeSecurityGroups: {
        SecurityGroups: [{ GroupId: 'sg-1', IpPermissions: [inside], IpPermissionsEgress: [inside] }],
      },
      CreateSecurityGroup: { GroupId: 'sg-2' },
      CreateNetworkInterface: { NetworkInterface: { NetworkInterfaceId: 'eni-1', PrivateIpAddress: '10.0.0.9' } },
    }
    return E.right(answers[operation] ?? {})
  }

/** The stub has no backing key for a plaintext that starts with this byte. */
const LOSES_KEY = 255
const NONCE = new Uint8Array(12)
const backingKey = quickEngine({ random: seededRandom('backing key') }).aesGcm(new Uint8Array(32))
const aadOf = ({ parameter }: Mechanism): Uint8Array => (parameter._tag === 'gcm' ? parameter.aad : new Uint8Array(0))

/** A stub HSM client that behaves like a cluster with this fault. */
const clientIn = (trouble: Trouble): ClusterClient => {
  let isLoggedIn = false
  const user = {
    username: 'kmsuser',
    role: 'crypto-user',
    coverage: trouble === 'stranger' ? 'inconsistent' : 'full',
    locked: trouble === 'locked' ? 'true' : 'false',
    mfa: false,
    ...(trouble === 'busy' && { isLoggedIn: true }),
  }
  const application = {
    listUsers: async () => E.right([user]),
    login: async () => {
      isLoggedIn = trouble !== 'changed'
      return isLoggedIn ? E.right(undefined) : E.left({ _tag: 'CKR_PIN_INCORRECT' })
    },
    loggedIn: () => (isLoggedIn ? user : undefined),
    changePassword: async () => E.right(undefined),
    generateKey: async () => E.right({ handle: 1 }),
    encrypt: async (_handle: number, mechanism: Mechanism, plaintext: Uint8Array) =>
      plaintext[0] === LOSES_KEY
        ? E.left({ _tag: 'CKR_KEY_HANDLE_INVALID' })
        : E.right(Uint8Array.of(...NONCE, ...backingKey.seal(NONCE, aadOf(mechanism), plaintext))),
    decrypt: async (_handle: number, mechanism: Mechanism, sealed: Uint8Array) =>
      E.fromNullable({ _tag: 'CKR_ENCRYPTED_DATA_INVALID' })(
        backingKey.open(NONCE, aadOf(mechanism), sealed.subarray(NONCE.length)),
      ),
    close: async () => undefined,
  }
  return {
    clusterId: () => undefined,
    connections: () => [],
    applications: () => [],
    openApplication: () => application as unknown as Application,
    greetHsms: async () => [],
    certifyListener: async () =>
      E.left({ _tag: 'CKR_FUNCTION_NOT_SUPPORTED', hsmReturn: 0, message: 'KMS asks for none' }),
    close: async () => undefined,
  }
}

const open = async () => {
  let trouble: Trouble = 'none'
  /** Errors that CloudHSM and EC2 return, by operation. */
  const errors = new Map<string, AwsError>()
  const succeeded: string[] = []
  const warnings: string[] = []
  const random = seededRandom('key stores')
  const opened = await openService(
    KMS,
    {
      clock,
      random,
      logger: { ...memoryLogger(), log: (level, message) => void (level === 'warn' && warnings.push(message)) },
      engine: quickEngine({ random, rsaKeys: RSA_FIXTURES }),
      rootKey: new Uint8Array(32),
      now: clock.wallMicros,
      callAws: awsIn(() => trouble, errors, succeeded),
      openClient: () => clientIn(trouble),
      isIssuedBy: () => true,
      readyMadeAdmin: { username: 'admin', password: 'password1' },
      readyMade: async () => undefined,
    },
    { disk: memoryDisk(), create: true },
  )
  if (E.isLeft(opened)) throw new Error(opened.left._tag)
  const { services, close } = opened.right
  const service = services[0]!
  const call: Call = {
    caller: {
      accountRegion: { account: '000000000000', region: 'us-east-1' },
      identity: { account: '000000000000', kind: 'root', name: 'root' },
      isTemporary: false,
      refusalOf: () => undefined,
    },
    requestId: 'test',
  }
  /** Returns the output, or the code of the error. */
  const ask = async (operation: string, input: object): Promise<string | Readonly<Record<string, unknown>>> => {
    const answer = await service.rows[operation]?.run(input as Readonly<Record<string, unknown>>, call)
    if (answer === undefined) throw new Error(`there is no ${operation}`)
    return E.isLeft(answer) ? answer.left.code : answer.right
  }
  type StoreView = Readonly<{ CustomKeyStoreId: string; ConnectionState: string; ConnectionErrorCode?: string }>
  const describeStore = async (): Promise<StoreView | undefined> => {
    const described = await ask('DescribeCustomKeyStores', {})
    return typeof described === 'string' ? undefined : (described['CustomKeyStores'] as ReadonlyArray<StoreView>)[0]
  }
  /** Waits until the store is neither connecting nor disconnecting, and returns its description. */
  const settledStore = async (): Promise<StoreView | undefined> => {
    const store = await describeStore()
    if (store?.ConnectionState !== 'CONNECTING' && store?.ConnectionState !== 'DISCONNECTING') return store
    await new Promise((resolve) => void setImmediate(resolve))
    return settledStore()
  }
  const errorOf = async (
    operation: string,
    input: Readonly<Record<string, unknown>>,
  ): Promise<AwsError | undefined> => {
    const answer = await service.rows[operation]?.run(input, call)
    return answer !== undefined && E.isLeft(answer) ? answer.left : undefined
  }
  return {
    ask,
    errorOf,
    settledStore,
    close,
    errors,
    succeeded,
    warnings,
    setTrouble: (next: Trouble) => void (trouble = next),
  }
}

const STEPS = ['create', 'connect', 'disconnect', 'update', 'createKey', 'delete'] as const
const WRONG_STATE = 'CustomKeyStoreInvalidStateException'
const CREATE = {
  CustomKeyStoreName: 'orders',
  CloudHsmClusterId: 'cluster-aaaaaaaaaaa',
  KeyStorePassword: 'kmsPassword1',
  TrustAnchorCertificate: 'CA',
}

testProp(
  'a key store accepts each operation in the same states as on AWS, and reports why it cannot connect',
  [
    fc.array(
      fc.tuple(fc.constantFrom(...STEPS), fc.constantFrom(...(Object.keys(TROUBLE) as ReadonlyArray<Trouble>))),
      {
        minLength: 1,
        maxLength: 20,
      },
    ),
  ],
  async (t, steps) => {
    const { ask, settledStore, close, setTrouble } = await open()
    let state: 'absent' | 'DISCONNECTED' | 'CONNECTED' | 'FAILED' = 'absent'
    let keys = 0
    for (const [step, trouble] of steps) {
      const CustomKeyStoreId = (await settledStore())?.CustomKeyStoreId ?? 'cks-none'
      const expect = async (operation: string, input: object, isTaken: boolean, refusal = WRONG_STATE) => {
        const answer = await ask(operation, input)
        const wanted =
          state === 'absent' && operation !== 'CreateCustomKeyStore' ? 'CustomKeyStoreNotFoundException' : refusal
        t.is(typeof answer === 'string' ? answer : 'taken', isTaken ? 'taken' : wanted, `${operation} when ${state}`)
      }
      const named = { CustomKeyStoreId }
      switch (step) {
        case 'create': {
          const isFree = state === 'absent' || state === 'DISCONNECTED'
          await expect('CreateCustomKeyStore', CREATE, isFree, 'CustomKeyStoreNameInUseException')
          if (state === 'absent') state = 'DISCONNECTED'
          break
        }
        case 'connect':
          setTrouble(trouble)
          await expect('ConnectCustomKeyStore', named, state === 'DISCONNECTED' || state === 'CONNECTED')
          if (state === 'DISCONNECTED') {
            state = trouble === 'none' ? 'CONNECTED' : 'FAILED'
            t.is((await settledStore())?.ConnectionErrorCode, TROUBLE[trouble])
          }
          setTrouble('none')
          break
        case 'disconnect':
          await expect('DisconnectCustomKeyStore', named, state === 'CONNECTED' || state === 'FAILED')
          if (state !== 'absent') state = 'DISCONNECTED'
          break
        case 'update':
          await expect('UpdateCustomKeyStore', { ...named, KeyStorePassword: 'other12' }, state === 'DISCONNECTED')
          break
        case 'createKey':
          await expect('CreateKey', { Origin: 'AWS_CLOUDHSM', ...named }, state === 'CONNECTED')
          if (state === 'CONNECTED') keys += 1
          break
        case 'delete':
          await expect(
            'DeleteCustomKeyStore',
            named,
            state === 'DISCONNECTED' && keys === 0,
            state === 'DISCONNECTED' ? 'CustomKeyStoreHasCMKsException' : WRONG_STATE,
          )
          if (state === 'DISCONNECTED' && keys === 0) state = 'absent'
      }
      t.is((await settledStore())?.ConnectionState ?? 'absent', state)
    }
    await close()
  },
  RUNS,
)

const UNAVAILABLE = awsError('Unavailable', 'EC2 is unavailable.', 503)

/** A connected key store. `disconnect` returns the store's final description. */
const connected = async () => {
  const kms = await open()
  await kms.ask('CreateCustomKeyStore', CREATE)
  const named = { CustomKeyStoreId: (await kms.settledStore())?.CustomKeyStoreId }
  await kms.ask('ConnectCustomKeyStore', named)
  await kms.settledStore()
  const disconnect = async () => {
    await kms.ask('DisconnectCustomKeyStore', named)
    return kms.settledStore()
  }
  return { ...kms, named, disconnect }
}

test('a disconnect fails while EC2 is unavailable, and a second one deletes the security group', async (t) => {
  const { errors, succeeded, disconnect, close } = await connected()
  t.teardown(close)
  errors.set('DeleteSecurityGroup', UNAVAILABLE)
  t.like(await disconnect(), { ConnectionState: 'FAILED', ConnectionErrorCode: 'INTERNAL_ERROR' })
  errors.clear()
  t.like(await disconnect(), { ConnectionState: 'DISCONNECTED' })
  t.is(succeeded.at(-1), 'DeleteSecurityGroup')
})

test('a disconnect ignores network interfaces that are already deleted', async (t) => {
  const { errors, warnings, disconnect, close } = await connected()
  t.teardown(close)
  errors.set('DeleteNetworkInterface', awsError('InvalidNetworkInterfaceID.NotFound', 'It does not exist.'))
  t.like(await disconnect(), { ConnectionState: 'DISCONNECTED' })
  t.deepEqual(warnings, [])
})

test('a disconnect succeeds with a warning if EC2 refuses to delete the security group', async (t) => {
  const { errors, warnings, disconnect, close } = await connected()
  t.teardown(close)
  errors.set('DeleteSecurityGroup', awsError('DependencyViolation', 'It has a dependent object.'))
  t.like(await disconnect(), { ConnectionState: 'DISCONNECTED' })
  t.deepEqual(warnings, ['KMS: the network resources of a key store could not be deleted'])
})

test('CreateCustomKeyStore reports an invalid configuration for a missing security group, but not for an EC2 outage', async (t) => {
  const { ask, errors, close } = await open()
  t.teardown(close)
  errors.set('DescribeSecurityGroups', awsError('InvalidGroup.NotFound', 'It does not exist.'))
  t.is(await ask('CreateCustomKeyStore', CREATE), 'CloudHsmClusterInvalidConfigurationException')
  errors.set('DescribeSecurityGroups', UNAVAILABLE)
  t.is(await ask('CreateCustomKeyStore', CREATE), 'Unavailable')
})

test('a key in a key store decrypts only with the encryption context of the ciphertext', async (t) => {
  const { ask, named, close } = await connected()
  t.teardown(close)
  const { KeyMetadata } = (await ask('CreateKey', { Origin: 'AWS_CLOUDHSM', ...named })) as {
    KeyMetadata: { Arn: string }
  }
  const Plaintext = Uint8Array.of(1, 2, 3)
  const request = { KeyId: KeyMetadata.Arn, Plaintext, EncryptionContext: { tenant: 'a', table: 'orders' } }
  const { CiphertextBlob } = (await ask('Encrypt', request)) as { CiphertextBlob: Uint8Array }
  const decrypt = (EncryptionContext?: object) => ask('Decrypt', { CiphertextBlob, EncryptionContext })
  t.like(await decrypt({ table: 'orders', tenant: 'a' }), { Plaintext })
  for (const context of [undefined, { tenant: 'a' }, { tenant: 'b', table: 'orders' }])
    t.is(await decrypt(context), 'InvalidCiphertextException')
})

test("an unavailable key keeps AWS's message, and its reason has the state of its key store", async (t) => {
  const { ask, errorOf, named, disconnect, settledStore, setTrouble, close } = await connected()
  t.teardown(close)
  const create = { Origin: 'AWS_CLOUDHSM', ...named }
  const KeyId = ((await ask('CreateKey', create)) as { KeyMetadata: { Arn: string } }).KeyMetadata.Arn
  const explains = async (state: string, fix: RegExp) => {
    const { message, reason } = (await errorOf('Encrypt', { KeyId, Plaintext: Uint8Array.of(LOSES_KEY) })) ?? {}
    t.is(message, `${KeyId} is unavailable.`)
    t.regex(reason?.cause ?? '', new RegExp(`key store ${named.CustomKeyStoreId} is ${state}`))
    t.regex(reason?.cure ?? '', fix)
  }
  // The first call finds the loss, and the second one knows it.
  for (const _ of [1, 2])
    await explains('CONNECTED, but cluster-a+ does not have the backing key', /hsmlab backup list/)
  await disconnect()
  await explains('DISCONNECTED', /^Connect it: aws kms connect-custom-key-store /)
  t.regex((await errorOf('CreateKey', create))?.reason?.cause ?? '', /is DISCONNECTED/)
  for (const [trouble, step] of [
    ['deleted', '--cloud-hsm-cluster-id'],
    ['stranger', 'user create'],
    ['changed', 'user change-password'],
  ] as const) {
    setTrouble(trouble)
    await ask('ConnectCustomKeyStore', named)
    await settledStore()
    await explains(`FAILED with ${TROUBLE[trouble]}: `, new RegExp(`Disconnect .*${step}.*Connect it`))
    await disconnect()
  }
})
