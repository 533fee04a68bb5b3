import * as E from 'fp-ts/lib/Either.js'
import { awsError, type Call, type CallService, type Caller, type Input, type Service } from '@hsmlab/aws-front'
import { openService } from '@hsmlab/aws-kit'
import { nobleEngine } from '@hsmlab/crypto/noble'
import { type Clock, type Disk, type DiskCipher, LENIENT, STRICT } from '@hsmlab/ports'
import { memoryDisk, memoryFiles, memoryLogger, seededRandom } from '@hsmlab/ports/memory'
import { EBS } from '../../src/ebs/definition.ts'

const clock: Clock = {
  wallMicros: () => Date.now() * 1000,
  monotonicMillis: () => performance.now(),
  after: (millis, run) => {
    const timer = setTimeout(run, millis).unref()
    return () => clearTimeout(timer)
  },
}

/** A fake cipher whose output depends on the key. The real cipher has its own tests. */
const mixed = (key: Uint8Array, unit: number, bytes: Uint8Array): Uint8Array => {
  const out = bytes.slice()
  for (const [i, byte] of key.entries()) out[i] = (bytes[i] ?? 0) ^ byte ^ (unit & 255)
  return out
}
const diskCipher: DiskCipher = { encrypt: mixed, decrypt: mixed }

const ACCOUNT = '111122223333'
const owner: Caller = {
  accountRegion: { account: ACCOUNT, region: 'us-east-1' },
  identity: { account: ACCOUNT, kind: 'user', name: 'alice' },
  isTemporary: false,
  refusalOf: () => undefined,
}

const PROFILE = {
  Arn: `arn:aws:iam::${ACCOUNT}:instance-profile/keys/client`,
  InstanceProfileId: 'AIPAEXAMPLE',
  Roles: [{ Arn: `arn:aws:iam::${ACCOUNT}:role/client` }],
}

/** A stub of the network operations, with two zones and one subnet. */
export const STUB_NETWORK = {
  model: { serviceId: 'EC2' },
  rows: {
    DescribeAvailabilityZones: {
      run: () =>
        E.right({ AvailabilityZones: ['a', 'b'].map((zone) => ({ ZoneName: `us-east-1${zone}`, ZoneId: zone })) }),
    },
    DescribeSubnets: {
      run: () =>
        E.right({
          Subnets: [{ SubnetId: 'subnet-1', VpcId: 'vpc-1', AvailabilityZone: 'us-east-1a', CidrBlock: '10.0.0.0/28' }],
        }),
    },
    DescribeNetworkInterfaces: { run: () => E.right({ NetworkInterfaces: [] }) },
    DescribeTags: { run: () => E.right({ Tags: [] }) },
    DescribeSecurityGroups: {
      run: () => E.right({ SecurityGroups: [{ GroupId: 'sg-1', GroupName: 'default', VpcId: 'vpc-1' }] }),
    },
  },
} as unknown as Service

/** EBS with an in-memory disk and files. Its fake KMS records all calls, and refuses them after `setKey(false)`. */
export const memoryEbs = (strict = false, network = STUB_NETWORK) => {
  const [disk, files, random] = [memoryDisk(), memoryFiles(), seededRandom('ebs')]
  const asked: string[] = []
  let [isFull, isEnabled] = [false, true]

  const fillable: Disk = {
    nvram: disk.nvram,
    open: async (create) => {
      const opened = await disk.open(create)
      if (E.isLeft(opened)) return opened
      const { batch, ...store } = opened.right
      return E.right({
        ...store,
        batch: async (operations) => (isFull ? E.left({ _tag: 'StoreFull' }) : batch(operations)),
      })
    },
  }
  const callService: CallService = async (_service, operation, input, { caller }) => {
    asked.push(`${caller.identity.name} ${operation}`)
    if (!isEnabled && operation !== 'RetireGrant') return E.left(awsError('DisabledException', 'the key is disabled.'))
    return E.right({
      Plaintext: new Uint8Array(64).fill(7),
      CiphertextBlob: Uint8Array.of(1, 2, 3),
      KeyId: input['KeyId'],
      GrantId: 'ab',
    })
  }
  const open = async (create: boolean) => {
    const env = {
      clock,
      random,
      logger: memoryLogger(),
      engine: nobleEngine({ random }),
      diskCipher,
      rootKey: new Uint8Array(32),
      network,
      strictness: strict ? STRICT : LENIENT,
      profileNamed: async (name: string) =>
        name === 'iam-is-down'
          ? E.left(awsError('ServiceUnavailable', 'IAM is stopped.', 503))
          : E.right(name === 'client' ? PROFILE : undefined),
      files,
      callService,
      now: clock.wallMicros,
    }
    const opened = await openService(EBS, env, { disk: fillable, create })
    if (E.isLeft(opened)) throw new Error(opened.left._tag)
    const { services, running, close } = opened.right
    const rows = Object.assign({}, network.rows, ...services.map((each) => each.rows)) as Service['rows']
    /** Resolves to the output, or to the error code. */
    const ask = async <Output = Input>(operation: string, input: Input): Promise<Output> => {
      const call: Call = { caller: owner, requestId: 'test' }
      const answer = await rows[operation]?.run(input, call)
      if (answer === undefined) throw new Error(`there is no ${operation}`)
      return (E.isLeft(answer) ? answer.left.code : answer.right) as Output
    }
    return { ask, services, volumes: running.disk, close }
  }
  return {
    open,
    files,
    asked,
    setFull: (next: boolean): void => {
      isFull = next
    },
    setKey: (next: boolean): void => {
      isEnabled = next
    },
  }
}

type World = Awaited<ReturnType<ReturnType<typeof memoryEbs>['open']>>

/** A volume of 1 GiB on a running instance. */
export const attached = async ({ ask }: World, wanted: Input = {}) => {
  const volume = { AvailabilityZone: 'us-east-1a', Size: 1, ...wanted }
  const { VolumeId } = await ask<Readonly<{ VolumeId: string }>>('CreateVolume', volume)
  const { Instances } = await ask<Readonly<{ Instances: ReadonlyArray<Readonly<{ InstanceId: string }>> }>>(
    'RunInstances',
    { ImageId: 'ami-12345678', MinCount: 1, MaxCount: 1 },
  )
  const InstanceId = Instances[0]?.InstanceId ?? ''
  await ask('AttachVolume', { VolumeId, InstanceId, Device: '/dev/sdf' })
  return { VolumeId, InstanceId }
}
