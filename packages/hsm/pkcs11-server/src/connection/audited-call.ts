import * as E from 'fp-ts/lib/Either.js'
import type { AuditedRequest } from '@hsmlab/client'
import { type Reply, whenDone } from '../call-result.ts'
import { LOGIN_LOST } from '../refusals.ts'
import type { Session } from '../session/session.ts'

/** The handle in the HSMs. An object that the program does not know may be a key that is hidden from its user. */
export const hsmHandleOf = ({ token: { objects } }: Session, object: number): number | undefined =>
  objects.get(object)?.handle ?? objects.handleOf(object)

/** The request for an operation on an object. `onCertificate` replaces the operation if the object is a certificate. */
export const requestOn = (
  session: Session,
  object: number,
  operation: AuditedRequest['operation'],
  onCertificate = operation,
): AuditedRequest => {
  if (session.token.objects.get(object)?.kind === 'certificate') return { operation: onCertificate }
  const handle = hsmHandleOf(session, object)
  return handle === undefined ? { operation } : { operation, handle }
}

/** Runs a call, and reports its result for the audit. This includes the refusals that the library gives without asking an HSM. */
export const audited = <A>(session: Session, request: AuditedRequest, run: () => Reply<A>): Reply<A> => {
  const end = session.token.application.beginRequest(request)
  return whenDone(session.token.hasLostLogin ? LOGIN_LOST : run(), (answer) => {
    end(E.isLeft(answer) ? answer.left : undefined)
    return answer
  })
}
