import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import type { Primitives } from '@hsmlab/crypto'
import { type FileState, type NamedFile, sealedSecrets, stateAfter } from '@hsmlab/event-store'
import type { HasByteFiles, HasRandom } from '@hsmlab/ports'
import { nameOf, SECRETS } from '../keys/host-keys.ts'
import type { Blocks, EbsState } from '../state/state.ts'
import { BLOCK_BYTES } from './block-files.ts'

type Env = HasByteFiles &
  HasRandom &
  Readonly<{ engine: Pick<Primitives, 'sha256' | 'hkdfSha256' | 'aesGcm'>; rootKey: Uint8Array }>

/** `block` is the block index. It is omitted for the file that contains the data key of an attached volume. */
export type BlockHolder =
  Readonly<{ volumeId: string; block?: number }> | Readonly<{ snapshotId: string; block: number }>

/** The files of all blocks of all volumes and snapshots, and of the data keys of attached volumes. */
export const blockFilesIn = (env: Env, { volumes, snapshots }: EbsState): ReadonlyArray<NamedFile<BlockHolder>> => {
  const { files, engine, rootKey } = env
  const secrets = sealedSecrets(env, rootKey, SECRETS)
  const named = new Map<string, NamedFile<BlockHolder> & Readonly<{ holders: BlockHolder[] }>>()
  const add = (id: string, holder: BlockHolder, isIntact: (bytes: Uint8Array) => boolean): void => {
    const check = async (): Promise<FileState> => {
      const bytes = await files.read(id, 0, BLOCK_BYTES)
      if (E.isLeft(bytes)) return stateAfter(bytes.left)
      return isIntact(bytes.right) ? 'sound' : 'damaged'
    }
    named.getOrInsertComputed(id, () => ({ id, holders: [], check })).holders.push(holder)
  }
  const addBlocks = (blocks: Blocks, holderOf: (block: number) => BlockHolder): void => {
    for (const [block, { file, sum }] of blocks.entries())
      add(file, holderOf(block), (bytes) => toBase64(engine.sha256(bytes)) === sum)
  }
  for (const { volumeId, blocks, attachments } of volumes.values()) {
    addBlocks(blocks, (block) => ({ volumeId, block }))
    for (const { hostKey } of attachments) {
      if (hostKey !== undefined)
        add(hostKey, { volumeId }, (bytes) => secrets.open(nameOf(volumeId), bytes) !== undefined)
    }
  }
  for (const { snapshotId, blocks } of snapshots.values()) addBlocks(blocks, (block) => ({ snapshotId, block }))
  return [...named.values()]
}
