import * as E from 'fp-ts/lib/Either.js'
import { type Call, type Outcome, refuse } from '@hsmlab/aws-front'
import { drawEc2Id, type Tag } from '@hsmlab/domain/cluster'
import { contentFrom, isKeyRefused, blockWriteEvents } from '../blocks/content.ts'
import { change, decided, type Ebs } from '../ebs.ts'
import { checkEncryptionRequest, defaultKeyOf, isToEncrypt } from '../keys/wanted-key.ts'
import { invalid, noSuchSnapshot } from '../refusals.ts'
import type { EbsEventOf } from '../state/events.ts'
import { madeWith } from '../state/find.ts'
import { type Defaults, defaultsAt, type Snapshot } from '../state/state.ts'
import { findSnapshot } from '../snapshots/find-snapshot.ts'
import { noteFailure } from './find-volume.ts'
import { type Shape, shapeOf } from './kinds.ts'

type NewVolume = Omit<EbsEventOf<'VolumeCreated'>, 'type' | 'blocksOf'>

/** The parameters of a new volume, from CreateVolume or RunInstances. */
export type VolumeSpec = Readonly<{
  zone: string
  tags: ReadonlyArray<Tag>
  token?: string | undefined
  Size?: number | undefined
  SnapshotId?: string | undefined
  VolumeType?: string | undefined
  Iops?: number | undefined
  Throughput?: number | undefined
  MultiAttachEnabled?: boolean | undefined
  Encrypted?: boolean | undefined
  KmsKeyId?: string | undefined
}>

/** "If you specify a snapshot, the default is the snapshot size". A smaller size is refused. */
const sizeOf = ({ Size: size }: Pick<VolumeSpec, 'Size'>, source: Snapshot | undefined): Outcome<number> => {
  const given = size ?? source?.size
  if (given === undefined) return refuse('MissingParameter', 'The request must contain the parameter size/snapshot')
  return source !== undefined && given < source.size
    ? invalid(`Volume of ${given}GiB is smaller than snapshot '${source.snapshotId}', expect size >= ${source.size}GiB`)
    : E.right(given)
}

/** A repeated request has the same client token, and creates nothing. */
const madeBefore = (
  ebs: Ebs,
  { token, zone }: VolumeSpec,
  size: number,
  call: Call,
): Outcome<NewVolume> | undefined => {
  const [found] = madeWith(ebs.log.state(), 'volumes', call.caller.accountRegion, token)
  if (found === undefined) return undefined
  return found.zone === zone && found.size === size
    ? E.right(found)
    : refuse('IdempotentParameterMismatch', 'The client token was used for another volume.')
}

type VolumePlan = Readonly<{ shape: Shape; source: Snapshot | undefined; defaults: Defaults }>

/** Validates a request and computes the settings of the new volume, without creating it. */
export const planVolume = (ebs: Ebs, spec: Omit<VolumeSpec, 'zone' | 'tags'>, call: Call): Outcome<VolumePlan> => {
  const { accountRegion } = call.caller
  const { SnapshotId: snapshotId } = spec
  const state = ebs.log.state()
  const found = snapshotId === undefined ? undefined : findSnapshot(state, accountRegion, snapshotId, ebs)
  if (found !== undefined && E.isLeft(found)) return found
  const source = found?.right
  const size = sizeOf(spec, source)
  if (E.isLeft(size)) return size
  const shape = shapeOf({
    kind: spec.VolumeType ?? 'gp2',
    size: size.right,
    iops: spec.Iops,
    throughput: spec.Throughput,
    isShared: spec.MultiAttachEnabled,
  })
  if (E.isLeft(shape)) return shape
  const defaults = defaultsAt(state, accountRegion)
  const checked = checkEncryptionRequest(spec, defaults, source?.seal)
  return E.isLeft(checked) ? checked : E.right({ shape: shape.right, source, defaults })
}

/**
 * Creates a volume. If KMS refuses its key, the response still reports success but the volume never appears: "AWS authenticates the KMS key
 * asynchronously" ("CreateVolume", Amazon EC2 API Reference).
 */
export const makeVolume = async (ebs: Ebs, spec: VolumeSpec, call: Call): Promise<Outcome<NewVolume>> => {
  const { accountRegion } = call.caller
  const { zone, tags, token, SnapshotId: snapshotId, KmsKeyId } = spec
  const planned = planVolume(ebs, spec, call)
  if (E.isLeft(planned)) return planned
  const { shape, source, defaults } = planned.right
  const before = madeBefore(ebs, spec, shape.size, call)
  if (before !== undefined) return before

  const volumeId = drawEc2Id(ebs.env.random, 'vol')
  const encrypts = isToEncrypt(spec, defaults, source?.seal)
  // "Encrypted by the same key", unless the client specifies another key.
  const keyId = !encrypts ? undefined : (KmsKeyId ?? (source?.seal === undefined ? defaultKeyOf(defaults) : undefined))
  const created: NewVolume = {
    volumeId,
    ...accountRegion,
    zone,
    ...shape,
    tags,
    ...(token !== undefined && { token }),
    ...(snapshotId !== undefined && { snapshotId }),
  }
  const content = await contentFrom(
    ebs,
    { context: volumeId, keyId, source: source && { ...source, id: source.snapshotId } },
    call,
  )
  if (E.isLeft(content)) {
    if (!isKeyRefused(content.left)) return E.left(content.left)
    noteFailure(ebs, volumeId, content.left.error.message)
    return E.right({ ...created, seal: { keyArn: keyId ?? '', dataKey: '' as never, context: volumeId } })
  }
  const { seal, blocksOf, blocks } = content.right
  const volume = { ...created, ...(seal && { seal }) }
  const done = await change(ebs, ({ snapshots }) => {
    const again = madeBefore(ebs, spec, shape.size, call)
    if (again !== undefined) return E.isLeft(again) ? again : decided([], again.right)
    if (blocksOf !== undefined && !snapshots.has(blocksOf)) return noSuchSnapshot(blocksOf)
    const event = { type: 'VolumeCreated', ...volume, ...(blocksOf !== undefined && { blocksOf }) } as const
    return decided([event, ...blockWriteEvents(volumeId, blocks)], volume)
  })
  if (blocks.length > 0) await ebs.sweep(blocks.map(({ file }) => file))
  return done
}
