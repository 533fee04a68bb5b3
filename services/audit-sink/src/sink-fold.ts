import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { Base64Codec, canonicalJson, parseJsonBytes, utf8Bytes } from '@hsmlab/base'
import { AuditHead } from '@hsmlab/domain/hsm'
import { HsmIdCodec } from '@hsmlab/domain'
import { AuditStream } from '@hsmlab/operator-api'
import { payloadOf, type Replay } from '@hsmlab/event-store'
import { AuditRepair, SignedAuditHead } from '@hsmlab/protocol'
import { type AuditCatalogue, auditCatalogue, KeptRun } from './catalogue.ts'
import { decodeAuditSinkEvent } from './codec.ts'
import { type AuditSinkState, emptyAuditSink, evolveAuditSink } from './state.ts'

const orNothing = <A, O>(codec: t.Type<A, O>) => t.union([codec, t.undefined])

const FollowedLog = t.strict({
  hsmId: HsmIdCodec,
  length: t.number,
  hash: orNothing(Base64Codec),
  cursor: t.strict({ hsmId: orNothing(HsmIdCodec), sequence: t.number, rebootCounter: t.number }),
  head: AuditHead,
  signed: orNothing(SignedAuditHead),
  forkedAt: orNothing(t.number),
})

const Snapshot = t.strict({
  logs: t.readonlyArray(FollowedLog),
  shelves: t.readonlyArray(
    t.strict({
      stream: AuditStream,
      runs: t.readonlyArray(t.strict({ from: t.number, position: t.number })),
      kept: orNothing(t.readonlyArray(KeptRun)),
    }),
  ),
  repairs: orNothing(t.readonlyArray(AuditRepair)),
})

/** The result of folding the sink's log. */
export type FoldedSink = Readonly<{ state: AuditSinkState; catalogue: AuditCatalogue }>

/** Encodes a snapshot, from which `auditSinkFold` can resume. */
export const encodeSinkSnapshot = ({ state, catalogue }: FoldedSink): Uint8Array =>
  utf8Bytes(
    canonicalJson(
      Snapshot.encode({ logs: [...state.logs.values()], shelves: catalogue.shelves(), repairs: state.repairs }),
    ),
  )

const decodeSinkSnapshot = (bytes: Uint8Array): FoldedSink | undefined => {
  const snapshot = Snapshot.decode(parseJsonBytes(bytes))
  if (E.isLeft(snapshot)) return undefined
  const { logs, shelves, repairs = [] } = snapshot.right
  const state = { logs: new Map(logs.map((log) => [log.hsmId, log])), repairs: [...repairs] }
  return { state, catalogue: auditCatalogue(shelves) }
}

/** Folds the sink's log while it is being verified, so that each record is read once. */
export interface SinkFold {
  readonly replay: Replay
  /** `undefined` if the log contains an event that this version cannot decode. */
  readonly result: () => FoldedSink | undefined
  /** The number of records covered by the snapshot from which the fold started. */
  readonly covered: () => number
  /** The size of the records that were folded after it. */
  readonly replayedBytes: () => number
}

export const auditSinkFold = (): SinkFold => {
  let folded: FoldedSink = { state: emptyAuditSink(), catalogue: auditCatalogue() }
  let covered = 0
  let replayedBytes = 0
  let isReadable = true
  return {
    replay: {
      fromSnapshot: (revision, bytes) => {
        const snapshot = decodeSinkSnapshot(bytes)
        if (snapshot === undefined) return false
        folded = snapshot
        covered = revision
        return true
      },
      record: (position, record) => {
        replayedBytes += record.length
        const event = decodeAuditSinkEvent(payloadOf(record))
        if (E.isLeft(event)) isReadable = false
        if (E.isLeft(event) || !isReadable) return
        evolveAuditSink(folded.state, event.right)
        folded.catalogue.add(position, event.right)
      },
    },
    result: () => (isReadable ? folded : undefined),
    covered: () => covered,
    replayedBytes: () => replayedBytes,
  }
}
