import type { HsmId } from '@hsmlab/domain'
import type { AuditOpcode, AuditRecord, ChainedAuditRecord } from '@hsmlab/domain/hsm'

/** An audit record with the user who caused it. */
export type AttributedRecord = Readonly<{
  record: AuditRecord
  /** The user who was logged in on the session, or who tried to log in. */
  by?: string | undefined
  /** The user whose account was affected, for operations on accounts. */
  about?: string | undefined
}>

const ENDS: ReadonlyArray<AuditOpcode> = ['CN_LOGOUT', 'CN_APP_FINALIZE', 'CN_CLOSE_SESSION']
/** In these records, the named user is the acting user. */
const OWN: ReadonlyArray<AuditOpcode> = [
  'CN_LOGIN',
  ...ENDS,
  'CN_GET_TOKEN',
  'CN_APPROVE_TOKEN',
  'CN_DELETE_TOKEN',
  'CN_SET_M_VALUE',
]

/**
 * Finds the acting user of each record of one HSM, in log order. Key records contain only a session, so the user comes from that session's
 * login. A restart closes all sessions.
 */
const attributedOfHsm = (records: ReadonlyArray<AuditRecord>): ReadonlyArray<AttributedRecord> => {
  const users = new Map<number, string>()
  let boot: number | undefined
  return records.map((record) => {
    const { opcode, session, userName, responseCode, rebootCounter } = record
    if (rebootCounter !== boot) users.clear()
    boot = rebootCounter
    const isOwn = userName !== undefined && OWN.includes(opcode)
    const by = isOwn ? userName : users.get(session)
    if (isOwn && opcode === 'CN_LOGIN' && responseCode === 0) users.set(session, userName)
    if (ENDS.includes(opcode)) users.delete(session)
    return { record, by, about: isOwn ? undefined : userName }
  })
}

/** All records in chronological order, each with its acting user. */
export const attributedRecords = (chained: ReadonlyArray<ChainedAuditRecord>): ReadonlyArray<AttributedRecord> => {
  const logs = new Map<HsmId, AuditRecord[]>()
  for (const { record } of chained) {
    logs.getOrInsert(record.hsmId, []).push(record)
  }
  const ordered = [...logs.values()].map((log) => log.sort((a, b) => a.sequence - b.sequence))
  return ordered.flatMap(attributedOfHsm).sort((a, b) => a.record.timeMicros - b.record.timeMicros)
}
