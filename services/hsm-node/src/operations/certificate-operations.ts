import * as E from 'fp-ts/lib/Either.js'
import {
  type CertificateCommand,
  type CertificateRecord,
  decideChangeCertificate,
  decideCreateCertificate,
  type HsmDecision,
} from '@hsmlab/domain/hsm'
import type { Rejection } from '@hsmlab/pkcs11'
import type { RequestOf } from '@hsmlab/protocol'
import { certificateView } from './certificate-view.ts'
import type { HsmCore } from '../device/hsm-core.ts'
import { insertRecord } from '../keys/insert.ts'
import type { Handler } from './handler.ts'
import { NO_MASKING_KEY } from './reply.ts'
import type { Session } from '../channel/session-table.ts'
import { stampNow } from '../keys/stamp-now.ts'

type CertificateDecision = E.Either<Rejection, HsmDecision<CertificateRecord>>
type Request = RequestOf<'storeCertificate'>

/** Merges a certificate that another HSM has stored. */
const brought = (
  core: HsmCore,
  session: Session,
  commandId: Request['commandId'],
  record: CertificateRecord,
): CertificateDecision => {
  const { events, reply } = insertRecord(core, record, { source: 'client', session: session.handle, commandId })
  return E.isLeft(reply) ? reply : E.right({ events, reply: E.right(record) })
}

const decided = (core: HsmCore, session: Session, { commandId, wish, seen }: Request): CertificateDecision => {
  if ('record' in wish) return brought(core, session, commandId, wish.record)
  const masking = core.maskingKey()
  const stamp = stampNow(core, seen)
  if (masking === undefined) return NO_MASKING_KEY
  if (E.isLeft(stamp)) return stamp
  const { maskingKeyId, hmac } = masking.lineage
  const command: CertificateCommand = { session: session.handle, commandId, stamp: stamp.right }
  const { state } = core.log
  if ('changes' in wish) return E.right(decideChangeCertificate(state, command, wish.handle, wish.changes, hmac))
  const handle = core.handles.take(1)
  if (E.isLeft(handle)) return handle
  const at = { handle: handle.right, maskingKeyId }
  return E.right(decideCreateCertificate(state, command, wish.certificate, at, hmac))
}

/** Stores a certificate object, or new values of its attributes. It needs no login ("Certificate storage"). */
export const storeCertificate: Handler<'storeCertificate'> = async (core, session, request) => {
  const decision = decided(core, session, request)
  if (E.isLeft(decision)) return decision
  const committed = await core.log.commit(decision.right)
  if (E.isLeft(committed)) return committed
  const record = committed.right
  return E.right({ record, key: certificateView(core, record) })
}
