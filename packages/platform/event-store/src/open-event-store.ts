import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import type { Disk, KeyValueStore } from '@hsmlab/ports'
import type { EventStore, Replay } from './event-store.ts'
import type { OpenFailure } from './failure.ts'
import { HEAD_KEY } from './layout.ts'
import { type Mark, sealMark } from './mark.ts'
import type { HasDisk, LogContext } from './log-context.ts'
import { genesisHash, type Head } from './record.ts'
import { DOMAIN, type HasSha256, macUnder, sealUnder } from './seal.ts'
import type { Survey } from './survey.ts'
import { verifiedStore } from './verified-store.ts'
import { IDENTITY, type Opening, readCell, verifyLog } from './verify-log.ts'

export type LogOwner = Readonly<{
  /** 32 bytes, for this log only. It is separate from the sealing keys, so that the history stays verifiable without them. */
  macKey: Uint8Array
  /** The log's owner, which is bound into the hash chain. 1 to 64 printable ASCII characters. */
  identity: string
}>

export type OpenOptions = LogOwner &
  Readonly<{
    /** True only when the log's owner is created. Afterwards, a missing log is a failure and never an empty log. */
    create: boolean
    replay?: Replay
  }>

export type InspectedLog = Readonly<{
  head: Head
  /** How often the log was opened so far. */
  bootCounter: number
}>

/** Opens the store on disk. It is created only if no log has ever existed there. */
const openStore = async (disk: Disk, create: boolean, remembered: () => Opening<Mark | undefined>) => {
  const found = await disk.open(false)
  if (E.isRight(found) || found.left._tag !== 'StoreMissing') return found
  const cell = await remembered()
  if (E.isLeft(cell)) return cell
  if (cell.right !== undefined) return E.left({ _tag: 'LogMissing', remembered: cell.right.revision } as const)
  return create ? await disk.open(true) : found
}

/** Increments the stored boot counter, and deletes unusable entries. */
const recordBoot = async ({ disk, seal }: LogContext, store: KeyValueStore, mark: Mark, strays: Survey['strays']) => {
  const remembered = await disk.nvram.write(sealMark(seal, DOMAIN.cell, mark))
  if (E.isLeft(remembered)) return remembered
  return await store.batch([
    ...strays.map((key) => ({ type: 'del', key }) as const),
    { type: 'put', key: HEAD_KEY, value: sealMark(seal, DOMAIN.head, mark) },
  ])
}

const openVerified = async (context: LogContext, store: KeyValueStore, options: OpenOptions): Opening<EventStore> => {
  const verified = await verifyLog(context, store, options)
  if (E.isLeft(verified)) return verified
  const { head, snapshots, strays } = verified.right
  const bootCounter = verified.right.bootCounter + 1
  const mark = { ...head, previousRevision: head.revision, bootCounter, identity: context.identity }
  const booted = await recordBoot(context, store, mark, strays)
  if (E.isLeft(booted)) return booted
  return E.right(verifiedStore(context, store, { head, bootCounter, snapshots, snapshotsDropped: strays.length }))
}

export const contextOf = ({ disk, primitives }: HasDisk & HasSha256, { identity, macKey }: LogOwner): LogContext => {
  invariant(IDENTITY.test(identity), 'an identity is 1 to 64 printable ASCII characters')
  const env = { primitives }
  const genesis = genesisHash(env, identity)
  return { disk, primitives, identity, mac: macUnder(env, macKey), seal: sealUnder(env, macKey), genesis }
}

/**
 * Opens `identity`'s log and verifies it from its newest intact snapshot (or its genesis) to its head, and against the head file. Nothing
 * is repaired: if the log differs from what its owner acknowledged, the failure names the damage.
 */
export const openEventStore = async (
  env: HasDisk & HasSha256,
  options: OpenOptions,
): Promise<E.Either<OpenFailure, EventStore>> => {
  const context = contextOf(env, options)
  const store = await openStore(env.disk, options.create, () => readCell(context))
  if (E.isLeft(store)) return store
  const opened = await openVerified(context, store.right, options)
  // The caller gets the first failure, even if closing fails too.
  if (E.isLeft(opened)) void (await store.right.close())
  return opened
}

/**
 * Verifies a closed log as `openEventStore` does, but leaves the boot counter and damaged snapshots unchanged. It is for tools that replay
 * the history while the owner is not running. With `replaysRolledBack`, a log that has lost its end still fails, but `replay` first receives
 * the remaining records.
 */
export const inspectLog = async (
  env: HasDisk & HasSha256,
  options: LogOwner & Readonly<{ replay?: Replay; replaysRolledBack?: boolean }>,
): Promise<E.Either<OpenFailure, InspectedLog>> => {
  const context = contextOf(env, options)
  const store = await openStore(env.disk, false, () => readCell(context))
  if (E.isLeft(store)) return store
  const verified = await verifyLog(context, store.right, { ...options, create: false })
  const closed = await store.right.close()
  if (E.isLeft(verified)) return verified
  if (E.isLeft(closed)) return closed
  const { head, bootCounter } = verified.right
  return E.right({ head, bootCounter })
}
