import * as E from 'fp-ts/lib/Either.js'
import { rejection } from '@hsmlab/pkcs11'
import type { CertificateChanges, CertificateTemplate } from '../certificate/certificate-attributes.ts'
import type { CertificateRecord } from '../certificate/certificate-record.ts'
import { CERTIFICATES_MAX, certificateRefusal } from '../certificate/certificate-rules.ts'
import type { CommandId, KeyHandle, Stamp } from '../identifiers.ts'
import { type Hmac, signed } from '../sync/entry.ts'
import { refused } from './decision.ts'
import type { HsmDecision } from './messages.ts'
import { repetition } from './repetition.ts'
import type { HsmState } from './state.ts'
import { NEWER_TYPE, typeRules } from './type-rules.ts'

/** Certificates have no owner. Any client may store, change and delete them, even without a login ("Certificate storage"). */
export type CertificateCommand = Readonly<{ session: number; commandId: CommandId; stamp: Stamp }>

type Decision = HsmDecision<CertificateRecord>

const NO_CERTIFICATE = refused(rejection('CKR_OBJECT_HANDLE_INVALID', 'This HSM has no such certificate.'))

const repeated = (state: HsmState, commandId: CommandId): Decision | undefined => {
  const before = repetition(state, commandId, 'CertificateStored', ([handle]) => handle)
  if (before === undefined || E.isLeft(before.reply)) return before as Decision | undefined
  const record = before.reply.right === undefined ? undefined : state.certificates.get(before.reply.right)
  return record === undefined ? NO_CERTIFICATE : { events: [], reply: E.right(record) }
}

const stored = ({ session, commandId }: CertificateCommand, record: CertificateRecord): Decision => ({
  events: [{ type: 'CertificateStored', source: 'client', session, commandId, record }],
  reply: E.right(record),
})

/** `at` has the handle and the lineage of the new object. */
export const decideCreateCertificate = (
  state: HsmState,
  command: CertificateCommand,
  certificate: CertificateTemplate,
  at: Readonly<{ handle: KeyHandle; maskingKeyId: string }>,
  hmac: Hmac,
): Decision => {
  const before = repeated(state, command.commandId)
  if (before !== undefined) return before
  if (!typeRules(state).storesCertificates) {
    return refused(rejection('CKR_ATTRIBUTE_VALUE_INVALID', 'HSMs of this type store no certificates.', NEWER_TYPE))
  }
  if (state.certificates.size >= CERTIFICATES_MAX) {
    return refused(
      rejection('CKR_FUNCTION_FAILED', `The cluster holds at most ${CERTIFICATES_MAX} certificates.`, 'Delete some.'),
    )
  }
  const refusal = certificateRefusal(certificate)
  if (refusal !== undefined) return refused(refusal)
  const { stamp } = command
  return stored(command, signed<CertificateRecord>(hmac, { ...at, generation: 1, certificate, changed: stamp }))
}

export const decideChangeCertificate = (
  state: HsmState,
  command: CertificateCommand,
  handle: KeyHandle,
  changes: CertificateChanges,
  hmac: Hmac,
): Decision => {
  const before = repeated(state, command.commandId)
  if (before !== undefined) return before
  const standing = state.certificates.get(handle)
  if (standing === undefined) return NO_CERTIFICATE
  const certificate = { ...standing.certificate, ...changes }
  const refusal = certificateRefusal(certificate)
  if (refusal !== undefined) return refused(refusal)
  return stored(command, signed<CertificateRecord>(hmac, { ...standing, certificate, changed: command.stamp }))
}
