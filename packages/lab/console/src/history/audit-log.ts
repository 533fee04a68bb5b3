import * as E from 'fp-ts/lib/Either.js'
import { type ListPage, listPages } from '@hsmlab/audit/replay'
import { handleText, type HsmId, HsmIdCodec } from '@hsmlab/domain'
import { auditActionText, type AuditOpcode, type ChainedAuditRecord } from '@hsmlab/domain/hsm'
import type { ListQuery } from '@hsmlab/operator-api'
import type { SignedAuditHead } from '@hsmlab/protocol'
import type { Call } from '../operator/http-calls.ts'
import { type AuditStream, auditStream, type StringTable, stringTable } from './audit-stream.ts'
import type { KeyList } from './key-list.ts'

export type AuditRow = Readonly<{
  /** The id of the HSM and the number of the record. */
  id: string
  hsmId: HsmId
  clusterId: string | undefined
  sequence: number
  atMicros: number
  opcode: AuditOpcode
  userName: string
  /** The label of the key, or its reference. */
  key: string
  keyHandle: number | undefined
  responseCode: number
}>

/** Whether the records of an HSM that were read are complete and unaltered. */
export type AuditVerdict = Readonly<{ hsmId: HsmId; records: number; signedUpTo: number; defects: number }>

export type AuditKind = 'all' | 'refused'
export type AuditQuery = ListQuery & Readonly<{ atMicros?: number }>
export type AuditPage = ListPage<AuditRow, AuditKind> & Readonly<{ verdicts: ReadonlyArray<AuditVerdict> }>

/** The number of records per request. A larger batch would block the worker's other responses. */
const BATCH_SIZE = 2000
/** Larger than any sequence number. */
const HSM_UNIT = 2 ** 40

/** `unread` is the number of older records not yet read. `problem` is the error of the last read. */
export type AuditReading = Readonly<{ isNew: boolean; unread: number; problem: string | undefined }>

/** The audit log of all HSMs, newest first. It is read only while its view is open. */
export interface AuditLog {
  /** Reads the new records, and a batch of older records if the last page needed them. */
  readonly readOn: () => Promise<AuditReading>
  /** `version` changes when the names of keys may have changed. */
  readonly page: (query: AuditQuery, version?: number) => AuditPage
}

/** The records up to a moment, the newest first. */
const itemsUntil = (
  order: ReadonlyArray<HsmId>,
  streams: ReadonlyMap<HsmId, AuditStream>,
  untilMicros: number,
): ReadonlyArray<number> => {
  const waiting = order.flatMap((hsmId, i) => {
    const stream = streams.get(hsmId)
    return stream === undefined ? [] : [{ stream, next: stream.high() - 1, low: stream.low(), base: i * HSM_UNIT }]
  })
  const items: number[] = []
  for (;;) {
    let newest: (typeof waiting)[number] | undefined
    let time = -Infinity
    for (const each of waiting) {
      const own = each.next < each.low ? -Infinity : each.stream.timeOf(each.next)
      if (own > time) [newest, time] = [each, own]
    }
    if (newest === undefined) return items
    if (time <= untilMicros) items.push(newest.base + newest.next)
    newest.next -= 1
  }
}

/** `batch` is the number of records per request and HSM. */
export const auditLog = (
  call: Call,
  { labelOf, namesOf }: Pick<KeyList, 'labelOf' | 'namesOf'>,
  clusterOf: (hsmId: HsmId) => string | undefined,
  batch = BATCH_SIZE,
): AuditLog => {
  const words: StringTable = stringTable()
  const streams = new Map<HsmId, AuditStream>()
  let order: ReadonlyArray<HsmId> = []
  let heads: ReadonlyArray<SignedAuditHead> = []
  /** Set when the user scrolls to the end of the list or searches. The first batch is always read. */
  let isOlderWanted = false
  let problem: string | undefined
  let list: Readonly<{ name: string; items: ReadonlyArray<number> }> | undefined

  const streamAt = (item: number): readonly [HsmId, AuditStream | undefined, number] => {
    const hsmId = order[Math.floor(item / HSM_UNIT)] ?? ('' as HsmId)
    return [hsmId, streams.get(hsmId), item % HSM_UNIT]
  }

  const rowOf = (item: number): AuditRow => {
    const [hsmId, stream, sequence] = streamAt(item)
    const { atMicros = 0, operation = '', keyHandle, responseCode = 0 } = stream?.at(sequence) ?? {}
    const [opcode = '', userName = ''] = operation.split('\n')
    const key = keyHandle === undefined ? '' : labelOf(keyHandle) || handleText(keyHandle)
    return {
      id: `${hsmId} ${sequence}`,
      hsmId,
      clusterId: clusterOf(hsmId),
      sequence,
      atMicros,
      opcode: opcode as AuditOpcode,
      userName,
      key,
      keyHandle,
      responseCode,
    }
  }

  const pageOf = listPages<number, AuditRow, AuditKind>({
    textOf: (item) => {
      const row = rowOf(item)
      const response = row.responseCode === 0 ? 'success' : `refused ${row.responseCode}`
      const names = row.keyHandle === undefined ? [] : [handleText(row.keyHandle), ...namesOf(row.keyHandle)]
      return [row.opcode, row.userName, auditActionText(row), ...names, response].join(' ')
    },
    idOf: (item) => {
      const [hsmId, , sequence] = streamAt(item)
      return `${hsmId} ${sequence}`
    },
    isOf: {
      all: () => true,
      refused: (item) => {
        const [, stream, sequence] = streamAt(item)
        return stream?.isRefused(sequence) === true
      },
    },
    rowOf,
  })

  const read = async (hsmId: HsmId, from: number, to?: number): Promise<ReadonlyArray<ChainedAuditRecord>> => {
    const records: ChainedAuditRecord[] = []
    const range = { hsmId, from, ...(to !== undefined && { to }) }
    const result = await call('audit', { ...range, follow: false }, (event) => records.push(...event.records))
    if (E.isRight(result)) return records
    // A partial batch would leave a gap. The next read requests the whole range again.
    problem = result.left.message
    return []
  }

  /** The signed log length of each HSM. A new HSM has not signed anything yet. */
  const lengths = async (): Promise<ReadonlyMap<HsmId, number>> => {
    const [signed, logs] = [await call('auditHeads', {}), await call('logs', {})]
    problem = [signed, logs].find((result) => result._tag === 'Left')?.left.message
    if (E.isLeft(signed) || E.isLeft(logs)) return new Map()
    ;({ heads } = signed.right)
    const ids = logs.right.logs.flatMap(({ log }) => (HsmIdCodec.is(log) ? [[log, 0] as const] : []))
    return new Map([...ids, ...heads.map(({ head }) => [head.hsmId, head.length] as const)])
  }

  const readStream = async (hsmId: HsmId, length: number, withOlder: boolean): Promise<boolean> => {
    const known = streams.get(hsmId)
    const stream = known ?? auditStream(hsmId, length, words)
    const fresh = await read(hsmId, stream.high())
    stream.addNewer(fresh, heads)
    const low = stream.low()
    const hasOlder = low > 0 && (withOlder || known === undefined)
    if (hasOlder) stream.addOlder(await read(hsmId, Math.max(0, low - batch), low), heads)
    streams.set(hsmId, stream)
    return fresh.length > 0 || hasOlder
  }

  return {
    readOn: async () => {
      let isNew = false
      const all = await lengths()
      // A page may request older records again during this read.
      const withOlder = isOlderWanted
      isOlderWanted &&= all.size === 0
      for (const [hsmId, length] of all) isNew = (await readStream(hsmId, length, withOlder)) || isNew
      order = [...streams.keys()].sort()
      const unread = [...streams.values()].reduce((sum, stream) => sum + stream.low(), 0)
      return { isNew, unread, problem }
    },
    page: ({ atMicros = Infinity, clusterId, ...query }, version = 0) => {
      const selected = order.filter((hsmId) => clusterId === undefined || clusterOf(hsmId) === clusterId)
      const ends = order.map((hsmId) => `${streams.get(hsmId)?.low()} ${streams.get(hsmId)?.high()}`)
      const name = [atMicros, version, ...selected, ...ends].join()
      const wanted = new Map([...streams].filter(([hsmId]) => selected.includes(hsmId)))
      if (list?.name !== name) list = { name, items: itemsUntil(order, wanted, atMicros) }
      const page = pageOf(list.items, query)
      const isAtEnd = order.length > 0 && page.from + page.rows.length >= page.total
      isOlderWanted ||= Boolean(query.search) || query.which === 'refused' || isAtEnd
      return {
        ...page,
        verdicts: selected.map((hsmId) => {
          const stream = streams.get(hsmId)
          const signedUpTo = heads.find(({ head }) => head.hsmId === hsmId)?.head.length ?? 0
          const [low, high] = [stream?.low() ?? 0, stream?.high() ?? 0]
          const missing = Math.max(0, signedUpTo - high)
          return { hsmId, records: high - low, signedUpTo, defects: (stream?.defects() ?? 0) + missing }
        }),
      }
    },
  }
}
