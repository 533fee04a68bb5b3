import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, type Tagged, toBase64 } from '@hsmlab/base'
import type { Backup, TakenBackup } from '@hsmlab/domain/cluster'
import type { BackupId, CommandId, HsmId, AvailabilityZone } from '@hsmlab/domain'
import { sha256InSlices, storeReason } from '@hsmlab/ports'
import { BACKUP_CHUNK_SIZE_MAX, BACKUP_SIZE_MAX } from '@hsmlab/protocol'
import type { ControlFailure } from '@hsmlab/control-channel'
import type { ControllerEnv } from './controller-env.ts'
import type { HsmNodes } from './hsm-nodes.ts'
import type { Vault, VaultFailure } from './vault.ts'

type Source = Readonly<{ hsmId: HsmId; zone: AvailabilityZone }>

export type BackupFailure =
  | ControlFailure
  | VaultFailure
  /** The bytes from the hsm-node do not match the size or digest that it announced. */
  | Tagged<'BackupTransferFailed', { backupId: BackupId }>

export type StoredBackup = Pick<Backup, 'backupId' | 'size' | 'digest'>

type Carrier = Pick<ControllerEnv, 'clock' | 'engine'> & Readonly<{ hsmNodes: HsmNodes; vault: Vault }>
type Outcome<A> = Promise<E.Either<BackupFailure, A>>

const fetchBytes = async (
  { hsmNodes }: Carrier,
  { hsmId, zone }: Source,
  backupId: BackupId,
  size: number,
): Outcome<Uint8Array> => {
  const bytes = new Uint8Array(size)
  let offset = 0
  while (offset < size) {
    const chunk = await hsmNodes.ask(zone, 'readBackup', { hsmId, backupId, offset })
    if (E.isLeft(chunk)) return chunk
    const piece = fromBase64(chunk.right.bytes)
    if (piece.length === 0 || offset + piece.length > size) {
      return E.left({ _tag: 'BackupTransferFailed', backupId } as const)
    }
    bytes.set(piece, offset)
    offset += piece.length
  }
  return E.right(bytes)
}

/** Makes the HSM encrypt its content, and stores the result in the vault. */
export const takeBackup = async (carrier: Carrier, source: Source, backupId: BackupId): Outcome<TakenBackup> => {
  const { hsmId, zone } = source
  const commandId = backupId as string as CommandId
  const taken = await carrier.hsmNodes.ask(zone, 'takeBackup', { commandId, hsmId, backupId })
  if (E.isLeft(taken)) return taken
  const { size, digest, position, counts } = taken.right
  const failed = E.left({ _tag: 'BackupTransferFailed', backupId } as const)
  if (!Number.isSafeInteger(size) || size < 1 || size > BACKUP_SIZE_MAX) return failed
  const bytes = await fetchBytes(carrier, source, backupId, size)
  if (E.isLeft(bytes)) return bytes
  if (toBase64(await sha256InSlices(carrier, bytes.right)) !== digest) return failed
  const kept = await carrier.vault.put(backupId, bytes.right)
  return E.isLeft(kept) ? kept : E.right({ backupId, hsmId, size, digest, position, counts })
}

/** Sends a backup from the vault to an HSM, which restores it. */
export const restoreBackup = async (carrier: Carrier, target: Source, backup: StoredBackup): Outcome<void> => {
  const { hsmNodes, vault } = carrier
  const { hsmId, zone } = target
  const { backupId, size, digest } = backup
  const bytes = await vault.get(backup)
  if (E.isLeft(bytes)) return bytes
  for (let offset = 0; offset < size; offset += BACKUP_CHUNK_SIZE_MAX) {
    const piece = toBase64(bytes.right.subarray(offset, offset + BACKUP_CHUNK_SIZE_MAX))
    const written = await hsmNodes.ask(zone, 'writeBackup', { hsmId, backupId, offset, bytes: piece })
    if (E.isLeft(written)) return written
  }
  const commandId = `restore-${hsmId}` as CommandId
  const restored = await hsmNodes.ask(zone, 'restoreBackup', { commandId, hsmId, backupId, size, digest })
  return E.isLeft(restored) ? restored : E.right(undefined)
}

/** Copies the bytes too: the copy survives the deletion of its source. */
export const copyBackup = async (
  vault: Vault,
  source: StoredBackup,
  copyId: BackupId,
): Promise<E.Either<VaultFailure, void>> => {
  const bytes = await vault.get(source)
  return E.isLeft(bytes) ? bytes : vault.put(copyId, bytes.right)
}

/** One sentence for the log and for `StateMessage`. It contains no data from the backup. */
export const describeBackupFailure = (failure: BackupFailure): string => {
  switch (failure._tag) {
    case 'ControlRefused':
      return failure.refusal.message
    case 'HsmNodeUnreachable':
      return `The Availability Zone ${failure.availabilityZone} does not answer.`
    case 'BackupTransferFailed':
      return `${failure.backupId} was damaged on the way from its HSM.`
    case 'BackupDamaged':
      return `${failure.backupId} is damaged or missing in the vault.`
    case 'StoreLocked':
    case 'StoreMissing':
    case 'StoreDamaged':
    case 'StoreUnavailable':
      return `The vault cannot be read or written: ${storeReason(failure)}.`
    case 'StoreFull':
      return "The disk that holds the controller's backups is full."
  }
}
