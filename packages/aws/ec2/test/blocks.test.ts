import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { BLOCK_BYTES } from '../src/ebs/blocks/block-files.ts'
import { attached, memoryEbs } from './support/memory-ebs.ts'

const bytes = (text: string): Uint8Array => new TextEncoder().encode(text)
const done = E.right(undefined)

test('an acknowledged write survives a restart, and unwritten bytes read as zeros', async (t) => {
  const world = memoryEbs()
  const first = await world.open(true)
  const { VolumeId } = await attached(first)
  t.deepEqual(await first.volumes.write(VolumeId, BLOCK_BYTES + 3, bytes('hello')), done)
  await first.close()
  const second = await world.open(false)
  t.deepEqual(await second.volumes.read(VolumeId, BLOCK_BYTES, 10), E.right(bytes('\0\0\0hello\0\0')))
  t.deepEqual(await second.volumes.read(VolumeId, 0, 2), E.right(bytes('\0\0')))
  await second.close()
})

test('concurrent writes to different ranges of one block are all kept', async (t) => {
  const ebs = await memoryEbs().open(true)
  const { VolumeId } = await attached(ebs)
  await Promise.all([...'abcdef'].map((letter, i) => ebs.volumes.write(VolumeId, i, bytes(letter))))
  t.deepEqual(await ebs.volumes.read(VolumeId, 0, 6), E.right(bytes('abcdef')))
  await ebs.close()
})

test('a write to a full disk fails with its cause, keeps the old bytes, and leaves no file behind', async (t) => {
  const world = memoryEbs()
  const ebs = await world.open(true)
  const { VolumeId } = await attached(ebs)
  await ebs.volumes.write(VolumeId, 0, bytes('old'))
  world.files.fail({ _tag: 'StoreFull' })
  const refused = await ebs.volumes.write(VolumeId, 0, bytes('new'))
  t.regex(E.isLeft(refused) ? refused.left.message : '', /the disk is full/)
  world.files.fail(undefined)
  // The log cannot be written either, so its content is unknown until it is reopened.
  world.setFull(true)
  t.true(E.isLeft(await ebs.volumes.write(VolumeId, 0, bytes('new'))))
  world.setFull(false)
  await ebs.close()
  const again = await world.open(false)
  t.deepEqual(await again.volumes.read(VolumeId, 0, 3), E.right(bytes('old')))
  t.is(world.files.kept.size, 1)
  await again.close()
})

test('a volume, its snapshot and a snapshot copy share files until all three are deleted', async (t) => {
  const world = memoryEbs()
  const ebs = await world.open(true)
  const { VolumeId, InstanceId } = await attached(ebs)
  await ebs.volumes.write(VolumeId, 0, bytes('first'))
  const { SnapshotId } = await ebs.ask<Readonly<{ SnapshotId: string }>>('CreateSnapshot', { VolumeId })
  t.is(world.files.kept.size, 1)
  await ebs.volumes.write(VolumeId, 0, bytes('later'))
  t.is(world.files.kept.size, 2)

  const copy = await attached(ebs, { SnapshotId, Size: undefined })
  t.deepEqual(await ebs.volumes.read(copy.VolumeId, 0, 5), E.right(bytes('first')))
  await ebs.ask('DeleteSnapshot', { SnapshotId })
  t.is(world.files.kept.size, 2)
  await ebs.ask('DetachVolume', { VolumeId, InstanceId })
  await ebs.ask('DeleteVolume', { VolumeId })
  t.is(world.files.kept.size, 1)
  t.deepEqual(await ebs.volumes.read(copy.VolumeId, 0, 5), E.right(bytes('first')))
  await ebs.close()
})

test('a block that was altered on disk cannot be read', async (t) => {
  const world = memoryEbs()
  const ebs = await world.open(true)
  const { VolumeId } = await attached(ebs)
  await ebs.volumes.write(VolumeId, 0, bytes('true'))
  const [file] = world.files.kept.values()
  file?.set([0, 0, 0])
  const read = await ebs.volumes.read(VolumeId, 0, 4)
  t.regex(E.isLeft(read) ? read.left.message : '', /damaged on the disk/)
  await ebs.close()
})
