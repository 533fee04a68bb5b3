import { refuse } from '@hsmlab/aws-front'
import * as E from 'fp-ts/lib/Either.js'
import { isoTime } from '@hsmlab/base'
import { type Collection, selectPage, pageResponse } from '../../network/described.ts'
import type { FilterValues } from '../../network/filters.ts'
import { tagsFault } from '../../network/tagging.ts'
import { tagsIn } from '../../network/ec2-call.ts'
import type { AccountRegion } from '@hsmlab/domain/cluster'
import { zoneIdOf } from '../../network/zones.ts'
import { askAbout, askToMake } from '../asks.ts'
import { change, decided, type Ebs, type Rows, settled } from '../ebs.ts'
import { isToEncrypt } from '../keys/wanted-key.ts'
import { incorrectState, invalid } from '../refusals.ts'
import { ownedBy } from '../state/find.ts'
import { defaultsAt, type Volume } from '../state/state.ts'
import { zoneOf } from '../zones.ts'
import { findVolume, missingVolume } from './find-volume.ts'
import { shapeOf } from './kinds.ts'
import { makeVolume } from './make-volume.ts'
import { createdView, modificationView, statusOf, volumeView } from './views.ts'

const FILTERS: FilterValues<Volume> = {
  'attachment.attach-time': ({ attachments }) => attachments.map(({ at }) => isoTime(at)),
  'attachment.delete-on-termination': ({ attachments }) =>
    attachments.map(({ endsWithInstance = false }) => String(endsWithInstance)),
  'attachment.device': ({ attachments }) => attachments.map(({ device }) => device),
  'attachment.instance-id': ({ attachments }) => attachments.map(({ instanceId }) => instanceId),
  'attachment.status': ({ attachments }) => attachments.map(() => 'attached'),
  'availability-zone': ({ zone }) => zone,
  'availability-zone-id': ({ zone }) => zoneIdOf(zone),
  'create-time': ({ at }) => isoTime(at),
  encrypted: ({ seal }) => String(seal !== undefined),
  'fast-restored': () => 'false',
  'multi-attach-enabled': ({ isShared = false }) => String(isShared),
  'operator.managed': () => 'false',
  'operator.principal': () => [],
  size: ({ size }) => String(size),
  'snapshot-id': ({ snapshotId = '' }) => snapshotId,
  status: statusOf,
  'volume-id': ({ volumeId }) => volumeId,
  'volume-type': ({ kind }) => kind,
}

export const volumeRows = (
  ebs: Ebs,
): Rows<
  | 'CreateVolume'
  | 'DeleteVolume'
  | 'DescribeVolumes'
  | 'DescribeVolumeStatus'
  | 'DescribeVolumeAttribute'
  | 'ModifyVolume'
  | 'DescribeVolumesModifications'
> => {
  const owned = (scope: AccountRegion, isListed?: (volume: Volume) => boolean): Collection<Volume> =>
    ownedBy(ebs.log.state(), 'volumes', scope, isListed)
  const kindOf = (ids: ReadonlyArray<string> | undefined) => ({
    ids,
    missing: 'InvalidVolume.NotFound',
    filters: FILTERS,
    idOf: ({ volumeId }: Volume) => volumeId,
  })
  /** The error for a volume whose creation failed includes the reason. */
  const unknownIn = (ids: ReadonlyArray<string> | undefined) => {
    const failed = ids?.find((id) => ebs.failures.has(id))
    return failed === undefined ? undefined : missingVolume(ebs, failed)
  }

  return {
    CreateVolume: {
      asks: (input, call) => {
        const { SnapshotId: snapshotId, Size: size, VolumeType: kind = 'gp2', Iops: iops } = input
        const state = ebs.log.state()
        const source = snapshotId === undefined ? undefined : state.snapshots.get(snapshotId)
        const encrypts = isToEncrypt(input, defaultsAt(state, call.caller.accountRegion), source?.seal)
        const context = {
          'ec2:Encrypted': String(encrypts),
          'ec2:VolumeType': kind,
          ...((size ?? source?.size) !== undefined && { 'ec2:VolumeSize': String(size ?? source?.size) }),
          ...(iops !== undefined && { 'ec2:VolumeIops': String(iops) }),
        }
        return [
          ...askToMake(call, 'CreateVolume', 'volume', tagsIn(input), context),
          ...(snapshotId === undefined ? [] : [askAbout(ebs, call, 'CreateVolume', snapshotId)]),
        ]
      },
      run: async (input, call) => {
        const tags = tagsIn(input)
        const fault = tagsFault(tags)
        if (fault !== undefined) return invalid(fault)
        if (input.OutpostArn !== undefined) return invalid('There are no Outposts here: leave out OutpostArn.')
        const zone = zoneOf(input, call)
        if (E.isLeft(zone)) return zone
        const created = await makeVolume(ebs, { ...input, zone: zone.right, tags, token: input.ClientToken }, call)
        return E.isLeft(created) ? created : E.right(createdView(created.right, ebs.now()))
      },
    },
    DeleteVolume: {
      asks: ({ VolumeId: id }, call) => [askAbout(ebs, call, 'DeleteVolume', id)],
      run: async ({ VolumeId: id }, { caller }) => {
        let files: ReadonlyArray<string> = []
        const done = await change(ebs, (state) => {
          const found = findVolume(ebs, state, caller.accountRegion, id)
          if (E.isLeft(found)) return found
          const [attached] = found.right.attachments
          if (attached !== undefined) {
            return refuse('VolumeInUse', `Volume ${id} is currently attached to ${attached.instanceId}`)
          }
          files = [...found.right.blocks.values()].map(({ file }) => file)
          return decided([{ type: 'VolumeDeleted', volumeId: id }], {})
        })
        if (E.isRight(done)) await ebs.sweep(files)
        return done
      },
    },
    DescribeVolumes: {
      run: (input, { caller }) =>
        unknownIn(input.VolumeIds) ??
        settled(
          ebs,
          pageResponse('Volumes', selectPage(input, owned(caller.accountRegion), kindOf(input.VolumeIds), volumeView)),
        ),
    },
    DescribeVolumeStatus: {
      run: (input, { caller }) => {
        const view = ({ volumeId, zone }: Volume) => ({
          VolumeId: volumeId,
          AvailabilityZone: zone,
          AvailabilityZoneId: zoneIdOf(zone),
          VolumeStatus: {
            Status: 'ok' as const,
            Details: [
              { Name: 'io-enabled' as const, Status: 'passed' },
              { Name: 'io-performance' as const, Status: 'not-applicable' },
            ],
          },
          Actions: [],
          Events: [],
        })
        const found = selectPage(input, owned(caller.accountRegion), kindOf(input.VolumeIds), view)
        return settled(ebs, pageResponse('VolumeStatuses', found))
      },
    },
    DescribeVolumeAttribute: {
      asks: ({ VolumeId: id }, call) => [askAbout(ebs, call, 'DescribeVolumeAttribute', id)],
      run: ({ VolumeId: id, Attribute: attribute }, { caller }) => {
        const found = findVolume(ebs, ebs.log.state(), caller.accountRegion, id)
        if (E.isLeft(found)) return found
        const output = attribute === 'autoEnableIO' ? { AutoEnableIO: { Value: false } } : { ProductCodes: [] }
        return settled(ebs, E.right({ VolumeId: id, ...output }))
      },
    },
    ModifyVolume: {
      asks: ({ VolumeId: id }, call) => [askAbout(ebs, call, 'ModifyVolume', id)],
      run: (input, { caller }) =>
        change(ebs, (state) => {
          const found = findVolume(ebs, state, caller.accountRegion, input.VolumeId)
          if (E.isLeft(found)) return found
          const volume = found.right
          const { VolumeType: kind = volume.kind, Size: size = volume.size } = input
          if (size < volume.size) return invalid(`New size cannot be smaller than existing size (${volume.size}GiB)`)
          const isSameKind = kind === volume.kind && kind !== 'gp2'
          const shape = shapeOf({
            kind,
            size,
            iops: input.Iops ?? (isSameKind ? volume.iops : undefined),
            throughput: input.Throughput ?? (isSameKind ? volume.throughput : undefined),
            isShared: input.MultiAttachEnabled ?? volume.isShared,
          })
          if (E.isLeft(shape)) return shape
          if (volume.attachments.length > 1 && shape.right.isShared !== true) {
            return incorrectState(`Volume ${volume.volumeId} is attached to several instances.`)
          }
          const event = { type: 'VolumeModified', volumeId: volume.volumeId, ...shape.right } as const
          const { type: _type, ...next } = event
          const before = { ...volume, volumeId: volume.volumeId }
          const view = modificationView({ ...volume, ...next, modification: { at: ebs.now(), before } })
          return decided([event], {
            VolumeModification: { ...view, ModificationState: 'modifying', Progress: 0 } as const,
          })
        }),
    },
    DescribeVolumesModifications: {
      run: (input, { caller }) => {
        const all = owned(caller.accountRegion, ({ modification }) => modification !== undefined)
        const filters: FilterValues<Volume> = {
          'volume-id': ({ volumeId }) => volumeId,
          'modification-state': () => 'completed',
          'target-size': ({ size }) => String(size),
          'target-volume-type': ({ kind }) => kind,
          'target-iops': ({ iops = '' }) => String(iops),
          'original-size': ({ modification }) => String(modification?.before.size ?? ''),
          'original-volume-type': ({ modification }) => modification?.before.kind ?? '',
          'original-iops': ({ modification }) => String(modification?.before.iops ?? ''),
          'start-time': ({ modification }) => isoTime(modification?.at ?? 0),
        }
        const kind = { ...kindOf(input.VolumeIds), missing: 'InvalidVolumeModification.NotFound', filters }
        return settled(ebs, pageResponse('VolumesModifications', selectPage(input, all, kind, modificationView)))
      },
    },
  }
}
