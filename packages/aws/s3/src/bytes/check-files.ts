import * as E from 'fp-ts/lib/Either.js'
import { equalBytes } from '@hsmlab/base'
import type { Primitives } from '@hsmlab/crypto'
import { type FileState, type NamedFile, stateAfter } from '@hsmlab/event-store'
import type { HasByteFiles, HasChecksums } from '@hsmlab/ports'
import { ownDataKey } from '../encryption/data-keys.ts'
import type { Seal } from '../state/events.ts'
import { textOf } from '../state/key-order.ts'
import type { S3State } from '../state/state.ts'
import { versionsOf } from '../state/versions.ts'
import { CHUNK_BYTES, chunkForm, sealedSize } from './chunk-form.ts'
import { startFileSum, SUM_BYTES } from './file-sum.ts'
import type { StoredBytes } from './object-files.ts'

type Env = HasByteFiles &
  Pick<HasChecksums, 'startChecksum'> &
  Readonly<{ engine: Pick<Primitives, 'hkdfSha256' | 'aesGcm'>; rootKey: Uint8Array }>

/** `uploadId` is set if the file is a part of an incomplete upload. */
export type ObjectHolder = Readonly<{ bucket: string; key: string; versionId?: string; uploadId?: string }>

type Piece = Readonly<{ file: string; size: number; seal: Seal | undefined }>

const READ_BYTES = 1 << 20

/** Files written by hsmlab 0.2.0 have no checksum. Those that use SSE-S3 are verified by decrypting them instead. */
const checkChunks = async ({ engine, rootKey, files }: Env, { file, size }: Piece): Promise<FileState> => {
  const { sealedBytes, open } = chunkForm(engine, [ownDataKey(engine, rootKey)], file)
  const count = Math.ceil(size / CHUNK_BYTES)
  for (let index = 0; index < count; index += 1) {
    const sealed = await files.read(file, index * sealedBytes, sealedBytes)
    if (E.isLeft(sealed)) return stateAfter(sealed.left)
    if (open(index, index === count - 1, sealed.right) === undefined) return 'damaged'
  }
  return 'sound'
}

const check = async (env: Env, piece: Piece): Promise<FileState> => {
  const end = sealedSize(piece.size, piece.seal?.type === 'aws:kms:dsse' ? 2 : 1)
  // Reads the last byte of the chunks, the checksum, and one more byte to detect trailing data.
  const tail = await env.files.read(piece.file, end - 1, SUM_BYTES + 2)
  if (E.isLeft(tail)) return stateAfter(tail.left)
  if (tail.right.length === 1) return piece.seal === undefined ? checkChunks(env, piece) : 'unchecked'
  const sum = await startFileSum(env, piece.file)
  for (let at = 0; at < end; at += READ_BYTES) {
    const bytes = await env.files.read(piece.file, at, Math.min(READ_BYTES, end - at))
    if (E.isLeft(bytes)) return stateAfter(bytes.left)
    sum.update(bytes.right)
  }
  return equalBytes(sum.digest(), tail.right.subarray(1)) ? 'sound' : 'damaged'
}

/** The files of all versions of all objects, and of the parts of uploads. */
export const objectFilesIn = (env: Env, { buckets, uploads }: S3State): ReadonlyArray<NamedFile<ObjectHolder>> => {
  const named: Array<NamedFile<ObjectHolder>> = []
  const add = (holder: ObjectHolder, seal: Seal | undefined, pieces: Iterable<StoredBytes>): void => {
    for (const { file, size } of pieces) {
      if (file !== undefined) named.push({ id: file, holders: [holder], check: () => check(env, { file, size, seal }) })
    }
  }
  for (const { name: bucket, objects } of buckets.values()) {
    for (const [bytes, versions] of objects.entries()) {
      for (const version of versionsOf(versions)) {
        if (version.isMarker === true) continue
        const { versionId, seal, parts = [version] } = version
        add({ bucket, key: textOf(bytes), ...(versionId !== undefined && { versionId }) }, seal, parts)
      }
    }
  }
  for (const { bucket, key, uploadId, seal, parts } of uploads.values())
    add({ bucket, key, uploadId }, seal, parts.values())
  return named
}
