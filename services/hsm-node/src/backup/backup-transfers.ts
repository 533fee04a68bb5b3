import * as E from 'fp-ts/lib/Either.js'
import { invariant } from '@hsmlab/base'
import { BACKUP_CHUNK_SIZE_MAX, BACKUP_SIZE_MAX, type ControlRefusal } from '@hsmlab/protocol'
import { refusal } from '../device/hsm.ts'

/** The maximum number of concurrent uploads: one for each HSM being restored, plus some abandoned ones. */
const INCOMING_MAX = 4

/** Transfers backups between the HSMs of an hsm-node and the controller, in pieces. */
export interface BackupTransfers {
  /** Keeps one backup for download. The controller reads it before it asks for the next one. */
  readonly offer: (hsmId: string, backupId: string, backup: Uint8Array) => void
  /** Reading the last piece releases the backup. After a failed transfer, the controller takes a new one. */
  readonly read: (backupId: string, offset: number) => E.Either<ControlRefusal, Uint8Array>
  /** Pieces must come in order. A repeated piece changes nothing. */
  readonly write: (hsmId: string, backupId: string, offset: number, piece: Uint8Array) => E.Either<ControlRefusal, void>
  /** Returns the uploaded pieces and forgets them. */
  readonly take: (hsmId: string, backupId: string) => ReadonlyArray<Uint8Array> | undefined
  /** Forgets the backup of a removed HSM. */
  readonly forget: (hsmId: string) => void
}

/** An upload. It is keyed by `hsmId` too, because two HSMs may be restored from one backup at the same time. */
type IncomingBackup = {
  readonly hsmId: string
  readonly backupId: string
  readonly pieces: Uint8Array[]
  written: number
}

const isOffset = (offset: number): boolean => Number.isSafeInteger(offset) && offset >= 0

export const backupTransfers = (): BackupTransfers => {
  let incoming: ReadonlyArray<IncomingBackup> = []
  let offered: Readonly<{ hsmId: string; backupId: string; backup: Uint8Array }> | undefined

  const find = (hsmId: string, backupId: string): IncomingBackup | undefined =>
    incoming.find((each) => each.hsmId === hsmId && each.backupId === backupId)

  const incomingOf = (hsmId: string, backupId: string): IncomingBackup => {
    const known = find(hsmId, backupId)
    if (known !== undefined) return known
    const fresh: IncomingBackup = { hsmId, backupId, pieces: [], written: 0 }
    incoming = [...incoming, fresh].slice(-INCOMING_MAX)
    return fresh
  }

  return {
    offer: (hsmId, backupId, backup) => {
      invariant(backup.length <= BACKUP_SIZE_MAX, 'the backup of the largest HSM fits the limit for transfers')
      offered = { hsmId, backupId, backup }
    },
    read: (backupId, offset) => {
      if (offered?.backupId !== backupId) return refusal('wrongCondition', 'This zone does not hold that backup.')
      if (!isOffset(offset)) return refusal('malformed', 'The offset is outside the backup.')
      const { backup } = offered
      if (offset + BACKUP_CHUNK_SIZE_MAX >= backup.length) offered = undefined
      return E.right(backup.subarray(offset, offset + BACKUP_CHUNK_SIZE_MAX))
    },
    write: (hsmId, backupId, offset, piece) => {
      const transfer = incomingOf(hsmId, backupId)
      const end = offset + piece.length
      if (!isOffset(offset) || offset > transfer.written || end > BACKUP_SIZE_MAX) {
        return refusal('malformed', 'The pieces of a backup must come in order.')
      }
      if (offset < transfer.written) return E.right(undefined)
      transfer.pieces.push(piece)
      transfer.written = end
      return E.right(undefined)
    },
    take: (hsmId, backupId) => {
      const transfer = find(hsmId, backupId)
      incoming = incoming.filter((each) => each !== transfer)
      return transfer?.pieces
    },
    forget: (hsmId) => {
      incoming = incoming.filter((each) => each.hsmId !== hsmId)
      if (offered?.hsmId === hsmId) offered = undefined
    },
  }
}
