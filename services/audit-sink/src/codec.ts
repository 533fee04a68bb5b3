import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import {
  Base64Codec,
  canonicalJson,
  decodeQuickly,
  type Json,
  type Message,
  parseJsonBytes,
  utf8Bytes,
} from '@hsmlab/base'
import { ChainedAuditRecord } from '@hsmlab/domain/hsm'
import { ClusterIdCodec, HsmIdCodec } from '@hsmlab/domain'
import { type DecodeError, eventCodec, versioned } from '@hsmlab/event-sourcing'
import { AuditRepair, SignedAuditHead } from '@hsmlab/protocol'

const LogTaken = t.strict({
  clusterId: ClusterIdCodec,
  hsmId: HsmIdCodec,
  /** The range of the HSM's log that this event covers: `from` inclusive, `to` exclusive. `hash` is the chain hash at `to`. */
  from: t.number,
  to: t.number,
  hash: Base64Codec,
  rebootCounter: t.number,
  audit: t.readonlyArray(ChainedAuditRecord),
})

/** Intact audit records that a repair found after damaged ones, and that are not contiguous with the earlier records. */
const RecordsKept = t.strict({
  clusterId: ClusterIdCodec,
  hsmId: HsmIdCodec,
  audit: t.readonlyArray(ChainedAuditRecord),
})

/** The events of the sink's log: audit records derived from the HSMs' logs, and the heads that the HSMs signed. */
export type AuditSinkEvent =
  | Message<'LogTaken', t.TypeOf<typeof LogTaken>>
  | Message<'AuditHeadSigned', SignedAuditHead>
  /** An HSM contradicted a history that it had signed earlier. `from` is the first record that differs, if known. */
  | Message<'LogForked', { hsmId: t.TypeOf<typeof HsmIdCodec>; from: number; length: number }>
  | Message<'RecordsKept', t.TypeOf<typeof RecordsKept>>
  /** This log replaces a damaged log. The events before this one were salvaged from it. */
  | Message<'LogRepaired', AuditRepair>

const events = eventCodec<AuditSinkEvent>([
  versioned('LogTaken', 1, LogTaken),
  versioned('AuditHeadSigned', 1, SignedAuditHead),
  versioned('LogForked', 1, t.strict({ hsmId: HsmIdCodec, from: t.number, length: t.number })),
  versioned('RecordsKept', 1, RecordsKept),
  versioned('LogRepaired', 1, AuditRepair),
])

const Stored = t.strict({ type: t.string, version: t.number, data: t.unknown })

export const encodeAuditSinkEvent = (event: AuditSinkEvent): Uint8Array =>
  utf8Bytes(canonicalJson(events.encode(event)))

export const decodeAuditSinkEvent = (record: Uint8Array): E.Either<DecodeError, AuditSinkEvent> => {
  const stored = decodeQuickly(Stored, parseJsonBytes(record))
  if (E.isLeft(stored)) return E.left({ _tag: 'Malformed', type: 'AuditSinkEvent', paths: [] })
  const { type, version, data } = stored.right
  return events.decode({ type, version, data: data as Json })
}
