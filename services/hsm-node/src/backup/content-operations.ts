import * as E from 'fp-ts/lib/Either.js'
import { type Base64, fromBase64, toBase64 } from '@hsmlab/base'
import type { KeyMaterial } from '@hsmlab/crypto'
import { HSM_RETURN, type HsmEvent, type HsmIdentity } from '@hsmlab/domain/hsm'
import { sleep } from '@hsmlab/ports'
import { BACKUP_SIZE_MAX, backupTooLargeText, DELETED_KEYS_HINT } from '@hsmlab/protocol'
import { readBackup, writeBackup } from './backup.ts'
import { decodeClusterKey, privateBytesOf, signStaticKey } from '../keys/cluster-key.ts'
import { clusterKeyOf, contentOf, restoreEvents } from './content.ts'
import { type Hsm, type HsmResult, refusal } from '../device/hsm.ts'
import type { HsmEnv } from '../device/hsm-env.ts'
import type { HsmLog } from '../log/hsm-log.ts'
import type { Sealer } from '../keys/sealer.ts'

/** Appending this many keys takes about 5 ms. */
const RESTORE_SLICE_EVENTS = 128

/** Appends `events` and waits until the whole log is on the disk. Empty `events` only wait. */
export const commitEvents = async (log: HsmLog, events: ReadonlyArray<HsmEvent>): HsmResult<void> => {
  const committed = await log.commit({ events, reply: E.right(undefined) })
  if (E.isRight(committed)) return committed
  return refusal(committed.left.hsmReturn === HSM_RETURN.busy ? 'unready' : 'damaged', committed.left.message)
}

const interrupted = (work: 'backup' | 'restore') =>
  refusal('damaged', `The HSM was switched off or zeroized during the ${work}.`)

export type ContentOptions = Readonly<{
  log: HsmLog
  identity: HsmIdentity
  sealer: Sealer
  /** True once the HSM has synchronized its keys with its peers. */
  isServing: () => boolean
  /** True once the HSM has stopped or crashed. */
  hasEnded: () => boolean
}>

/** Control operations on the whole content of an HSM: install the cluster certificate, take and restore backups. */
export const contentOperations = (
  env: HsmEnv,
  { log, identity, sealer, isServing, hasEnded }: ContentOptions,
): Pick<Hsm, 'installClusterCertificate' | 'takeBackup' | 'restoreBackup'> &
  Readonly<{ isBackupTooLarge: () => boolean }> => {
  const { state } = log
  const { clusterId, hsmId, staticKey } = identity

  const signedStaticKey = async (clusterKey: KeyMaterial): Promise<Base64 | undefined> => {
    const signature = await signStaticKey(env.engine, clusterKey, { clusterId, hsmId, staticKey })
    return signature === undefined ? undefined : toBase64(signature)
  }

  const installClusterCertificate: Hsm['installClusterCertificate'] = async (certificate, trustAnchor) => {
    if (state.clusterCertificate === certificate && state.trustAnchor === trustAnchor) return commitEvents(log, [])
    if (state.phase !== 'UNINITIALIZED') return refusal('wrongCondition', 'The HSM is not waiting for a certificate.')
    const clusterKey = clusterKeyOf(state, sealer)
    const privateBytes = clusterKey === undefined ? undefined : privateBytesOf(clusterKey)
    const isOurs = privateBytes !== undefined && env.certificates.certifiesKey(certificate, privateBytes)
    if (clusterKey === undefined || !isOurs) {
      return refusal('wrongCondition', "The certificate does not certify this HSM's key.")
    }
    const staticSignature = await signedStaticKey(clusterKey)
    if (staticSignature === undefined) return refusal('damaged', "The cluster's key cannot be used.")
    if (state.phase !== 'UNINITIALIZED') return refusal('unready', 'Another certificate is being installed.')
    return commitEvents(log, [
      { type: 'ClusterCertificateStored', clusterCertificate: certificate, trustAnchor, staticSignature },
    ])
  }

  /** The controller retries, and a full backup takes seconds to encode. Tombstones stay, so only fewer keys can make it fit again. */
  let keysAtRefusal = Infinity
  const isBackupTooLarge = (): boolean => state.keys.size >= keysAtRefusal
  const tooLarge = () => refusal('wrongCondition', `${backupTooLargeText(state.tombstones.size)} ${DELETED_KEYS_HINT}`)

  const isGone = (): boolean => hasEnded() || state.phase === 'ZEROIZED'

  const takeBackup: Hsm['takeBackup'] = async (backupId) => {
    if (state.phase !== 'ACTIVE' || !isServing()) {
      return refusal('unready', 'The HSM has not caught up with its peers yet.')
    }
    if (isBackupTooLarge()) return tooLarge()
    const content = contentOf(state, sealer)
    if (content === undefined || state.maskingKeyId === undefined) return refusal('damaged', 'The HSM has no content.')
    const position = log.revision()
    const label = { backupId, clusterId, hsmId, maskingKeyId: state.maskingKeyId, position }
    // The audit takes the state at this event for the backup's content, so no other event may come between the two.
    const stored = await commitEvents(log, [{ type: 'BackupTaken', backupId }])
    if (E.isLeft(stored)) return stored
    const backup = await writeBackup(env, label, content)
    if (isGone()) return interrupted('backup')
    keysAtRefusal = backup.length > BACKUP_SIZE_MAX ? content.keys.length : Infinity
    if (backup.length > BACKUP_SIZE_MAX) return tooLarge()
    return E.right({ backup, position, counts: { keys: content.keys.length, users: content.users.length } })
  }

  /** Returns false if the log refuses a slice. A zeroization ends the restore, and its event must still be written. */
  const appendInSlices = async (events: Iterable<HsmEvent>): Promise<boolean> => {
    let slice: HsmEvent[] = []
    for (const event of events) {
      if (slice.length === RESTORE_SLICE_EVENTS) {
        if (log.append(slice)._tag !== 'Taken') return false
        slice = []
        await sleep(env.clock, 0)
        if (state.phase === 'ZEROIZED') return true
      }
      slice.push(event)
    }
    return log.append(slice)._tag === 'Taken'
  }

  const restore: Hsm['restoreBackup'] = async (backup) => {
    const opened = await readBackup(env, backup)
    if (opened === undefined) return refusal('damaged', 'The backup is damaged, or was made by HSMs of another maker.')
    if (state.phase === 'ACTIVE' && state.maskingKeyId === opened.label.maskingKeyId) return commitEvents(log, [])
    if (state.phase !== 'BLANK') return refusal('wrongCondition', 'The HSM has content already.')
    const clusterKey = decodeClusterKey(fromBase64(opened.content.clusterKey))
    const staticSignature = clusterKey === undefined ? undefined : await signedStaticKey(clusterKey)
    if (staticSignature === undefined) return refusal('damaged', "The backup's cluster key cannot be used.")
    if (isGone()) return interrupted('restore')
    // After a crash, the log has either the whole backup or nothing of it.
    await log.store.writeTogether(() => appendInSlices(restoreEvents(opened, sealer, staticSignature)))
    const stored = await commitEvents(log, [])
    return isGone() ? interrupted('restore') : stored
  }

  let isRestoring = false
  const restoreBackup: Hsm['restoreBackup'] = (backup) => {
    if (isRestoring) return Promise.resolve(refusal('unready', 'Another backup is being restored.'))
    isRestoring = true
    return restore(backup).finally(() => {
      isRestoring = false
    })
  }

  return { installClusterCertificate, takeBackup, restoreBackup, isBackupTooLarge }
}
