import * as E from 'fp-ts/lib/Either.js'
import { EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import { KMS } from '@hsmlab/aws-kms'
import { canonicalJson, type Json, utf8Bytes, utf8Text } from '@hsmlab/base'
import { HsmIdCodec } from '@hsmlab/domain'
import { type AuditFinding, type ChainedAuditRecord, decodeHsmFact } from '@hsmlab/domain/hsm'
import type { AsyncResult } from '@hsmlab/operator-api'
import { ENTRY_SIZE_MAX } from '@hsmlab/transparency-log'
import { isUnauditedChange } from '../actions/unaudited-changes.ts'
import type { CheckedAudit } from '../records/kept-audit.ts'
import { HASHES } from '../hashes.ts'
import { callOf } from '../keys/kms-keys.ts'
import { changesLogOf } from '../keys/reference.ts'
import { trailLines } from '../keys/scan-trail.ts'
import { readUsesOf, type VisitUse } from '../keys/uses.ts'
import { isUsesLog } from '../logs/log-identity.ts'
import type { Logs, LogSource } from '../logs/log-source.ts'
import { departuresIn } from '../replay/departures.ts'

/** The records that can be proved, as the entries of a transparency log: the reference `NAME/N` is entry N. */
export type ProvableLog = Readonly<{
  name: string
  /** Missing or altered records in an HSM's audit log. The entries stop before the first such record. */
  findings: ReadonlyArray<AuditFinding>
  /** Visits all entries in order. */
  read: (visit: (entry: Uint8Array, index: number) => void) => AsyncResult<unknown>
}>

const firstOf = (finding: AuditFinding): number => ('from' in finding ? finding.from : finding.sequence)

const intactRecords = (records: ReadonlyArray<ChainedAuditRecord>, end: number) => {
  const ordered = records.map(({ record }) => record).sort((a, b) => a.sequence - b.sequence)
  const broken = ordered.findIndex(({ sequence }, place) => sequence !== place || sequence >= end)
  return ordered.slice(0, broken < 0 ? undefined : broken)
}

/** The audit logs of all HSMs, with the same checks as `hsmlab audit verify`. */
export const hsmLogs = (kept: CheckedAudit): ReadonlyArray<ProvableLog> =>
  kept.verdicts.map(({ hsmId, findings }) => ({
    name: hsmId,
    findings,
    read: async (visit) => {
      const own = kept.records.filter(({ record }) => record.hsmId === hsmId)
      const end = findings.reduce((least, finding) => Math.min(least, firstOf(finding)), Infinity)
      for (const record of intactRecords(own, end)) visit(utf8Bytes(canonicalJson(record)), record.sequence)
      return E.right(undefined)
    },
  }))

const MEMBER_BYTES_MAX = 4096

/** In an entry that is too long for a tile, the long members are replaced by their hashes. */
const fitting = (entry: Uint8Array): Uint8Array => {
  if (entry.length <= ENTRY_SIZE_MAX) return entry
  const members = Object.entries(JSON.parse(utf8Text(entry) ?? '{}') as Record<string, Json>).map(([name, value]) => {
    const bytes = utf8Bytes(canonicalJson(value))
    return [
      name,
      bytes.length > MEMBER_BYTES_MAX ? { sha256: HASHES.primitives.sha256(bytes).toHex() } : value,
    ] as const
  })
  return utf8Bytes(canonicalJson(Object.fromEntries(members)))
}

type StoredFact = Readonly<{ at: number; type: string; version: number; data: Json; cause?: { records: string } }>

const SEALED: ReadonlySet<string> = new Set(['sealed', 'sealedPassword'])

/** The entry is built from the stored bytes and not from the decoded event, so that a later codec cannot change it. */
const factEntry = (payload: Uint8Array): Uint8Array => {
  const open = (name: string, value: unknown): unknown => (SEALED.has(name) ? undefined : value)
  const { at, type, version, data, cause } = JSON.parse(utf8Text(payload) ?? '{}', open) as StoredFact
  return fitting(utf8Bytes(canonicalJson({ at, type, version, data, call: callOf(cause?.records) })))
}

const otherLog = (logs: Logs, source: LogSource): ReadonlyArray<ProvableLog> => {
  const named = (name: string, read: ProvableLog['read']) => [{ name, findings: [], read }]
  if (isUsesLog(source.log)) {
    return named(source.log, (visit) => {
      const pass: VisitUse<unknown> = (_record, index, entry) => visit(entry(), index)
      return readUsesOf(source, pass, { miss: pass, request: pass, marker: pass })
    })
  }
  switch (source.log) {
    case EVENTS_LOG:
      return named('cloudtrail', (visit) => trailLines(logs, {}, (line, index) => visit(fitting(line), index)))
    case KMS.name:
    case 'controller':
      return named(source.log, (visit) =>
        source.read(undefined, (position, payload) => {
          visit(factEntry(payload), position)
          return true
        }),
      )
    default:
      return []
  }
}

/** The logs of CloudTrail events, changes in KMS and the controller, and use counts, if the data folder has them. */
export const otherLogs = (logs: Logs): ReadonlyArray<ProvableLog> =>
  logs.sources.flatMap((source) => otherLog(logs, source))

/** For each HSM, the changes for which CloudHSM has no audit record. An HSM without such changes has no log, unless `names` asks for it. */
export const changeLogs = async (all: Logs, names?: ReadonlyArray<string>): Promise<ReadonlyArray<ProvableLog>> => {
  const logs: ProvableLog[] = []
  for (const source of all.sources) {
    const name = changesLogOf(source.log)
    if (!HsmIdCodec.is(source.log) || names?.includes(name) === false) continue
    const entries: Uint8Array[] = []
    const result = await source.read(undefined, (_position, payload) => {
      const fact = decodeHsmFact(payload)
      if (E.isRight(fact) && isUnauditedChange(fact.right.event)) entries.push(fitting(Uint8Array.from(payload)))
      return E.isRight(fact)
    })
    const read: ProvableLog['read'] = async (visit) => {
      for (const [index, entry] of entries.entries()) visit(entry, index)
      return result
    }
    // Nobody can repair the log of an HSM that has left its cluster, so it must not fail every later checkpoint.
    const isLost = E.isLeft(result) && (await departuresIn(all)).has(source.log)
    if (names !== undefined || (entries.length > 0 && !isLost)) logs.push({ name, findings: [], read })
  }
  return logs
}
