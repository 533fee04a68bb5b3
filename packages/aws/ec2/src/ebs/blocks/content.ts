import * as E from 'fp-ts/lib/Either.js'
import type { AwsError, Call } from '@hsmlab/aws-front'
import type { StoreFailure } from '@hsmlab/ports'
import type { Ebs } from '../ebs.ts'
import { filesFailed } from '../refusals.ts'
import type { Block, EbsEvent, Seal } from '../state/events.ts'
import type { Blocks } from '../state/state.ts'

/** The number of blocks that are re-encrypted concurrently. */
const AT_ONCE = 4
/** The maximum number of blocks in one log record. */
const BLOCKS_PER_EVENT = 1000

/** A volume or snapshot whose blocks are copied. */
export type Source = Readonly<{ id: string; blocks: Blocks; seal?: Seal | undefined }>

/** `blocksOf` is the source, if its blocks can be shared. `blocks` are the re-encrypted blocks. */
export type Content = Readonly<{ seal?: Seal; blocksOf?: string; blocks: ReadonlyArray<Block> }>

/** The log events that record these blocks. */
export const blockWriteEvents = (id: string, blocks: ReadonlyArray<Block>): ReadonlyArray<EbsEvent> =>
  Array.from({ length: Math.ceil(blocks.length / BLOCKS_PER_EVENT) }, (_, i) => ({
    type: 'BlocksWritten',
    id,
    blocks: blocks.slice(i * BLOCKS_PER_EVENT, (i + 1) * BLOCKS_PER_EVENT),
  }))

const rewrite = async (
  { blocks: store, sweep }: Ebs,
  { blocks }: Source,
  from: Uint8Array,
  to: Uint8Array,
): Promise<E.Either<StoreFailure, ReadonlyArray<Block>>> => {
  const all = blocks.toArray().map(([index, block]) => ({ index, ...block }))
  const done: Block[] = []
  for (let at = 0; at < all.length; at += AT_ONCE) {
    const stored = await Promise.all(
      all.slice(at, at + AT_ONCE).map(async (block) => {
        const bytes = await store.read(from, block)
        return E.isLeft(bytes) ? bytes : store.store(to, block.index, bytes.right)
      }),
    )
    done.push(...stored.flatMap((one) => (E.isRight(one) ? [one.right] : [])))
    const failed = stored.find(E.isLeft)
    if (failed !== undefined) {
      await sweep(done.map(({ file }) => file))
      return failed
    }
  }
  return E.right(done)
}

/** KMS refused the key. The request is accepted, but the resource is not created and the caller sees the failure later. */
export type KeyRefused = Readonly<{ _tag: 'KeyRefused'; error: AwsError }>
export const isKeyRefused = (why: KeyRefused | AwsError): why is KeyRefused => '_tag' in why
const keyRefused = (error: AwsError): E.Either<KeyRefused, never> => E.left({ _tag: 'KeyRefused', error })

/**
 * The blocks of a new volume or snapshot copy, and their encryption key. Without `keyId`, the source's KMS key is used, if it has one.
 * `sourceCall` decrypts the source's data key in the source's Region.
 */
export const contentFrom = async (
  ebs: Ebs,
  wanted: Readonly<{ context: string; keyId?: string | undefined; source?: Source | undefined }>,
  call: Call,
  sourceCall = call,
): Promise<E.Either<KeyRefused | AwsError, Content>> => {
  const { context, keyId, source } = wanted
  if (source === undefined) {
    if (keyId === undefined) return E.right({ blocks: [] })
    const seal = await ebs.kms.make(keyId, context, call)
    return E.isLeft(seal) ? keyRefused(seal.left) : E.right({ seal: seal.right, blocks: [] })
  }
  const { id: blocksOf, seal: before } = source
  const shared: Content = { blocksOf, blocks: [], ...(before && { seal: before }) }
  if (keyId === undefined) return E.right(shared)
  const keyArn = await ebs.kms.arnOfKey(keyId, call)
  if (E.isLeft(keyArn)) return keyRefused(keyArn.left)
  if (keyArn.right === before?.keyArn) return E.right(shared)
  const old = before === undefined ? E.right(ebs.ownKey) : await ebs.kms.open(before, sourceCall)
  if (E.isLeft(old)) return keyRefused(old.left)
  const created = await ebs.kms.makeOpen(keyArn.right, context, call)
  if (E.isLeft(created)) return keyRefused(created.left)
  const { seal, dataKey } = created.right
  const blocks = await rewrite(ebs, source, old.right, dataKey)
  return E.isLeft(blocks) ? filesFailed(blocks.left) : E.right({ seal, blocks: blocks.right })
}
