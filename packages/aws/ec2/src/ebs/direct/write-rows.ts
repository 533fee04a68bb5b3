import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { fromAwsTags, toAwsTags } from '@hsmlab/aws-kit'
import { toBase64 } from '@hsmlab/base'
import { drawEc2Id } from '@hsmlab/domain/cluster'
import { tagsFault } from '../../network/tagging.ts'
import { askAbout, askToMake } from '../asks.ts'
import { BLOCK_BYTES, BLOCKS_PER_GIB } from '../blocks/block-files.ts'
import { change, decided, type Ebs } from '../ebs.ts'
import { defaultKeyOf } from '../keys/wanted-key.ts'
import { fileError } from '../refusals.ts'
import { NO_VOLUME } from '../snapshots/snapshot-rows.ts'
import type { Seal } from '../state/events.ts'
import { madeWith } from '../state/find.ts'
import { type Defaults, defaultsAt, type Snapshot } from '../state/state.ts'
import { findIn, openKeyOf } from './find-open.ts'
import type { StartSnapshotRequest, StartSnapshotResponse } from './model.ts'
import { invalid, keyRefused, noSuchSnapshot, passedOn } from './refusals.ts'
import { type DirectRows, ofEbs } from './rows.ts'

/** "The maximum size is 65536 GiB (64 TiB)." */
const SIZE_MAX = 65_536
const TIMEOUT_MINUTES = 60
const SUM_BYTES = 32

/** The KMS key for a new snapshot ("Encryption outcomes"), or `undefined` if it needs no new data key. */
const keyFor = (
  input: StartSnapshotRequest,
  parent: Snapshot | undefined,
  defaults: Defaults,
): Outcome<string | undefined> => {
  const { Encrypted: encrypted, KmsKeyArn: keyArn } = input
  if (parent !== undefined) {
    if (encrypted !== undefined || keyArn !== undefined) {
      return invalid('INVALID_PARAMETER_VALUE', 'Encrypted and KmsKeyArn cannot be specified with ParentSnapshotId.')
    }
    return parent.seal === undefined && defaults.isEncrypted
      ? invalid(
          'INVALID_PARAMETER_VALUE',
          'Encryption by default is enabled, and the parent snapshot is not encrypted.',
        )
      : E.right(undefined)
  }
  if (keyArn !== undefined && encrypted !== true) {
    return invalid('INVALID_PARAMETER_VALUE', 'KmsKeyArn requires Encrypted to be true.')
  }
  return E.right(encrypted === true || defaults.isEncrypted ? (keyArn ?? defaultKeyOf(defaults)) : undefined)
}

export const writeRows = (ebs: Ebs): DirectRows<'StartSnapshot' | 'PutSnapshotBlock' | 'CompleteSnapshot'> => {
  const view = (
    snapshot: Omit<Snapshot, 'blocks' | 'written' | 'writtenAt'>,
    parentId: string | undefined,
  ): StartSnapshotResponse => ({
    SnapshotId: snapshot.snapshotId,
    ParentSnapshotId: parentId,
    OwnerId: snapshot.account,
    Status: 'pending',
    StartTime: snapshot.at,
    VolumeSize: snapshot.size,
    BlockSize: BLOCK_BYTES,
    Description: snapshot.description,
    Tags: toAwsTags(snapshot.tags),
    ...(snapshot.seal === undefined ? { SseType: 'none' } : { KmsKeyArn: snapshot.seal.keyArn, SseType: 'sse-kms' }),
  })
  /** The SHA-256 of the concatenated checksums of the blocks from PutSnapshotBlock, in index order. */
  const sumOfSums = async (snapshot: Snapshot, dataKey: Uint8Array): Promise<Outcome<string>> => {
    const sums = new Uint8Array(snapshot.written.size * SUM_BYTES)
    for (const [place, index] of [...snapshot.written].sort((a, b) => a - b).entries()) {
      const block = snapshot.blocks.get(index)
      const bytes = block && (await ebs.blocks.read(dataKey, { index, ...block }))
      if (bytes !== undefined && E.isLeft(bytes)) return E.left(passedOn(fileError(bytes.left)))
      if (bytes !== undefined) sums.set(ebs.env.engine.sha256(bytes.right), place * SUM_BYTES)
    }
    return E.right(toBase64(ebs.env.engine.sha256(sums)))
  }

  return {
    StartSnapshot: {
      asks: ({ Tags, ParentSnapshotId: parent }, call) =>
        [
          ...askToMake(call, 'StartSnapshot', 'snapshot', fromAwsTags(Tags)),
          ...(parent === undefined ? [] : [askAbout(ebs, call, 'StartSnapshot', parent)]),
        ].map(ofEbs),
      run: async (input, call) => {
        const { accountRegion } = call.caller
        const { VolumeSize: size, ParentSnapshotId: parentId, ClientToken: token } = input
        const tags = fromAwsTags(input.Tags)
        const fault = tagsFault(tags)
        if (fault !== undefined) return invalid('INVALID_TAG', fault)
        if (size > SIZE_MAX) return invalid('INVALID_VOLUME_SIZE', `A snapshot has at most ${SIZE_MAX} GiB.`)
        const state = ebs.log.state()
        const [before] = madeWith(state, 'snapshots', accountRegion, token)
        if (before !== undefined) {
          return before.size === size
            ? E.right(view(before, parentId))
            : E.left({ code: 'ConflictException', message: 'The client token was used for another snapshot.' })
        }
        const parent = parentId === undefined ? undefined : findIn(ebs, state, call, parentId, 'completed')
        if (parent !== undefined && E.isLeft(parent)) return parent
        if (parent !== undefined && parent.right.size > size) {
          return invalid('INVALID_VOLUME_SIZE', `The parent snapshot has ${parent.right.size} GiB.`)
        }
        const keyId = keyFor(input, parent?.right, defaultsAt(state, accountRegion))
        if (E.isLeft(keyId)) return keyId
        const snapshotId = drawEc2Id(ebs.env.random, 'snap')
        let seal: Seal | undefined = parent?.right.seal
        if (keyId.right !== undefined) {
          const created = await ebs.kms.make(keyId.right, snapshotId, call)
          if (E.isLeft(created)) return keyRefused(created.left)
          seal = created.right
        }
        const started = {
          ...accountRegion,
          snapshotId,
          volumeId: parent?.right.volumeId ?? NO_VOLUME,
          size,
          description: input.Description ?? '',
          line: parent?.right.line ?? snapshotId,
          timeout: input.Timeout ?? TIMEOUT_MINUTES,
          tags,
          ...(seal && { seal }),
          ...(token !== undefined && { token }),
        }
        const done = await change(ebs, ({ snapshots }) => {
          if (parentId !== undefined && !snapshots.has(parentId)) return noSuchSnapshot(parentId)
          const shared = parentId === undefined ? {} : { blocksOf: parentId }
          return decided(
            [{ type: 'SnapshotStarted', ...started, ...shared }],
            view({ ...started, at: ebs.now() }, parentId),
          )
        })
        return E.mapLeft(passedOn)(done)
      },
    },
    PutSnapshotBlock: {
      hides: ['BlockData'],
      asks: ({ SnapshotId: id }, call) => [ofEbs(askAbout(ebs, call, 'PutSnapshotBlock', id))],
      run: async (input, call) => {
        const { SnapshotId: id, BlockIndex: index, DataLength: length, Checksum: wanted } = input
        const bytes = input.BlockData as unknown as Uint8Array
        const found = findIn(ebs, ebs.log.state(), call, id, 'pending')
        if (E.isLeft(found)) return found
        if (length !== BLOCK_BYTES || bytes.length !== BLOCK_BYTES) {
          return invalid('INVALID_BLOCK', `A block has ${BLOCK_BYTES} bytes, and this one ${bytes.length}.`)
        }
        if (index >= found.right.size * BLOCKS_PER_GIB) {
          return invalid('INVALID_BLOCK', `The last block of the snapshot is ${found.right.size * BLOCKS_PER_GIB - 1}.`)
        }
        const sum = toBase64(ebs.env.engine.sha256(bytes))
        if (sum !== wanted) return invalid('INVALID_BLOCK', `The checksum of the block is ${sum}, not ${wanted}.`)
        const dataKey = await openKeyOf(ebs, found.right, call)
        if (E.isLeft(dataKey)) return dataKey
        const stored = await ebs.blocks.store(dataKey.right, index, bytes)
        if (E.isLeft(stored)) return E.left(passedOn(fileError(stored.left)))
        let replaced: string | undefined
        const done = await change(ebs, (state) => {
          const still = findIn(ebs, state, call, id, 'pending')
          if (E.isLeft(still)) return still
          replaced = still.right.blocks.get(index)?.file
          const reply = { Checksum: sum, ChecksumAlgorithm: 'SHA256' as const }
          return decided([{ type: 'BlocksWritten', id, blocks: [stored.right] }], reply)
        })
        const left = E.isRight(done) ? replaced : stored.right.file
        if (left !== undefined) await ebs.sweep([left])
        return E.mapLeft(passedOn)(done)
      },
    },
    CompleteSnapshot: {
      asks: ({ SnapshotId: id }, call) => [ofEbs(askAbout(ebs, call, 'CompleteSnapshot', id))],
      run: async (input, call) => {
        const { SnapshotId: id, ChangedBlocksCount: count, Checksum: wanted } = input
        const found = findIn(ebs, ebs.log.state(), call, id, 'pending')
        if (E.isLeft(found)) return found
        const { size: written } = found.right.written
        if (count !== written) {
          return invalid(
            'INVALID_PARAMETER_VALUE',
            `ChangedBlocksCount is ${count}, and ${written} blocks were written.`,
          )
        }
        if (wanted !== undefined) {
          const dataKey = await openKeyOf(ebs, found.right, call)
          if (E.isLeft(dataKey)) return dataKey
          const sum = await sumOfSums(found.right, dataKey.right)
          if (E.isLeft(sum)) return sum
          if (sum.right !== wanted) {
            return invalid('INVALID_PARAMETER_VALUE', `The checksum of the snapshot is ${sum.right}, not ${wanted}.`)
          }
        }
        const done = await change(ebs, (state) => {
          const still = findIn(ebs, state, call, id, 'pending')
          if (E.isLeft(still)) return still
          return decided([{ type: 'SnapshotCompleted', snapshotId: id }], { Status: 'completed' as const })
        })
        return E.mapLeft(passedOn)(done)
      },
    },
  }
}
