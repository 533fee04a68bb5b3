import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, toBase64 } from '@hsmlab/base'
import type { ClusterId } from '@hsmlab/domain'
import { ALWAYS_SENSITIVE, asksForNonSensitive, type KeyTemplate } from '@hsmlab/domain/hsm'
import { type ClientMethods, KEYS_PER_EVENT_MAX, type LocalHandlers } from '@hsmlab/operator-api'
import { refuse, type Rejection, rejection } from '@hsmlab/pkcs11'
import { byRule, refusedBy } from '@hsmlab/ports'
import type { KeyView } from '@hsmlab/protocol'
import type { Application, ClientResult, ClusterKey } from '../api.ts'
import { keyChangeRequest } from '../application/record-requests.ts'
import type { AuditedRequest } from '../use-counter.ts'
import { type Applications, applicationCaller, nothing } from './client-socket.ts'
import { recordRefusedSearch } from './record-refused-search.ts'

type KeyMethod =
  | 'generateKey'
  | 'generateKeyPair'
  | 'findKeys'
  | 'destroyKey'
  | 'changeKey'
  | 'wrapKey'
  | 'unwrapKey'
  | 'importKey'
  | 'revealKey'

/** The tag of all session keys of a connection. They are all created on one HSM, so one can wrap another. */
const SESSION_TAG = 1

/** "Share a key using CloudHSM CLI". The owner does not count. AWS publishes no message for this. */
const SHARES_MAX = 7
const TOO_MANY_SHARES = rejection('CKR_FUNCTION_FAILED', `A key can be shared with at most ${SHARES_MAX} crypto users.`)

/** "Modifying PKCS #11 library attributes". AWS publishes no message for this. */
const PUBLIC_KEY_DERIVES = rejection(
  'CKR_ATTRIBUTE_VALUE_INVALID',
  'The attribute derive cannot be set to true on a public key.',
  'Set it on the private key.',
)

/** Every command that names a key searches for it first. The HSMs refuse the other commands that need a login. */
const NO_LOGIN = refuse('CKR_USER_NOT_LOGGED_IN', 'Nobody is logged in.', 'Log in before you list or use keys.')
/** "Export an asymmetric key with CloudHSM CLI". */
const NO_CRYPTO_USER = refuse('CKR_USER_NOT_LOGGED_IN', 'Only a crypto user may do this.', 'Log in as a crypto user.')

const refuseRequest =
  (request: AuditedRequest, refusal: Rejection) =>
  async ({ beginRequest }: Application): ClientResult<never> => {
    beginRequest(request)(refusal)
    return E.left(refusal)
  }

const tagOf = ({ CKA_TOKEN }: KeyTemplate): number => (CKA_TOKEN === true ? 0 : SESSION_TAG)

/** Adds the number of HSMs that have a new key. A token key counts as inconsistent if the HSMs cannot be queried. */
const withCoverage = async (application: Application, key: KeyView): Promise<ClusterKey> => {
  if (key.attributes.CKA_TOKEN === false) return { key, coverage: 'session', holders: 1 }
  const found = await application.findKeys({ handle: key.handle })
  const same = E.isRight(found) ? found.right.find((other) => other.key.handle === key.handle) : undefined
  return same ?? { key, coverage: 'inconsistent', holders: 0 }
}

const oneKey =
  (make: (application: Application) => ClientResult<KeyView>) =>
  async (application: Application): ClientResult<Readonly<{ key: ClusterKey }>> => {
    const created = await make(application)
    return E.isLeft(created) ? created : E.right({ key: await withCoverage(application, created.right) })
  }

export const keyHandlers = (applications: Applications): Pick<LocalHandlers<ClientMethods>, KeyMethod> => {
  const ask = applicationCaller(applications)
  const refusesShares = (users: ReadonlyArray<string>): boolean =>
    new Set(users).size > SHARES_MAX && applications.strictness().refuses('share-limit')
  /** Like `ask`, for a call that creates a key. */
  const askSharing = async <A>(
    clusterId: ClusterId | undefined,
    sharedWith: ReadonlyArray<string>,
    create: (application: Application) => ClientResult<A>,
  ) =>
    ask(
      clusterId,
      refusesShares(sharedWith)
        ? refuseRequest({ operation: 'generate a key' }, byRule('share-limit', TOO_MANY_SHARES))
        : create,
    )
  const sensitiveKey = (template: KeyTemplate, request: AuditedRequest, make: Parameters<typeof oneKey>[0]) =>
    asksForNonSensitive(template) && applications.strictness().refuses('non-sensitive-key')
      ? refuseRequest(request, byRule('non-sensitive-key', ALWAYS_SENSITIVE))
      : oneKey(make)
  return {
    generateKey: ({ clusterId, template, mechanism, sharedWith, quorum }) =>
      askSharing(
        clusterId,
        sharedWith,
        sensitiveKey(template, { operation: 'generate a key' }, ({ generateKey }) =>
          generateKey(template, { mechanism, tag: tagOf(template), sharedWith, quorum }),
        ),
      ),
    generateKeyPair: ({ clusterId, publicTemplate, privateTemplate, mechanism, sharedWith, quorum }) =>
      askSharing(clusterId, sharedWith, async (application) => {
        const options = { mechanism, tag: tagOf(privateTemplate) || tagOf(publicTemplate), sharedWith, quorum }
        const created = await application.generateKeyPair(publicTemplate, privateTemplate, options)
        if (E.isLeft(created)) return created
        return E.right({
          publicKey: await withCoverage(application, created.right.publicKey),
          privateKey: await withCoverage(application, created.right.privateKey),
        })
      }),
    findKeys: async ({ clusterId, filter, skip, limit, needsCryptoUser = false, purpose }, { emit }) => {
      const found = await ask(clusterId, async (application) => {
        const role = application.loggedIn()?.role
        const isAllowed = needsCryptoUser ? role === 'crypto-user' : role !== undefined
        let handle: number | undefined
        // CloudHSM CLI does not show certificates.
        const window = { skip, limit, keysOnly: true, checksAvailability: true }
        const answer =
          !isAllowed && applications.strictness().refuses('cli-login')
            ? refusedBy('cli-login', role === undefined ? NO_LOGIN : NO_CRYPTO_USER)
            : await application.findKeysIn(filter, { ...window, onOnlyMatch: (match) => (handle = match) })
        const ofCommand = purpose?.refusal === undefined ? undefined : rejection('CKR_FUNCTION_FAILED', purpose.refusal)
        const refusal = ofCommand ?? (E.isLeft(answer) ? answer.left : undefined)
        if (purpose !== undefined && refusal !== undefined) recordRefusedSearch(application, purpose, handle, refusal)
        return answer
      })
      if (E.isLeft(found)) return found
      const { keys, total } = found.right
      for (let at = 0; at < keys.length; at += KEYS_PER_EVENT_MAX) {
        if (!(await emit({ keys: keys.slice(at, at + KEYS_PER_EVENT_MAX) }))) break
      }
      return E.right({ total })
    },
    destroyKey: async ({ clusterId, handle }) => nothing(await ask(clusterId, ({ destroyKey }) => destroyKey(handle))),
    changeKey: async ({ clusterId, handle, change }) => {
      const keyToChange = () =>
        ask(clusterId, async (application) => {
          const key = await application.getKey(handle)
          return E.isLeft(key) ? refuseRequest(keyChangeRequest(handle, change), key.left)(application) : key
        })
      if ('share' in change && change.share.shared && applications.strictness().isChecked()) {
        const key = await keyToChange()
        if (E.isLeft(key)) return key
        if (refusesShares([...key.right.sharedWith, change.share.username]))
          return ask(clusterId, refuseRequest(keyChangeRequest(handle, change), byRule('share-limit', TOO_MANY_SHARES)))
      }
      if ('attributes' in change && change.attributes.CKA_DERIVE === true && applications.strictness().isChecked()) {
        const key = await keyToChange()
        if (E.isLeft(key)) return key
        if (
          key.right.attributes.CKA_CLASS === 'CKO_PUBLIC_KEY' &&
          applications.strictness().refuses('public-key-derive')
        )
          return ask(
            clusterId,
            refuseRequest(keyChangeRequest(handle, change), byRule('public-key-derive', PUBLIC_KEY_DERIVES)),
          )
      }
      return nothing(await ask(clusterId, ({ changeKey }) => changeKey(handle, change)))
    },
    wrapKey: async ({ clusterId, handle, wrappingHandle, mechanism }) => {
      const wrapped = await ask(clusterId, ({ wrapKey }) => wrapKey(wrappingHandle, mechanism, handle))
      return E.isLeft(wrapped) ? wrapped : E.right({ wrapped: toBase64(wrapped.right) })
    },
    unwrapKey: ({ clusterId, handle, mechanism, wrapped, template, sharedWith, quorum }) =>
      askSharing(
        clusterId,
        sharedWith,
        sensitiveKey(template, { operation: 'import a key' }, ({ unwrapKey }) =>
          unwrapKey(handle, mechanism, fromBase64(wrapped), template, { tag: tagOf(template), sharedWith, quorum }),
        ),
      ),
    importKey: ({ clusterId, template, value }) =>
      ask(
        clusterId,
        sensitiveKey(template, { operation: 'import a key' }, ({ createKey }) =>
          createKey(template, fromBase64(value), { tag: tagOf(template) }),
        ),
      ),
    revealKey: async ({ clusterId, handle }) => {
      const value = await ask(clusterId, ({ revealKey }) => revealKey(handle))
      return E.isLeft(value) ? value : E.right({ value: toBase64(value.right) })
    },
  }
}
