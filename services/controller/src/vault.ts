import * as E from 'fp-ts/lib/Either.js'
import { type Tagged, toBase64, utf8Bytes, utf8Text } from '@hsmlab/base'
import type { CryptoEngine } from '@hsmlab/crypto'
import type { BackupDigest } from '@hsmlab/domain/cluster'
import type { BackupId } from '@hsmlab/domain'
import { mayPass } from '@hsmlab/event-store'
import type { Problem } from '@hsmlab/operator-api'
import type { Disk, KeyValueStore, StoreFailure } from '@hsmlab/ports'

export type VaultFailure =
  | StoreFailure
  /** The backup is missing, or its size or digest is wrong. */
  | Tagged<'BackupDamaged', { backupId: BackupId }>

/** Stores backups, encrypted by the HSMs. `get` checks them against the digest on the controller's log. */
export interface Vault {
  /** Returns when the backup is durable. */
  readonly put: (backupId: BackupId, bytes: Uint8Array) => Promise<E.Either<VaultFailure, void>>
  /** Fails while a backup as large as the last refused one still cannot be stored. Writes nothing if the last `put` succeeded. */
  readonly checkWritable: () => Promise<E.Either<VaultFailure, void>>
  /** Whether the last write found the disk full. */
  readonly isFull: () => boolean
  readonly get: (backup: BackupDigest) => Promise<E.Either<VaultFailure, Uint8Array>>
  /** Reads the backups, and returns those that are missing or altered. */
  readonly verify: (backups: ReadonlyArray<BackupDigest>) => Promise<E.Either<VaultFailure, ReadonlyArray<BackupId>>>
  readonly remove: (backupId: BackupId) => Promise<E.Either<VaultFailure, void>>
  /** The backups that were missing or altered when the vault was opened. */
  readonly damaged: ReadonlySet<BackupId>
  readonly close: () => Promise<void>
}

type Hashes = Pick<CryptoEngine, 'startHash'>

/** The size of one stored piece of a backup. It keeps write batches small. */
const PIECE_BYTES = 262_144
const SEPARATOR = '/'
/** The character after `/`: ends the range of keys that begin with a backup's id and `/`. */
const AFTER_SEPARATOR = '0'

const pieceKey = (backupId: BackupId, index: number): Uint8Array =>
  utf8Bytes(`${backupId}${SEPARATOR}${String(index).padStart(8, '0')}`)

const piecesOf = (backupId: BackupId) => ({
  from: utf8Bytes(`${backupId}${SEPARATOR}`),
  to: utf8Bytes(`${backupId}${AFTER_SEPARATOR}`),
})

const PROBE_KEY = utf8Bytes('probe')

const EVERYTHING = { from: new Uint8Array(0), to: Uint8Array.of(0xff) }

/** Removes the pieces of unwanted backups in a range. */
const removePieces = async (
  store: KeyValueStore,
  range: Readonly<{ from: Uint8Array; to: Uint8Array }>,
  isUnwanted: (backupId: BackupId) => boolean,
): Promise<E.Either<StoreFailure, void>> => {
  const strays: Uint8Array[] = []
  const seen = await store.iterate(range, (entries) => {
    for (const { key } of entries) {
      if (isUnwanted((utf8Text(key)?.split(SEPARATOR)[0] ?? '') as BackupId)) strays.push(key.slice())
    }
  })
  if (E.isLeft(seen) || strays.length === 0) return seen
  return await store.batch(strays.map((key) => ({ type: 'del', key })))
}

/** Hashes a backup piece by piece, and passes each piece to `visit`. No step handles the whole backup. */
const checkBackup = async (
  store: KeyValueStore,
  hashes: Hashes,
  { backupId, size, digest }: BackupDigest,
  visit?: (piece: Uint8Array, offset: number) => void,
): Promise<E.Either<VaultFailure, void>> => {
  const hash = hashes.startHash('SHA-256')
  let length = 0
  const read = await store.iterate(piecesOf(backupId), (entries) => {
    for (const { value } of entries) {
      hash.update(value)
      if (length + value.length <= size) visit?.(value, length)
      length += value.length
    }
  })
  if (E.isLeft(read)) return read
  return length === size && toBase64(hash.digest()) === digest ? read : E.left({ _tag: 'BackupDamaged', backupId })
}

const readBackup = async (
  store: KeyValueStore,
  hashes: Hashes,
  backup: BackupDigest,
): Promise<E.Either<VaultFailure, Uint8Array>> => {
  const bytes = new Uint8Array(backup.size)
  const checked = await checkBackup(store, hashes, backup, (piece, offset) => bytes.set(piece, offset))
  return E.isLeft(checked) ? checked : E.right(bytes)
}

/** The backups that are missing or altered in a vault's store. Changes nothing, and fails if the store is unavailable. */
export const damagedBackups = async (
  store: KeyValueStore,
  hashes: Hashes,
  backups: ReadonlyArray<BackupDigest>,
): Promise<E.Either<VaultFailure, ReadonlyArray<BackupId>>> => {
  const damaged: BackupId[] = []
  for (const backup of backups) {
    const read = await checkBackup(store, hashes, backup)
    if (E.isLeft(read) && mayPass(read.left)) return read
    if (E.isLeft(read)) damaged.push(backup.backupId)
  }
  return E.right(damaged)
}

/** The problem of a reader that cannot check the backups. */
export const vaultProblem = ({ _tag: code }: VaultFailure): Problem => ({
  code,
  message:
    code === 'StoreFull'
      ? 'The store of backups cannot be opened, because its disk is full. Make room on that disk, and try again.'
      : 'The folder controller/backups cannot be read. Check its permissions, and see: hsmlab status',
})

/**
 * Opens the vault, and removes all backups but the `kept` ones: the controller may have died while it stored or deleted
 * a backup. It verifies the `ready` ones.
 */
export const openVault = async (
  disk: Disk,
  hashes: Hashes,
  kept: Pick<ReadonlySet<BackupId>, 'has'>,
  ready: ReadonlyArray<BackupDigest> = [],
): Promise<E.Either<StoreFailure, Vault>> => {
  const opened = await disk.open(true)
  if (E.isLeft(opened)) return opened
  const swept = await removePieces(opened.right, EVERYTHING, (backupId) => !kept.has(backupId))
  if (E.isLeft(swept)) {
    // The caller gets the first failure, even if closing fails too.
    void (await opened.right.close())
    return swept
  }
  let store: KeyValueStore | undefined = opened.right

  /** Closes the store after a failure, because its content is unknown then. The next use opens it again. */
  const withStore = async <A>(use: (store: KeyValueStore) => Promise<E.Either<VaultFailure, A>>) => {
    if (store === undefined) {
      const again = await disk.open(true)
      if (E.isLeft(again)) return again
      store = again.right
    }
    const used = await use(store)
    if (E.isLeft(used) && used.left._tag !== 'BackupDamaged') {
      // The caller gets the first failure, even if closing fails too.
      void (await store.close())
      store = undefined
    }
    return used
  }

  const put = async (store: KeyValueStore, backupId: BackupId, bytes: Uint8Array) => {
    for (let index = 0; index * PIECE_BYTES < bytes.length; index++) {
      const value = bytes.subarray(index * PIECE_BYTES, (index + 1) * PIECE_BYTES)
      const written = await store.batch([{ type: 'put', key: pieceKey(backupId, index), value }])
      if (E.isLeft(written)) return written
    }
    return E.right(undefined)
  }

  /** Needs as much space as a backup of `size` bytes, and leaves no entry. */
  const probe = (store: KeyValueStore, size: number) =>
    store.batch([
      { type: 'put', key: PROBE_KEY, value: new Uint8Array(size) },
      { type: 'del', key: PROBE_KEY },
    ])

  let refused: Readonly<{ size: number; failure: VaultFailure }> | undefined
  const write = async (
    size: number,
    use: (store: KeyValueStore, size: number) => Promise<E.Either<VaultFailure, void>>,
  ) => {
    const written = await withStore((open) => use(open, size))
    refused = E.isLeft(written) ? { size, failure: written.left } : undefined
    return written
  }

  const damaged = new Set<BackupId>()
  for (const backup of ready) {
    const read = await checkBackup(opened.right, hashes, backup)
    if (E.isLeft(read) && read.left._tag === 'BackupDamaged') damaged.add(backup.backupId)
  }

  return E.right({
    damaged,
    put: (backupId, bytes) => write(bytes.length, (open) => put(open, backupId, bytes)),
    checkWritable: async () => (refused === undefined ? E.right(undefined) : write(refused.size, probe)),
    isFull: () => refused?.failure._tag === 'StoreFull',
    get: (backup) => withStore((open) => readBackup(open, hashes, backup)),
    // A failed check leaves the store open, because a backup may be in progress.
    verify: async (backups) =>
      E.flatten(await withStore(async (open) => E.right(await damagedBackups(open, hashes, backups)))),
    remove: (backupId) => withStore((open) => removePieces(open, piecesOf(backupId), () => true)),
    close: async () => void (await store?.close()),
  })
}
