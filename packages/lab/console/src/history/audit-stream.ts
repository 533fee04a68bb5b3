import type { HsmId } from '@hsmlab/domain'
import type { AuditRecord, ChainedAuditRecord } from '@hsmlab/domain/hsm'
import { verifyAuditBatch } from '@hsmlab/audit/replay'
import type { SignedAuditHead } from '@hsmlab/protocol'

/** The fields that the list shows, stored by column. A record takes about 30 bytes, because there may be a million. */
type Columns = Readonly<Record<'times' | 'words' | 'keys' | 'responses', number[]>>
const columns = (): Columns => ({ times: [], words: [], keys: [], responses: [] })

/** Stores each string once and identifies it by a number. */
export interface StringTable {
  readonly numberOf: (word: string) => number
  readonly at: (place: number) => string
}

export const stringTable = (): StringTable => {
  const numbers = new Map<string, number>()
  const words: string[] = []
  return {
    numberOf: (word) => numbers.getOrInsertComputed(word, () => words.push(word) - 1),
    at: (place) => words[place] ?? '',
  }
}

/** `operation` is the opcode and the user name, separated by a newline. */
export type ShortRecord = Readonly<{ atMicros: number; operation: string; keyHandle?: number; responseCode: number }>

/** The audit records of one HSM, from `low` up to `high` (exclusive). The range grows at both ends. */
export interface AuditStream {
  readonly low: () => number
  readonly high: () => number
  /** Appends newer records and their signed heads. */
  readonly addNewer: (records: ReadonlyArray<ChainedAuditRecord>, heads: ReadonlyArray<SignedAuditHead>) => void
  /** Prepends the records before `low`. */
  readonly addOlder: (records: ReadonlyArray<ChainedAuditRecord>, heads: ReadonlyArray<SignedAuditHead>) => void
  readonly at: (sequence: number) => ShortRecord
  readonly timeOf: (sequence: number) => number
  readonly isRefused: (sequence: number) => boolean
  readonly defects: () => number
}

/** The newest records are checked again with each new head. */
const TAIL = 500
const NO_KEY = -1

export const auditStream = (hsmId: HsmId, begin: number, words: StringTable): AuditStream => {
  const [newer, older] = [columns(), columns()]
  const defects = new Set<string>()
  let first: ChainedAuditRecord | undefined
  let tail: ReadonlyArray<ChainedAuditRecord> = []

  const verify = (batch: ReadonlyArray<ChainedAuditRecord>, heads: ReadonlyArray<SignedAuditHead>): void => {
    const { findings, forgedHeads } = verifyAuditBatch(hsmId, batch, heads)
    for (const finding of findings) defects.add(JSON.stringify(finding))
    if (forgedHeads > 0) defects.add('forged heads')
  }

  const push = (to: Columns, { timeMicros, opcode, userName = '', keyHandle = NO_KEY, responseCode }: AuditRecord) => {
    to.times.push(timeMicros)
    to.words.push(words.numberOf(`${opcode}\n${userName}`))
    to.keys.push(keyHandle)
    to.responses.push(responseCode)
  }

  const placeOf = (sequence: number): readonly [Columns, number] =>
    sequence < begin ? [older, begin - 1 - sequence] : [newer, sequence - begin]

  return {
    low: () => begin - older.times.length,
    high: () => begin + newer.times.length,
    addNewer: (records, heads) => {
      first ??= records[0]
      for (const { record } of records) push(newer, record)
      tail = [...tail, ...records].slice(-Math.max(TAIL, records.length + 1))
      verify(tail, heads)
    },
    addOlder: (records, heads) => {
      verify(first === undefined ? records : [...records, first], heads)
      if (tail.length === 0) tail = records.slice(-TAIL)
      first = records[0] ?? first
      for (const { record } of records.toReversed()) push(older, record)
    },
    at: (sequence) => {
      const [from, place] = placeOf(sequence)
      const keyHandle = from.keys[place] ?? NO_KEY
      return {
        atMicros: from.times[place] ?? 0,
        operation: words.at(from.words[place] ?? 0),
        responseCode: from.responses[place] ?? 0,
        ...(keyHandle !== NO_KEY && { keyHandle }),
      }
    },
    timeOf: (sequence) => {
      const [from, place] = placeOf(sequence)
      return from.times[place] ?? 0
    },
    isRefused: (sequence) => {
      const [from, place] = placeOf(sequence)
      return from.responses[place] !== 0
    },
    defects: () => defects.size,
  }
}
