import * as E from 'fp-ts/lib/Either.js'
import { awsError, type Call, type CallService, type Caller, type Input, type Service } from '@hsmlab/aws-front'
import { openService } from '@hsmlab/aws-kit'
import { nobleEngine } from '@hsmlab/crypto/noble'
import type { Clock, Disk, DiskCipher } from '@hsmlab/ports'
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

/** The real one has tests of its own; here keys only have to matter. */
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

/** EC2's networks: one subnet in each of two zones. */
const STUB_NETWORK = {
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

/** EBS on a disk and with files in memory. Its KMS notes what it is asked, and refuses while `setKey(false)`. */
export const memoryEbs = (strict = false, network = STUB_NETWORK) => {
  const [disk, files, random] = [memoryDisk(), memoryFiles(), seededRandom('ebs')]
  const asked: string[] = []
  let [isFull, isEnabled] = [false, true]

  const fillable: Disk = {
    nvram: disk.nvram,
    open: (create) => async () => {
      const opened = await disk.open(create)()
      if (E.isLeft(opened)) return opened
      const { batch, ...store } = opened.right
      return E.right({
        ...store,
        batch: (operations) => async () => (isFull ? E.left({ _tag: 'StoreFull' }) : batch(operations)()),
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
      strict,
      profileNamed: async (name: string) => (name === 'client' ? PROFILE : undefined),
      files,
      callService,
      now: clock.wallMicros,
    }
    const opened = await openService(EBS, env, { disk: fillable, create })
    if (E.isLeft(opened)) throw new Error(opened.left._tag)
    const { services, running, close } = opened.right
    const rows = Object.assign({}, network.rows, ...services.map((each) => each.rows)) as Service['rows']
    /** The answer, or the error's code. */
    const ask = async <Answer = Input>(operation: string, input: Input): Promise<Answer> => {
      const call: Call = { caller: owner, requestId: 'test' }
      const answer = await rows[operation]?.run(input, call)
      if (answer === undefined) throw new Error(`there is no ${operation}`)
      return (E.isLeft(answer) ? answer.left.code : answer.right) as Answer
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
