import * as E from 'fp-ts/lib/Either.js'
import type { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import { type HsmId, HsmIdCodec } from '@hsmlab/domain'
import type { DiskReplacement, HasClock, StoreFailure } from '@hsmlab/ports'
import {
  type AppendRefusal,
  type OpenFailure,
  type LogOwner,
  LOSS_UNKNOWN,
  type HasDisk,
  type SalvagedRecord,
  type SalvageEnv,
  salvageLog,
  writeLog,
  type HasSha256,
} from '@hsmlab/event-store'
import type { AuditDamage, AuditGap } from '@hsmlab/protocol'
import { auditCatalogue } from './catalogue.ts'
import { type AuditSinkEvent, decodeAuditSinkEvent, encodeAuditSinkEvent } from './codec.ts'
import { emptyAuditSink, evolveAuditSink, followedLog } from './state.ts'

export type RepairFailure = OpenFailure | AppendRefusal

type EventOf<Type extends AuditSinkEvent['type']> = Extract<AuditSinkEvent, Readonly<{ type: Type }>>

/** The HSM id that occurs most often in a damaged text. A single occurrence may itself be damaged. */
const namedHsm = (text: string): HsmId | undefined => {
  const counts = new Map<HsmId, number>()
  for (const [name] of text.matchAll(/hsm-[a-z2-7]{11}/g)) {
    if (HsmIdCodec.is(name)) counts.set(name, (counts.get(name) ?? 0) + 1)
  }
  return [...counts].sort(([, a], [, b]) => b - a)[0]?.[0]
}

type Claim = Readonly<{ of: 'records' | 'signature'; gap: AuditGap }>

/** Guesses which records the damaged bytes contained. The result is unauthenticated, and is used only in reports. */
const claimOf = (left: Uint8Array): Claim | undefined => {
  const text = left.reduce((before, byte) => before + String.fromCharCode(byte), '')
  const hsmId = namedHsm(text)
  const sequences = [...text.matchAll(/"sequence":(\d{1,15})/g)].map(([, digits]) => Number(digits))
  if (hsmId === undefined) return undefined
  if (sequences.length > 0) {
    return { of: 'records', gap: { hsmId, from: Math.min(...sequences), to: Math.max(...sequences) } }
  }
  const length = Number(/"length":(\d{1,15})/.exec(text)?.[1] ?? 0)
  return length === 0 ? undefined : { of: 'signature', gap: { hsmId, from: 0, to: length - 1 } }
}

const contiguous = (records: ReadonlyArray<ChainedAuditRecord>): ReadonlyArray<ReadonlyArray<ChainedAuditRecord>> => {
  const runs: ChainedAuditRecord[][] = []
  for (const each of records) {
    const run = runs.at(-1)
    if (run?.at(-1)?.record.sequence === each.record.sequence - 1) run?.push(each)
    else runs.push([each])
  }
  return runs
}

/**
 * Sorts the records of a damaged log. Contiguous records are kept unchanged, and the sink resumes after them. Records after a gap are
 * stored separately until the HSM sends the missing ones, which may never happen.
 */
const sorting = () => {
  const state = emptyAuditSink()
  const catalogue = auditCatalogue()
  const keptBefore: EventOf<'RecordsKept'>[] = []
  const claims: Claim[] = []
  let unreadable = 0
  let position = 0

  const put = (event: AuditSinkEvent): AuditSinkEvent => {
    evolveAuditSink(state, event)
    catalogue.add(position++, event)
    return event
  }

  const isThere = ({ record: { hsmId, sequence } }: ChainedAuditRecord): boolean =>
    catalogue
      .shelves()
      .some(
        ({ stream, kept = [] }) =>
          stream.hsmId === hsmId &&
          (sequence < stream.records || kept.some(({ from, to }) => sequence >= from && sequence < to)),
      )

  const sort = (salvaged: SalvagedRecord): ReadonlyArray<AuditSinkEvent> => {
    const event = salvaged.sound ? decodeAuditSinkEvent(salvaged.payload) : undefined
    if (event === undefined || E.isLeft(event)) {
      unreadable += 1
      const claim = salvaged.sound || salvaged.left === undefined ? undefined : claimOf(salvaged.left)
      if (claim !== undefined) claims.push(claim)
      return []
    }
    const { right } = event
    if (right.type === 'RecordsKept') {
      keptBefore.push(right)
      return []
    }
    if (right.type !== 'LogTaken' || right.from === followedLog(state, right.hsmId).length) return [put(right)]
    const { clusterId, hsmId, audit } = right
    return audit.length === 0 ? [] : [put({ type: 'RecordsKept', clusterId, hsmId, audit })]
  }

  /** Records that an earlier repair stored separately, and that have not been refetched. */
  const rest = (): ReadonlyArray<AuditSinkEvent> =>
    keptBefore.flatMap(({ type, clusterId, hsmId, audit }) =>
      contiguous(audit.filter((each) => !isThere(each))).map((run) => put({ type, clusterId, hsmId, audit: run })),
    )

  /** Gaps identify lost records exactly. For losses at the end of a chain, the damaged bytes are the only evidence. */
  const findings = (): AuditDamage => {
    const gaps = catalogue.gaps()
    const hasGap = new Set<HsmId>(gaps.map(({ hsmId }) => hsmId))
    const claimed = (kind: Claim['of']) => claims.flatMap(({ of, gap }) => (of === kind ? [gap] : []))
    return {
      records: unreadable,
      damaged: [...gaps, ...claimed('records').filter(({ hsmId }) => !hasGap.has(hsmId))],
      signatures: claimed('signature'),
      sound: catalogue
        .shelves()
        .flatMap(({ stream: { hsmId, records } }) => (records === 0 ? [] : [{ hsmId, from: 0, to: records - 1 }])),
    }
  }
  return { sort, rest, findings }
}

/** Reports which audit records are damaged in a closed log. Changes nothing. */
export const findAuditDamage = async (env: SalvageEnv, owner: LogOwner): Promise<AuditDamage | undefined> => {
  const salvaged = await salvageLog(env, owner)
  if (E.isLeft(salvaged)) return undefined
  const { sort, rest, findings } = sorting()
  salvaged.right.records.forEach(sort)
  rest()
  return findings()
}

/**
 * Rebuilds the sink's log from the intact records of a damaged one, and keeps the damaged log. `why` describes the detected damage. Returns
 * the report of the repair.
 */
export const repairAuditLog = async (
  env: HasDisk & HasSha256 & HasClock,
  owner: LogOwner,
  replacement: DiskReplacement,
  why: string,
): Promise<E.Either<RepairFailure | StoreFailure, EventOf<'LogRepaired'>>> => {
  const salvaged = await salvageLog({ ...env, replacement }, owner)
  if (E.isLeft(salvaged)) return salvaged
  const begun = await replacement.begin()
  if (E.isLeft(begun)) return begun
  const { disk } = begun.right
  const remains = salvaged.right.records.length === 0 ? await replacement.salvage() : undefined
  const hadNoFiles = remains !== undefined && E.isRight(remains) && remains.right.files.length === 0
  const keptIn = hadNoFiles ? '' : begun.right.keptIn
  const { sort, rest, findings } = sorting()
  const events = [...salvaged.right.records.flatMap(sort), ...rest()]
  const repaired: EventOf<'LogRepaired'> = {
    type: 'LogRepaired',
    atMicros: env.clock.wallMicros(),
    why: salvaged.right.isLossUnknown ? `${why} ${LOSS_UNKNOWN}` : why,
    keptIn,
    ...findings(),
  }
  const written = await writeLog({ ...env, disk }, owner, [...events, repaired].map(encodeAuditSinkEvent))
  if (E.isLeft(written)) return written
  const finished = await replacement.finish()
  return E.isLeft(finished) ? finished : E.right(repaired)
}
