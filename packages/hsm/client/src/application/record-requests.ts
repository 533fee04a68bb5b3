import * as E from 'fp-ts/lib/Either.js'
import type { KeyChange } from '@hsmlab/domain/hsm'
import type { ProgramIdentity } from '@hsmlab/ports'
import type { Application, ClientResult } from '../api.ts'
import { isRefusal } from '../failure.ts'
import type { ApplicationState } from '../state.ts'
import type { AuditedRequest, KeyUser } from '../use-counter.ts'

/** Call this at the start of a request, because a logout may happen before the response. */
const userOf = ({ cluster, identity }: ApplicationState, program: ProgramIdentity): KeyUser => ({
  clusterId: cluster.clusterId ?? '',
  user: identity?.username ?? '',
  ...program,
})

/** Implements `Application.beginRequest`. A change that took effect is in the logs of the HSMs. */
export const requestBeginner =
  (application: ApplicationState, program: ProgramIdentity): Application['beginRequest'] =>
  (request) => {
    const who = userOf(application, program)
    return (failure) => {
      if (failure !== undefined && isRefusal(failure)) application.cluster.env.uses?.record(who, request, failure)
    }
  }

/** Wraps the application so that it returns a secret key's value only after the read is stored. The HSM does the same for a wrap. */
export const storingReads = (
  application: Application,
  state: ApplicationState,
  program: ProgramIdentity,
): Application => ({
  ...application,
  revealKey: async (handle, known) => {
    const who = userOf(state, program)
    const value = await application.revealKey(handle)
    if (E.isLeft(value)) return value
    const view = known === undefined ? await application.getKey(handle) : E.right(known)
    if (E.isRight(view) && view.right.attributes.CKA_CLASS === 'CKO_PUBLIC_KEY') return value
    const failure = await state.cluster.env.uses?.disclose(who, handle)
    return failure === undefined ? value : E.left(failure)
  },
})

/** The request for a change of a key. */
export const keyChangeRequest = (handle: number, change: KeyChange): AuditedRequest => {
  if ('share' in change) {
    const { shared, username } = change.share
    return shared
      ? { operation: 'share', handle, subject: `with ${username}` }
      : { operation: 'unshare', handle, subject: `from ${username}` }
  }
  return {
    operation: 'change',
    handle,
    subject: 'token' in change ? 'CKA_TOKEN' : Object.keys(change.attributes).join(', '),
  }
}

/** Wraps the application so that its refused changes and disclosures are recorded. */
export const recordingRequests = (application: Application): Application => {
  const { quorum, mtls } = application
  const recorded =
    <Args extends ReadonlyArray<unknown>, A>(
      run: (...args: Args) => ClientResult<A>,
      requestOf: AuditedRequest['operation'] | NoInfer<(...args: Args) => AuditedRequest>,
    ) =>
    async (...args: Args): ClientResult<A> => {
      const end = application.beginRequest(
        typeof requestOf === 'string' ? { operation: requestOf } : requestOf(...args),
      )
      const answer = await run(...args)
      end(E.isLeft(answer) ? answer.left : undefined)
      return answer
    }
  const onKey =
    (operation: AuditedRequest['operation']) =>
    (handle: number): AuditedRequest => ({ operation, handle })
  const onUser =
    (operation: AuditedRequest['operation']) =>
    (username: string, role: string): AuditedRequest => ({
      operation,
      subject: `${username}, ${role}`,
    })

  const wrapKey: Application['wrapKey'] = async (wrappingHandle, mechanism, handle, room) => {
    const endUse = application.beginUse('wrap', wrappingHandle)
    const end = application.beginRequest({ operation: 'export', handle, wrappingHandle })
    const wrapped = await application.wrapKey(wrappingHandle, mechanism, handle, room)
    if (E.isRight(wrapped)) endUse()
    else (isRefusal(wrapped.left) ? end : endUse)(wrapped.left)
    return wrapped
  }

  return {
    ...application,
    generateKey: recorded(application.generateKey, 'generate a key'),
    generateKeyPair: recorded(application.generateKeyPair, 'generate a key pair'),
    createKey: recorded(application.createKey, 'import a key'),
    copyKey: recorded(application.copyKey, onKey('copy')),
    wrapKey,
    revealKey: recorded(application.revealKey, onKey('read in the clear')),
    destroyKey: recorded(application.destroyKey, onKey('delete')),
    changeKey: recorded(application.changeKey, keyChangeRequest),
    maskedKey: recorded(application.maskedKey, onKey('replicate')),
    adoptKey: recorded(application.adoptKey, ({ handle }) => ({ operation: 'replicate', handle })),
    createCertificate: recorded(application.createCertificate, 'store a certificate'),
    changeCertificate: recorded(application.changeCertificate, 'change a certificate'),
    activate: recorded(application.activate, 'activate the cluster'),
    createUser: recorded(application.createUser, onUser('create a user')),
    deleteUser: recorded(application.deleteUser, onUser('delete a user')),
    changePassword: recorded(application.changePassword, (username) => ({
      operation: 'change a password',
      subject: `of ${username}`,
    })),
    maskedUser: recorded(application.maskedUser, onUser('replicate a user')),
    adoptUser: recorded(application.adoptUser, 'replicate a user'),
    quorum: {
      ...quorum,
      setValue: recorded(quorum.setValue, (service, value) => ({
        operation: 'set a quorum value',
        subject: `${value} for ${service}`,
      })),
      setTimeouts: recorded(quorum.setTimeouts, 'set the token timeouts'),
      issue: recorded(quorum.issue, (service, key) => ({
        operation: 'request a quorum token',
        subject: `for ${service}`,
        ...(key !== 0 && { handle: key }),
      })),
      approve: recorded(quorum.approve, 'present quorum approvals'),
      deleteTokens: recorded(quorum.deleteTokens, 'delete quorum tokens'),
      register: recorded(quorum.register, 'register a quorum key'),
    },
    mtls: {
      ...mtls,
      register: recorded(mtls.register, 'register a trust anchor'),
      deregister: recorded(mtls.deregister, (reference) => ({
        operation: 'deregister a trust anchor',
        subject: `reference ${reference}`,
      })),
      setLevel: recorded(mtls.setLevel, (level) => ({ operation: 'set the mTLS enforcement', subject: `to ${level}` })),
    },
  }
}
