import * as E from 'fp-ts/lib/Either.js'
import { rejection } from '@hsmlab/pkcs11'
import type { HsmDecision, HsmEvent } from './messages.ts'

/** Whether a client's event would change state that all HSMs of the cluster must share. Session keys are not shared. */
const isHeldBack = (event: HsmEvent): boolean => {
  switch (event.type) {
    case 'UserCreated':
    case 'UserDeleted':
    case 'UserReplicated':
    case 'PasswordChanged':
    case 'KeyGenerated':
    case 'KeyPairGenerated':
    case 'KeyCreated':
    case 'KeyChanged':
    case 'QuorumTokenIssued':
    case 'QuorumTokenApproved':
    case 'QuorumTokensDeleted':
    case 'QuorumValueSet':
    case 'TokenTimeoutsSet':
    case 'QuorumKeyRegistered':
    case 'TrustAnchorRegistered':
    case 'TrustAnchorDeregistered':
    case 'MtlsLevelSet':
      return true
    case 'KeyInserted':
    case 'KeyDeleted':
    case 'CertificateStored':
    case 'CertificateDeleted':
      return event.source === 'client'
    case 'HsmProvisioned':
    case 'HsmBooted':
    case 'HsmInitialized':
    case 'ClusterCertificateStored':
    case 'MembershipInstalled':
    case 'BackupTaken':
    case 'BackupRestoreStarted':
    case 'UserRestored':
    case 'BackupRestoreFinished':
    case 'QuorumPolicyRestored':
    case 'MtlsPolicyRestored':
    case 'HsmZeroized':
    case 'ChannelOpened':
    case 'OwnChannelOpened':
    case 'LoginSucceeded':
    case 'LoginRefused':
    case 'CommandRefused':
    case 'LoggedOut':
    case 'ApplicationFinalized':
    case 'HandlesReserved':
    case 'SessionKeyGenerated':
    case 'SessionKeyPairGenerated':
    case 'SessionKeyCreated':
    case 'SessionKeyDestroyed':
    case 'KeyWrapped':
    case 'KeyExtracted':
      return false
  }
}

const HELD_BACK = E.left(
  rejection(
    'CKR_FUNCTION_FAILED',
    'The cluster is in limited-write mode while the type of its HSMs changes.',
    'Wait until the cluster is ACTIVE again.',
  ),
)

/**
 * Restricts a decision during an HSM type change. Changes to token keys, their attributes, users, quorum and mTLS are refused. All other
 * operations continue ("Migrating from hsm1.medium to hsm2m.medium").
 */
export const inLimitedWrite = <Reply>(decision: HsmDecision<Reply>): HsmDecision<Reply> =>
  decision.events.some(isHeldBack) ? { events: [], reply: HELD_BACK } : decision
