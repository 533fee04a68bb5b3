import { type Base64, fromBase64, toBase64 } from '@hsmlab/base'
import { decodeKeyMaterial, type KeyMaterial } from '@hsmlab/crypto'
import type { HsmEvent, HsmState, UserRecord } from '@hsmlab/domain/hsm'
import type { BackupContent, OpenedBackup } from './backup.ts'
import { bySync } from '../keys/insert.ts'
import { PURPOSE, type Sealer } from '../keys/sealer.ts'

/**
 * The content for a backup, with this HSM's secrets unsealed. Records are immutable, so later events do not change the result. Returns
 * `undefined` if the HSM has no content.
 */
export const contentOf = (state: HsmState, sealer: Sealer): BackupContent | undefined => {
  const { sealedMaskingKey, sealedClusterKey, clusterCertificate, trustAnchor } = state
  if (sealedMaskingKey === undefined || sealedClusterKey === undefined) return undefined
  if (clusterCertificate === undefined || trustAnchor === undefined) return undefined
  const maskingKey = sealer.open(PURPOSE.maskingKey, sealedMaskingKey)
  const clusterKey = sealer.open(PURPOSE.clusterKey, sealedClusterKey)
  if (maskingKey === undefined || clusterKey === undefined) return undefined
  return {
    maskingKey: toBase64(maskingKey),
    clusterKey: toBase64(clusterKey),
    clusterCertificate,
    trustAnchor,
    users: [...state.users.values()].map((user) => openedUser(sealer, user)),
    keys: [...state.keys.values()],
    certificates: [...state.certificates.values()],
    tombstones: [...state.tombstones.values()],
    ...(state.quorum && { quorum: state.quorum }),
    ...(state.mtls && { mtls: state.mtls }),
  }
}

const NOTHING = '' as Base64

/** A user with an unsealed verifier, for transport. The transport must encrypt it. */
export const openedUser = (sealer: Sealer, user: UserRecord): UserRecord => {
  const { username, verifier } = user
  const bytes = verifier === NOTHING ? undefined : sealer.open(PURPOSE.verifier(username), verifier)
  return { ...user, verifier: bytes === undefined ? NOTHING : toBase64(bytes) }
}

/** A user from another HSM, with the verifier sealed by this HSM. */
export const resealedUser = (sealer: Sealer, user: UserRecord): UserRecord => {
  const { username, verifier } = user
  const sealed = verifier === NOTHING ? NOTHING : sealer.seal(PURPOSE.verifier(username), fromBase64(verifier))
  return { ...user, verifier: sealed }
}

const policyEvents = ({ quorum, mtls }: BackupContent): ReadonlyArray<HsmEvent> => [
  ...(quorum === undefined ? [] : [{ type: 'QuorumPolicyRestored', policy: quorum } as const]),
  ...(mtls === undefined ? [] : [{ type: 'MtlsPolicyRestored', policy: mtls } as const]),
]

/** The events that restore a backup. This HSM seals all secrets again under its own key. */
export const restoreEvents = function* (
  { label, content }: OpenedBackup,
  sealer: Sealer,
  staticSignature: Base64,
): Generator<HsmEvent> {
  yield {
    type: 'BackupRestoreStarted',
    backupId: label.backupId,
    maskingKeyId: label.maskingKeyId,
    sealedMaskingKey: sealer.seal(PURPOSE.maskingKey, fromBase64(content.maskingKey)),
    sealedClusterKey: sealer.seal(PURPOSE.clusterKey, fromBase64(content.clusterKey)),
    clusterCertificate: content.clusterCertificate,
    trustAnchor: content.trustAnchor,
    staticSignature,
  }
  for (const user of content.users) yield { type: 'UserRestored', ...resealedUser(sealer, user) }
  yield* policyEvents(content)
  for (const record of content.keys) yield { type: 'KeyInserted', ...bySync('backup'), record, superseded: [] }
  for (const record of content.certificates ?? []) yield { type: 'CertificateStored', ...bySync('backup'), record }
  for (const tombstone of content.tombstones) yield { type: 'KeyDeleted', ...bySync('backup'), tombstone }
  yield { type: 'BackupRestoreFinished', backupId: label.backupId }
}

/** The unsealed cluster key. `undefined` before the HSM has one, and after zeroization. */
export const clusterKeyOf = (state: HsmState, sealer: Sealer): KeyMaterial | undefined => {
  const bytes =
    state.sealedClusterKey === undefined ? undefined : sealer.open(PURPOSE.clusterKey, state.sealedClusterKey)
  return bytes === undefined ? undefined : decodeKeyMaterial(bytes)
}
