import type { AuditRecord } from './audit-record.ts'
import type { AuditOpcode } from './opcodes.ts'

/** A verb phrase for each opcode, which completes a sentence that starts with the user. */
const AUDIT_ACTIONS: Readonly<Record<AuditOpcode, string>> = {
  CN_INIT_TOKEN: 'began to initialize the HSM',
  CN_CREATE_USER: 'created a crypto user',
  CN_CREATE_CO: 'created an admin',
  CN_CHANGE_PSWD: 'changed a password',
  CN_LOGIN: 'logged in',
  CN_LOGOUT: 'logged out',
  CN_DESTROY_OBJECT: 'destroyed a key',
  CN_SHARE_OBJECT: 'shared or unshared a key',
  CN_GENERATE_KEY: 'generated a key',
  CN_GENERATE_KEY_PAIR: 'generated a key pair',
  CN_WRAP_KEY: 'wrapped (exported) a key',
  CN_UNWRAP_KEY: 'unwrapped (imported) a key',
  CN_GEN_PSWD_ENC_KEY: 'made the key that encrypts passwords',
  CN_NIST_AES_WRAP: 'used a key to wrap another',
  CN_INIT_DONE: 'finished initializing the HSM',
  CN_DELETE_USER: 'deleted a user',
  CN_EXTRACT_MASKED_OBJECT_USER: 'extracted a key for replication',
  CN_INSERT_MASKED_OBJECT_USER: 'inserted a replicated key',
  CN_CREATE_APPLIANCE_USER: 'created the appliance user',
  CN_ENCRYPT_SESSION_V2: 'opened a session',
  END_MARKER_OPCODE: 'marked the end of the log',
  CN_APP_FINALIZE: 'ended a program',
  CN_CLOSE_SESSION: 'closed a session',
  CN_CREATE_OBJECT: 'imported a key',
  CN_MODIFY_OBJECT: 'changed attributes of a key',
  CN_TOMBSTONE_OBJECT: 'deleted a key',
  CN_DERIVE_KEY: 'derived a key',
  CN_GET_TOKEN: 'asked for a quorum token',
  CN_APPROVE_TOKEN: 'approved a quorum token',
  CN_DELETE_TOKEN: 'deleted quorum tokens',
  CN_SET_M_VALUE: 'set a quorum value',
  CN_BACKUP_BEGIN: 'began a backup',
  CN_BACKUP_END: 'finished a backup',
  CN_RESTORE_BEGIN: 'began to restore a backup',
  CN_RESTORE_END: 'finished restoring a backup',
  CN_CERT_AUTH_STORE_CERT: "stored the cluster's certificate",
  CN_GEN_KEY_ENC_KEY: 'made the key that encrypts keys',
  CN_FIPS_RAND: 'tested the random numbers',
  CN_ZEROIZE: 'erased the HSM',
}

/** The verb phrase for a record. Refused logins have their own. */
export const auditActionText = ({ opcode, responseCode }: Pick<AuditRecord, 'opcode' | 'responseCode'>): string => {
  if (responseCode === 0) return AUDIT_ACTIONS[opcode]
  return opcode === 'CN_LOGIN' ? 'failed to log in' : `failed: ${AUDIT_ACTIONS[opcode]}`
}
