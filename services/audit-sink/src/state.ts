import { type Base64, canonicalJson } from '@hsmlab/base'
import { type AuditCursor, type AuditHead, emptyAuditHead, firstAuditCursor } from '@hsmlab/domain/hsm'
import type { HsmId } from '@hsmlab/domain'
import type { SinkPosition } from '@hsmlab/operator-api'
import type { AuditRepair, SignedAuditHead } from '@hsmlab/protocol'
import type { AuditSinkEvent } from './codec.ts'

/** How far the sink has followed one HSM. */
export type FollowedLog = Readonly<{
  hsmId: HsmId
  /** The number of records of the HSM's log that the sink has processed, and the chain hash after them. */
  length: number
  hash: Base64 | undefined
  cursor: AuditCursor
  head: AuditHead
  /** The longest audit head that the HSM signed. */
  signed: SignedAuditHead | undefined
  forkedAt: number | undefined
}>

/** The map and the list are private to the fold, which changes them in place. */
export type AuditSinkState = { readonly logs: Map<HsmId, FollowedLog>; readonly repairs: AuditRepair[] }

export const emptyAuditSink = (): AuditSinkState => ({ logs: new Map(), repairs: [] })

export const followedLog = ({ logs }: Pick<AuditSinkState, 'logs'>, hsmId: HsmId): FollowedLog =>
  logs.get(hsmId) ?? {
    hsmId,
    length: 0,
    hash: undefined,
    cursor: firstAuditCursor,
    head: emptyAuditHead(hsmId),
    signed: undefined,
    forkedAt: undefined,
  }

/** The position of each HSM from which the sink has taken records. */
export const sinkPositions = ({ logs, repairs }: AuditSinkState): ReadonlyArray<SinkPosition> => {
  const repair = repairs.at(-1)
  return [...logs.values()].flatMap(({ hsmId, length, hash }) =>
    hash === undefined ? [] : { hsmId, length, hash, ...(repair && { rebuiltAtMicros: repair.atMicros }) },
  )
}

export const evolveAuditSink = (state: AuditSinkState, event: AuditSinkEvent): AuditSinkState => {
  switch (event.type) {
    case 'LogTaken': {
      const log = followedLog(state, event.hsmId)
      const last = event.audit.at(-1)
      const length = last === undefined ? log.head.length : last.record.sequence + 1
      state.logs.set(event.hsmId, {
        ...log,
        length: event.to,
        hash: event.hash,
        cursor: { hsmId: event.hsmId, sequence: length, rebootCounter: event.rebootCounter },
        head: { hsmId: event.hsmId, length, hash: last?.hash ?? log.head.hash },
      })
      return state
    }
    case 'AuditHeadSigned': {
      const { type: _type, ...signed } = event
      const log = followedLog(state, event.head.hsmId)
      if ((log.signed?.head.length ?? -1) < event.head.length) state.logs.set(event.head.hsmId, { ...log, signed })
      return state
    }
    case 'LogForked': {
      const log = followedLog(state, event.hsmId)
      state.logs.set(event.hsmId, { ...log, forkedAt: event.from })
      return state
    }
    case 'LogRepaired': {
      const { type: _type, ...repair } = event
      state.repairs.push(repair)
      return state
    }
    case 'RecordsKept':
      return state
  }
}

export const canonicalAuditSinkState = ({ logs }: AuditSinkState): string =>
  canonicalJson([...logs.values()].sort((a, b) => (a.hsmId < b.hsmId ? -1 : 1)))
