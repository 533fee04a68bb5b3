import { isoTime } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import { auditActionText, HSM_RETURN } from '@hsmlab/domain/hsm'
import { type Action, referencesOf } from '../actions/action.ts'
import { labelOf } from '../keys/hsm-key.ts'
import { referenceTo } from '../keys/reference.ts'
import { csvHead, csvLine } from './csv.ts'
import type { AuditPeriod, TimedRecord } from './period.ts'

const COLUMNS = [
  'time (UTC)',
  'HSM',
  'record',
  'user',
  'what',
  'other user',
  'key',
  'label',
  'public key',
  'result',
  'reason',
  'opcode',
  'session',
]

/** `share`: the action of a record about a share. The record itself names neither the key nor the other user, nor whether the share ended. */
const cellsOf = (
  { record, atMicros, by = '', about = '' }: TimedRecord,
  { activity: { index, accounts } }: AuditPeriod,
  share: Action | undefined,
): ReadonlyArray<string | number> => {
  const { hsmId, sequence, opcode, publicKeyHandle = 0, responseCode, responseText, session } = record
  const keyHandle = share === undefined ? record.keyHandle : Number(share.key)
  const key = keyHandle === undefined ? undefined : index.hsmKey(index.clusterOf.get(hsmId) ?? '', keyHandle)
  return [
    isoTime(atMicros),
    hsmId,
    sequence,
    // People type passwords in place of the name.
    opcode !== 'CN_LOGIN' || responseCode !== HSM_RETURN.userUnknown || accounts.hsms.get(hsmId)?.accounts.has(by)
      ? by
      : '',
    share === undefined ? auditActionText(record) : `${share.what} a key`,
    share?.detail.replace(/^\w+ /, '') ?? about,
    keyHandle === undefined ? '' : handleText(keyHandle),
    key === undefined ? '' : labelOf(key),
    publicKeyHandle === 0 ? '' : handleText(publicKeyHandle),
    responseCode,
    responseText,
    opcode,
    `0x${session.toString(16)}`,
  ]
}

/** Yields a CSV row for each audit record of the HSMs. */
export function* auditCsv(period: AuditPeriod): Generator<string> {
  const shares = new Map(
    period.activity.actions
      .filter(({ what }) => what === 'shared' || what === 'unshared')
      .flatMap((action) => referencesOf(action).map((reference) => [reference, action] as const)),
  )
  yield csvHead(COLUMNS)
  for (const each of period.records) {
    yield csvLine(cellsOf(each, period, shares.get(referenceTo(each.record.hsmId, each.record.sequence))))
  }
}
