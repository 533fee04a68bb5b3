import { auditActionText } from '@hsmlab/domain/hsm'
import type { AuditAct } from '../audit/acts.ts'
import type { AuditPeriod } from '../audit/period.ts'
import { csvHead, csvLine, csvTime } from './csv.ts'
import { keyText } from './format.ts'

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

const cellsOf = (
  { record, by = '', about = '' }: AuditAct,
  { labels }: AuditPeriod,
): ReadonlyArray<string | number> => {
  const { hsmId, sequence, opcode, keyHandle, publicKeyHandle = 0, responseCode, responseText, session } = record
  return [
    csvTime(record.timeMicros),
    hsmId,
    sequence,
    by,
    auditActionText(record),
    about,
    keyHandle === undefined ? '' : keyText(keyHandle),
    keyHandle === undefined ? '' : (labels(hsmId, keyHandle) ?? ''),
    publicKeyHandle === 0 ? '' : keyText(publicKeyHandle),
    responseCode,
    responseText,
    opcode,
    `0x${session.toString(16)}`,
  ]
}

/** One line for each record. */
export const auditCsv = (period: AuditPeriod): string =>
  `${csvHead(COLUMNS)}${period.acts.map((act) => csvLine(cellsOf(act, period))).join('')}`
