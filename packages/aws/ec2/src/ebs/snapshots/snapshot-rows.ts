import * as E from 'fp-ts/lib/Either.js'
import { type Call, refuse } from '@hsmlab/aws-front'
import { sortedMap, toAwsTags } from '@hsmlab/aws-kit'
import { fromBase64, isoTime } from '@hsmlab/base'
import { drawEc2Id } from '@hsmlab/domain/cluster'
import type * as aws from '../../model.ts'
import { selectPage, pageResponse } from '../../network/described.ts'
import type { FilterValues } from '../../network/filters.ts'
import { tagsFault } from '../../network/tagging.ts'
import { tagsIn } from '../../network/ec2-call.ts'
import { askAbout, askToMake } from '../asks.ts'
import { contentFrom, isKeyRefused, blockWriteEvents } from '../blocks/content.ts'
import { change, decided, type Ebs, type Rows, settled } from '../ebs.ts'
import { checkEncryptionRequest, defaultKeyOf, isToEncrypt } from '../keys/wanted-key.ts'
import { invalid, noSuchSnapshot } from '../refusals.ts'
import { ownedBy } from '../state/find.ts'
import { defaultsAt, type Snapshot } from '../state/state.ts'
import { findVolume } from '../volumes/find-volume.ts'
import { sealView } from '../volumes/views.ts'
import { completionOf, failureOf, findSnapshot, statusOf } from './find-snapshot.ts'

/** "Snapshots per Region" ("Amazon EBS quotas"). */
const SNAPSHOTS_MAX = 100_000
/** "Snapshots copies have an arbitrary source volume ID" ("CopySnapshot", Amazon EC2 API Reference). */
export const NO_VOLUME = 'vol-ffffffff'

const tooMany = refuse('SnapshotLimitExceeded', `A Region has at most ${SNAPSHOTS_MAX} snapshots.`)

export const snapshotRows = (
  ebs: Ebs,
): Rows<'CreateSnapshot' | 'CopySnapshot' | 'DeleteSnapshot' | 'DescribeSnapshots' | 'DescribeSnapshotAttribute'> => {
  /** An id derived from the data key, so volumes and snapshots that share a key have the same id. */
  const keyIdOf = ({ seal }: Snapshot): string | undefined => {
    if (seal === undefined) return undefined
    const hex = ebs.env.engine.sha256(fromBase64(seal.dataKey)).toHex()
    return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20, 32)].join('-')
  }
  const progressOf = (snapshot: Snapshot): string => (statusOf(ebs, snapshot) === 'completed' ? '100%' : '0%')
  const view = (snapshot: Snapshot): aws.Snapshot => ({
    SnapshotId: snapshot.snapshotId,
    VolumeId: snapshot.volumeId,
    VolumeSize: snapshot.size,
    OwnerId: snapshot.account,
    Description: snapshot.description,
    State: statusOf(ebs, snapshot),
    StateMessage: failureOf(snapshot, ebs.now()),
    Progress: progressOf(snapshot),
    StartTime: snapshot.at,
    CompletionTime: completionOf(ebs, snapshot),
    StorageTier: 'standard',
    TransferType: 'standard',
    DataEncryptionKeyId: keyIdOf(snapshot),
    Tags: toAwsTags(snapshot.tags),
    ...sealView(snapshot.seal),
  })
  const filters: FilterValues<Snapshot> = {
    description: ({ description }) => description,
    encrypted: ({ seal }) => String(seal !== undefined),
    'owner-alias': () => [],
    'owner-id': ({ account }) => account,
    progress: progressOf,
    'snapshot-id': ({ snapshotId }) => snapshotId,
    'start-time': ({ at }) => isoTime(at),
    status: (snapshot) => statusOf(ebs, snapshot),
    'storage-tier': () => 'standard',
    'transfer-type': () => 'standard',
    'volume-id': ({ volumeId }) => volumeId,
    'volume-size': ({ size }) => String(size),
  }
  const elsewhere = (call: Call, region: string): Call => {
    const { account } = call.caller.accountRegion
    return { ...call, caller: { ...call.caller, accountRegion: { account, region } } }
  }

  return {
    CreateSnapshot: {
      asks: (input, call) => [
        ...askToMake(call, 'CreateSnapshot', 'snapshot', tagsIn(input)),
        askAbout(ebs, call, 'CreateSnapshot', input.VolumeId),
      ],
      run: (input, { caller }) => {
        const tags = tagsIn(input)
        const fault = tagsFault(tags)
        if (fault !== undefined) return invalid(fault)
        const snapshotId = drawEc2Id(ebs.env.random, 'snap')
        return change(ebs, (state) => {
          const found = findVolume(ebs, state, caller.accountRegion, input.VolumeId)
          if (E.isLeft(found)) return found
          if (state.snapshots.size >= SNAPSHOTS_MAX) return tooMany
          const { volumeId, size, seal } = found.right
          const started = {
            ...caller.accountRegion,
            snapshotId,
            volumeId,
            size,
            description: input.Description ?? '',
            line: volumeId,
            tags,
            ...(seal && { seal }),
          }
          const output = view({ ...started, at: ebs.now(), writtenAt: 0, blocks: sortedMap(), written: new Set() })
          return decided(
            [
              { type: 'SnapshotStarted', ...started, blocksOf: volumeId },
              { type: 'SnapshotCompleted', snapshotId },
            ],
            output,
          )
        })
      },
    },
    CopySnapshot: {
      asks: (input, call) => [
        ...askToMake(call, 'CopySnapshot', 'snapshot', tagsIn(input)),
        askAbout(ebs, elsewhere(call, input.SourceRegion), 'CopySnapshot', input.SourceSnapshotId),
      ],
      run: async (input, call) => {
        const tags = tagsIn(input)
        const fault = tagsFault(tags)
        if (fault !== undefined) return invalid(fault)
        if (input.DestinationOutpostArn !== undefined || input.DestinationAvailabilityZone !== undefined) {
          return invalid('There are no Outposts and Local Zones here.')
        }
        const { accountRegion } = call.caller
        const sourceCall = elsewhere(call, input.SourceRegion)
        const state = ebs.log.state()
        const found = findSnapshot(state, sourceCall.caller.accountRegion, input.SourceSnapshotId, ebs)
        if (E.isLeft(found)) return found
        if (state.snapshots.size >= SNAPSHOTS_MAX) return tooMany
        const source = found.right
        const defaults = defaultsAt(state, accountRegion)
        const checked = checkEncryptionRequest(input, defaults, source.seal)
        if (E.isLeft(checked)) return checked
        const snapshotId = drawEc2Id(ebs.env.random, 'snap')
        // "If this parameter is not specified, your KMS key for Amazon EBS is used."
        const keyId = isToEncrypt(input, defaults, source.seal) ? (input.KmsKeyId ?? defaultKeyOf(defaults)) : undefined
        const content = await contentFrom(
          ebs,
          { context: snapshotId, keyId, source: { ...source, id: source.snapshotId } },
          call,
          sourceCall,
        )
        if (E.isLeft(content) && !isKeyRefused(content.left)) return E.left(content.left)
        const { seal, blocksOf, blocks } = E.isRight(content) ? content.right : { blocks: [] }
        const done = await change(ebs, ({ snapshots }) => {
          if (blocksOf !== undefined && !snapshots.has(blocksOf)) return noSuchSnapshot(blocksOf)
          const started = {
            type: 'SnapshotStarted',
            ...accountRegion,
            snapshotId,
            volumeId: NO_VOLUME,
            size: source.size,
            description: input.Description ?? '',
            line: snapshotId,
            tags,
            ...(seal && { seal }),
            ...(blocksOf !== undefined && { blocksOf }),
          } as const
          const end =
            E.isLeft(content) && isKeyRefused(content.left)
              ? ({
                  type: 'SnapshotFailed',
                  snapshotId,
                  message: `Given key ID is not accessible. ${content.left.error.message}`,
                } as const)
              : ({ type: 'SnapshotCompleted', snapshotId } as const)
          return decided([started, ...blockWriteEvents(snapshotId, blocks), end], {
            SnapshotId: snapshotId,
            Tags: toAwsTags(tags),
          })
        })
        if (blocks.length > 0) await ebs.sweep(blocks.map(({ file }) => file))
        return done
      },
    },
    DeleteSnapshot: {
      asks: ({ SnapshotId: id }, call) => [askAbout(ebs, call, 'DeleteSnapshot', id)],
      run: async ({ SnapshotId: snapshotId }, { caller }) => {
        let files: ReadonlyArray<string> = []
        const done = await change(ebs, (state) => {
          const found = findSnapshot(state, caller.accountRegion, snapshotId)
          if (E.isLeft(found)) return found
          files = [...found.right.blocks.values()].map(({ file }) => file)
          return decided([{ type: 'SnapshotDeleted', snapshotId }], {})
        })
        if (E.isRight(done)) await ebs.sweep(files)
        return done
      },
    },
    DescribeSnapshots: {
      run: (input, { caller }) => {
        const { account } = caller.accountRegion
        const isMeant = (ids: ReadonlyArray<string> | undefined): boolean =>
          ids === undefined || ids.length === 0 || ids.includes('self') || ids.includes(account)
        const own = ownedBy(ebs.log.state(), 'snapshots', caller.accountRegion)
        const all = isMeant(input.OwnerIds) && isMeant(input.RestorableByUserIds) ? own : []
        const kind = {
          ids: input.SnapshotIds,
          missing: 'InvalidSnapshot.NotFound',
          filters,
          idOf: ({ snapshotId }: Snapshot) => snapshotId,
        }
        return settled(ebs, pageResponse('Snapshots', selectPage(input, all, kind, view)))
      },
    },
    DescribeSnapshotAttribute: {
      asks: ({ SnapshotId: id }, call) => [askAbout(ebs, call, 'DescribeSnapshotAttribute', id)],
      run: ({ SnapshotId: id, Attribute: attribute }, { caller }) => {
        const found = findSnapshot(ebs.log.state(), caller.accountRegion, id)
        if (E.isLeft(found)) return found
        const output = attribute === 'productCodes' ? { ProductCodes: [] } : { CreateVolumePermissions: [] }
        return settled(ebs, E.right({ SnapshotId: id, ...output }))
      },
    },
  }
}
