/**
 * The report writes the audit records last, and needs the memory for the history of the keys until then. As objects, 100,000 records take
 * 20 MB. Nearly all of them differ only in five numbers, so those are stored in one array, and each combination of the other members once.
 */

import type { AuditRecord } from '@hsmlab/domain/hsm'
import type { AttributedRecord } from '../records/attributed-records.ts'

const NUMBERS = ['timeMicros', 'sequence', 'session', 'keyHandle', 'publicKeyHandle'] as const

type RecordDraft = { -readonly [Name in keyof AuditRecord]: AuditRecord[Name] }

function* unpack(templates: ReadonlyArray<AttributedRecord>, numbers: Float64Array): Generator<AttributedRecord> {
  for (const [row, { record: template, by, about }] of templates.entries()) {
    const record: RecordDraft = { ...template }
    for (const [column, name] of NUMBERS.entries())
      if (record[name] !== undefined) record[name] = numbers[row * NUMBERS.length + column] ?? 0
    yield { record, by, about }
  }
}

/** Returns a list that yields equal records in the same order, any number of times. */
export const packRecords = (records: ReadonlyArray<AttributedRecord>): Iterable<AttributedRecord> => {
  const numbers = new Float64Array(records.length * NUMBERS.length)
  const byText = new Map<string, AttributedRecord>()
  const templates: AttributedRecord[] = []
  for (const [row, { record: original, by, about }] of records.entries()) {
    const record: RecordDraft = { ...original }
    for (const [column, name] of NUMBERS.entries()) {
      if (record[name] === undefined) continue
      numbers[row * NUMBERS.length + column] = record[name]
      record[name] = 0
    }
    const text = JSON.stringify([record, by, about])
    const template = byText.getOrInsertComputed(text, () => ({ record, by, about }))
    templates.push(template)
  }
  return { [Symbol.iterator]: () => unpack(templates, numbers) }
}
