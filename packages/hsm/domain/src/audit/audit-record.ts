import * as t from 'io-ts'
import { struct } from '@hsmlab/base'
import { HsmIdCodec } from '../identifiers.ts'
import { AUDIT_OPCODE, LOG_TYPE, USER_TYPE } from './opcodes.ts'

/** A non-negative safe integer. */
export const Count = t.refinement(t.number, (value) => Number.isSafeInteger(value) && value >= 0, 'Count')

/**
 * One audit event of one HSM ("Interpreting AWS CloudHSM audit logs"). `sequence` numbers the HSM's audited events from 0 without gaps.
 * `timeMicros` is wall time, `session` is the HSM's session handle, and `response` is the HSM's return code with its text (0: `SUCCESS`).
 * User events name users, and key events name handles. `publicKeyHandle` is 0 if there is no public key.
 *
 * A record is hashed in its original form, so old records are never upcast. A new shape becomes a new union member with its own `version`.
 */
export const AuditRecord = struct(
  {
    version: t.literal(1),
    hsmId: HsmIdCodec,
    sequence: Count,
    rebootCounter: Count,
    timeMicros: Count,
    opcode: t.keyof(AUDIT_OPCODE),
    session: Count,
    responseCode: Count,
    responseText: t.string,
    logType: t.keyof(LOG_TYPE),
  },
  {
    userName: t.string,
    userType: t.keyof(USER_TYPE),
    /** `Priv/Secret Key Handle`. */
    keyHandle: Count,
    publicKeyHandle: Count,
  },
)
export type AuditRecord = t.TypeOf<typeof AuditRecord>
