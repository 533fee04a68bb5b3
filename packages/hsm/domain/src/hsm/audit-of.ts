import type { AuditRecord } from '../audit/audit-record.ts'
import { AUDIT_OPCODE, type AuditOpcode, type UserType } from '../audit/opcodes.ts'
import type { HsmId } from '../identifiers.ts'
import type { HsmFact, HsmRole, KeyOrigin } from './messages.ts'

/** The state that is needed to derive an HSM's next audit record. */
export type AuditCursor = Readonly<{ hsmId: HsmId | undefined; sequence: number; rebootCounter: number }>

export const firstAuditCursor: AuditCursor = { hsmId: undefined, sequence: 0, rebootCounter: 0 }

const USER_TYPES: Readonly<Record<HsmRole, UserType>> = {
  PRECO: 'CN_CRYPTO_PRE_OFFICER',
  admin: 'CN_CRYPTO_OFFICER',
  'crypto-user': 'CN_CRYPTO_USER',
  'appliance-user': 'CN_APPLIANCE_USER',
}

/** "Interpreting AWS CloudHSM audit logs". */
const RESPONSE_TEXTS: Readonly<Record<number, string>> = {
  0: 'SUCCESS',
  157: "user isn't initialized or user with this name doesn't exist",
  163: 'RET_USER_LOGIN_FAILURE',
}

/** AWS publishes codes only for failed logins, so every other refusal gets this one. */
const REFUSED = 255

type Entry = Readonly<{
  opcode: AuditOpcode
  session?: number
  hsmReturn?: number
  responseText?: string
  user?: Readonly<{ username: string; role: HsmRole }>
  keyHandle?: number
  publicKeyHandle?: number
}>

const keyEntry = (opcode: AuditOpcode, session: number, keyHandle: number): Entry => ({
  opcode,
  session,
  keyHandle,
  publicKeyHandle: 0,
})

/**
 * AES unwrapping has its own audit record, which names the wrapping key. A plaintext import is logged as an unwrap too, except for public
 * keys ("AWS CloudHSM audit log reference").
 */
const creationEntries = (
  session: number,
  { by, through, aesWrap }: KeyOrigin,
  handle: number,
): ReadonlyArray<Entry> => {
  if (by === 'derive') return [keyEntry('CN_DERIVE_KEY', session, handle)]
  const isWrapped = by === 'unwrap' || (by === 'import' && through !== 0)
  if (!isWrapped) return [keyEntry('CN_CREATE_OBJECT', session, handle)]
  const unwrapped = keyEntry('CN_UNWRAP_KEY', session, handle)
  return aesWrap ? [keyEntry('CN_NIST_AES_WRAP', session, through), unwrapped] : [unwrapped]
}

const creationOf = (role: HsmRole): AuditOpcode => (role === 'admin' ? 'CN_CREATE_CO' : 'CN_CREATE_USER')

/** The audited commands for one fact. Automatic actions of the service have none, and an initialization has several. */
const entriesOf = ({ event }: HsmFact): ReadonlyArray<Entry> => {
  switch (event.type) {
    case 'HsmInitialized':
      return [
        { opcode: 'CN_INIT_TOKEN' },
        { opcode: 'CN_GEN_PSWD_ENC_KEY' },
        { opcode: 'CN_CREATE_APPLIANCE_USER', user: { username: 'app_user', role: 'appliance-user' } },
        { opcode: 'CN_INIT_DONE' },
        { opcode: 'CN_GEN_KEY_ENC_KEY' },
      ]
    case 'ClusterCertificateStored':
      return [{ opcode: 'CN_CERT_AUTH_STORE_CERT' }]
    case 'BackupTaken':
      return [{ opcode: 'CN_BACKUP_BEGIN' }, { opcode: 'CN_BACKUP_END' }]
    case 'BackupRestoreStarted':
      return [{ opcode: 'CN_RESTORE_BEGIN' }]
    case 'BackupRestoreFinished':
      return [{ opcode: 'CN_RESTORE_END' }]
    case 'HsmZeroized':
      return [{ opcode: 'CN_ZEROIZE' }]
    case 'ChannelOpened':
    case 'OwnChannelOpened':
      return [{ opcode: 'CN_ENCRYPT_SESSION_V2', session: event.session }]
    case 'LoginSucceeded':
      return [{ opcode: 'CN_LOGIN', session: event.session, user: event }]
    case 'LoginRefused':
      return [{ opcode: 'CN_LOGIN', session: event.session, user: event, hsmReturn: event.hsmReturn }]
    case 'CommandRefused':
      return [{ ...event, hsmReturn: REFUSED, responseText: event.code }]
    case 'LoggedOut':
      return [{ opcode: 'CN_LOGOUT', session: event.session, user: event }]
    case 'ApplicationFinalized':
      return [{ opcode: 'CN_APP_FINALIZE', session: event.session, user: event }]
    case 'UserCreated':
      return [{ opcode: creationOf(event.role), session: event.session, user: event }]
    case 'UserReplicated':
      return [{ opcode: creationOf(event.user.role), session: event.session, user: event.user }]
    case 'UserDeleted':
      return [{ opcode: 'CN_DELETE_USER', session: event.session, user: event }]
    case 'PasswordChanged':
      return [{ opcode: 'CN_CHANGE_PSWD', session: event.session, user: event }]
    case 'KeyGenerated':
      return [keyEntry('CN_GENERATE_KEY', event.session, event.record.handle)]
    case 'SessionKeyGenerated':
      return [keyEntry('CN_GENERATE_KEY', event.session, event.handle)]
    case 'KeyPairGenerated':
      return [
        {
          opcode: 'CN_GENERATE_KEY_PAIR',
          session: event.session,
          keyHandle: event.privateRecord.handle,
          publicKeyHandle: event.publicRecord.handle,
        },
      ]
    case 'SessionKeyPairGenerated':
      return [
        {
          opcode: 'CN_GENERATE_KEY_PAIR',
          session: event.session,
          keyHandle: event.privateHandle,
          publicKeyHandle: event.publicHandle,
        },
      ]
    case 'KeyCreated':
      return creationEntries(event.session, event.origin, event.record.handle)
    case 'SessionKeyCreated':
      return creationEntries(event.session, event.origin, event.handle)
    case 'KeyWrapped': {
      const wrapped = keyEntry('CN_WRAP_KEY', event.session, event.handle)
      return event.aesWrap ? [wrapped, keyEntry('CN_NIST_AES_WRAP', event.session, event.through)] : [wrapped]
    }
    case 'SessionKeyDestroyed':
      return [keyEntry('CN_DESTROY_OBJECT', event.session, event.handle)]
    case 'KeyExtracted':
      return [keyEntry('CN_EXTRACT_MASKED_OBJECT_USER', event.session, event.handle)]
    case 'KeyInserted':
      // Automatic replication and restores never appear in the audit log.
      if (event.source !== 'client') return []
      return [keyEntry('CN_INSERT_MASKED_OBJECT_USER', event.session, event.record.handle)]
    case 'KeyChanged':
      // AWS's sample of a share names no key ("AWS CloudHSM audit log reference").
      if (event.what === 'share') return [{ opcode: 'CN_SHARE_OBJECT', session: event.session }]
      return [keyEntry('CN_MODIFY_OBJECT', event.session, event.record.handle)]
    case 'KeyDeleted':
      if (event.source !== 'client') return []
      return [keyEntry('CN_TOMBSTONE_OBJECT', event.session, event.tombstone.handle)]
    case 'QuorumTokenIssued':
      return [{ opcode: 'CN_GET_TOKEN', session: event.session, user: event }]
    case 'QuorumTokenApproved':
      return [{ opcode: 'CN_APPROVE_TOKEN', session: event.session, user: event }]
    case 'QuorumTokensDeleted':
      return [{ opcode: 'CN_DELETE_TOKEN', session: event.session, user: event }]
    case 'QuorumValueSet':
      return [{ opcode: 'CN_SET_M_VALUE', session: event.session, user: event }]
    // AWS's list of audited commands has none for these.
    case 'QuorumKeyRegistered':
    case 'TokenTimeoutsSet':
    case 'QuorumPolicyRestored':
    case 'TrustAnchorRegistered':
    case 'TrustAnchorDeregistered':
    case 'MtlsLevelSet':
    case 'MtlsPolicyRestored':
    // Certificate storage has an audit log of its own ("Certificate storage audit logs").
    case 'CertificateStored':
    case 'CertificateDeleted':
    case 'HsmProvisioned':
    case 'HsmBooted':
    case 'MembershipInstalled':
    case 'UserRestored':
    case 'HandlesReserved':
      return []
  }
}

/** The members are in canonical order, so that the record can be hashed and written without sorting. */
const recordOf = (cursor: AuditCursor, hsmId: HsmId, timeMicros: number, entry: Entry): AuditRecord => {
  const { opcode, session = 0, hsmReturn: responseCode = 0, keyHandle, publicKeyHandle = 0, user } = entry
  return {
    hsmId,
    ...(keyHandle === undefined ? {} : { keyHandle }),
    logType: AUDIT_OPCODE[opcode].logType,
    opcode,
    ...(keyHandle === undefined ? {} : { publicKeyHandle }),
    rebootCounter: cursor.rebootCounter,
    responseCode,
    responseText: entry.responseText ?? RESPONSE_TEXTS[responseCode] ?? 'UNKNOWN',
    sequence: cursor.sequence,
    session,
    timeMicros,
    ...(user === undefined ? {} : { userName: user.username, userType: USER_TYPES[user.role] }),
    version: 1,
  }
}

/** The audit records that `fact` adds to its HSM's audit log, and the cursor after them. */
export const auditOf = (
  cursor: AuditCursor,
  fact: HsmFact,
): Readonly<{ records: ReadonlyArray<AuditRecord>; cursor: AuditCursor }> => {
  const { event } = fact
  const hsmId = event.type === 'HsmProvisioned' ? event.hsmId : cursor.hsmId
  let next: AuditCursor = {
    ...cursor,
    hsmId,
    rebootCounter: event.type === 'HsmBooted' ? event.bootCounter : cursor.rebootCounter,
  }
  if (hsmId === undefined) return { records: [], cursor: next }
  const records: AuditRecord[] = []
  for (const entry of entriesOf(fact)) {
    records.push(recordOf(next, hsmId, fact.clockAt ?? fact.at, entry))
    next = { ...next, sequence: next.sequence + 1 }
  }
  return { records, cursor: next }
}
