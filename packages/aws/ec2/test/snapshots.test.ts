import { createHash } from 'node:crypto'
import test, { type ExecutionContext } from 'ava'
import { memoryEc2 } from './support/memory-ec2.ts'
import { ACCOUNT } from './support/memory-networks.ts'

const BLOCK_BYTES = 524_288
const BLOCK = new Uint8Array(BLOCK_BYTES).fill(1)
const CHECKSUM = createHash('sha256').update(BLOCK).digest('base64')

/** A completed snapshot of a volume of 2 GiB. */
const withSnapshot = async (t: ExecutionContext, Encrypted = false) => {
  const clients = await memoryEc2(t)
  const VolumeId = await clients.newVolume({ Size: 2, Encrypted })
  const { SnapshotId = '' } = await clients.ec2.call('CreateSnapshot', { VolumeId })
  return { ...clients, VolumeId, SnapshotId }
}

/** A pending snapshot of 1 GiB, started through the direct APIs. */
const withPending = async (t: ExecutionContext) => {
  const clients = await memoryEc2(t)
  const { SnapshotId = '' } = await clients.direct.call('StartSnapshot', { VolumeSize: 1 })
  const block = { SnapshotId, BlockIndex: 0, DataLength: BLOCK_BYTES, Checksum: CHECKSUM }
  const put = (change: object = {}) =>
    clients.direct.refusal('PutSnapshotBlock', {
      ...block,
      BlockData: BLOCK as never,
      ChecksumAlgorithm: 'SHA256',
      ...change,
    })
  const complete = (change: object = {}) =>
    clients.direct.refusal('CompleteSnapshot', { SnapshotId, ChangedBlocksCount: 1, ...change })
  return { ...clients, SnapshotId, put, complete }
}

test('a snapshot outlives its volume, and passes its size and encryption to a new volume', async (t) => {
  const { ec2, VolumeId, SnapshotId } = await withSnapshot(t, true)
  await ec2.call('DeleteVolume', { VolumeId })
  t.like(await ec2.call('CreateVolume', { AvailabilityZone: 'us-east-1b', SnapshotId }), { Size: 2, Encrypted: true })
})

test('a volume cannot be smaller than its snapshot', async (t) => {
  const { newVolume, SnapshotId } = await withSnapshot(t)
  await t.throwsAsync(newVolume({ SnapshotId, Size: 1 }), { message: /^InvalidParameterValue/ })
})

test('DeleteSnapshot refuses a deleted snapshot and a malformed id', async (t) => {
  const { ec2, SnapshotId } = await withSnapshot(t)
  await ec2.call('DeleteSnapshot', { SnapshotId })
  t.regex(await ec2.refusal('DeleteSnapshot', { SnapshotId }), /^InvalidSnapshot\.NotFound/)
  t.regex(await ec2.refusal('DeleteSnapshot', { SnapshotId: 'snap-x' }), /^InvalidSnapshotID\.Malformed/)
})

test('a snapshot copy exists only in its destination Region', async (t) => {
  const { ec2, ec2For, SnapshotId: SourceSnapshotId } = await withSnapshot(t)
  const destination = ec2For(ACCOUNT, 'eu-west-1')
  const { SnapshotId = '' } = await destination.call('CopySnapshot', { SourceRegion: 'us-east-1', SourceSnapshotId })
  t.like(await destination.call('DescribeSnapshots', { SnapshotIds: [SnapshotId] }), {
    Snapshots: [{ State: 'completed', VolumeId: 'vol-ffffffff', VolumeSize: 2 }],
  })
  t.regex(await ec2.refusal('DescribeSnapshots', { SnapshotIds: [SnapshotId] }), /^InvalidSnapshot\.NotFound/)
})

test('a snapshot copy under a disabled KMS key is accepted, and ends in the state error', async (t) => {
  const { ec2, setKey, SnapshotId: SourceSnapshotId } = await withSnapshot(t)
  setKey(false)
  const copy = { SourceRegion: 'us-east-1', SourceSnapshotId, Encrypted: true }
  const { SnapshotId = '' } = await ec2.call('CopySnapshot', copy)
  t.like(await ec2.call('DescribeSnapshots', { SnapshotIds: [SnapshotId] }), { Snapshots: [{ State: 'error' }] })
})

const BLOCKS = [
  ['a wrong checksum', { Checksum: 'AAAA' }, /^ValidationException: The checksum of the block/],
  ['an index beyond the volume', { BlockIndex: 2048 }, /^ValidationException: The last block/],
  ['a short block', { BlockData: BLOCK.subarray(1) }, /^ValidationException: A block has 524288 bytes/],
] as const

for (const [name, change, expected] of BLOCKS) {
  test(`PutSnapshotBlock refuses ${name}`, async (t) => {
    const { put } = await withPending(t)
    t.regex(await put(change), expected)
  })
}

test('CompleteSnapshot refuses a wrong block count or checksum', async (t) => {
  const { put, complete } = await withPending(t)
  await put()
  t.regex(await complete({ ChangedBlocksCount: 2 }), /^ValidationException: ChangedBlocksCount/)
  t.regex(await complete({ Checksum: CHECKSUM }), /^ValidationException: The checksum of the snapshot/)
  t.is(await complete(), 'accepted')
})

test('a completed snapshot accepts no more blocks', async (t) => {
  const { put, complete } = await withPending(t)
  await put()
  await complete()
  t.regex(await put(), /^ValidationException/)
})

test('a block token is valid only for its own block', async (t) => {
  const { direct, put, complete, SnapshotId } = await withPending(t)
  for (const BlockIndex of [0, 7]) await put({ BlockIndex })
  await complete({ ChangedBlocksCount: 2 })
  const { Blocks } = await direct.call('ListSnapshotBlocks', { SnapshotId })
  const input = { SnapshotId, BlockToken: Blocks?.[1]?.BlockToken ?? '' }
  t.is((await direct.call('GetSnapshotBlock', { ...input, BlockIndex: 7 })).Checksum, CHECKSUM)
  t.regex(await direct.refusal('GetSnapshotBlock', { ...input, BlockIndex: 0 }), /^ValidationException/)
})

test('a child snapshot cannot be smaller than its parent, or choose its own encryption', async (t) => {
  const { direct, SnapshotId: ParentSnapshotId } = await withSnapshot(t)
  const start = (input: object) => direct.refusal('StartSnapshot', { ParentSnapshotId, VolumeSize: 2, ...input })
  t.regex(await start({ VolumeSize: 1 }), /^ValidationException/)
  t.regex(await start({ Encrypted: true }), /^ValidationException/)
  t.is(await start({}), 'accepted')
})

test('StartSnapshot returns the parent, also for a repeated request', async (t) => {
  const { direct, SnapshotId: ParentSnapshotId } = await withSnapshot(t)
  const input = { ParentSnapshotId, VolumeSize: 2, ClientToken: 'child' }
  t.like(await direct.call('StartSnapshot', input), { ParentSnapshotId })
  t.like(await direct.call('StartSnapshot', input), { ParentSnapshotId })
})

test('ListChangedBlocks refuses snapshots of different volumes', async (t) => {
  const { ec2, direct, newVolume, SnapshotId: FirstSnapshotId } = await withSnapshot(t)
  const { SnapshotId: SecondSnapshotId = '' } = await ec2.call('CreateSnapshot', { VolumeId: await newVolume() })
  t.regex(await direct.refusal('ListChangedBlocks', { FirstSnapshotId, SecondSnapshotId }), /^ValidationException/)
})
