import * as t from 'io-ts'
import { Base64Codec, oneOf, struct } from '@hsmlab/base'
import { ClusterIdCodec, KeyHandleCodec, UsernameCodec } from '@hsmlab/domain'
import { KeyQuorum, KeyTemplate } from '@hsmlab/domain/hsm'
import { HsmInfo, KeyChangeCodec, KeyFilter, KeyView, Role, UserRole } from '@hsmlab/protocol'
import { Cluster, inconsistent, Nothing, params } from './cluster-params.ts'
import { MechanismCodec } from './mechanism-codec.ts'
import { MTLS_METHODS } from './mtls-methods.ts'
import { QUORUM_METHODS, SignedChallenges } from './quorum-methods.ts'

/** Keys in one event of `findKeys`: 200 RSA-4096 keys are about half of the longest line. */
export const KEYS_PER_EVENT_MAX = 200

/**
 * The request for which a command searches its key. If the search is refused, the audit records a refusal of that request. `refusal` is
 * the reason if the command has already refused it.
 */
const SearchPurpose = struct(
  {
    operation: oneOf(
      'change',
      'share',
      'unshare',
      'delete',
      'export',
      'replicate',
      'request a quorum token',
      'sign',
      'verify',
      'wrap',
      'unwrap',
    ),
  },
  { subject: t.string, refusal: t.string },
)
export type SearchPurpose = t.TypeOf<typeof SearchPurpose>

const agreedFlag = t.union([t.boolean, inconsistent])

/** A user over all HSMs; mirrors `ClusterUser` of the client library. */
export const LocalUser = t.strict({
  username: t.string,
  role: t.union([UserRole, inconsistent]),
  locked: t.union([t.literal('true'), t.literal('false'), inconsistent]),
  mfa: agreedFlag,
  quorum: agreedFlag,
  coverage: t.union([t.literal('full'), inconsistent]),
})

/** A key and the number of HSMs that have it; mirrors `ClusterKey` of the client library. */
export const LocalKey = t.strict({
  key: KeyView,
  coverage: t.union([t.literal('full'), t.literal('session'), inconsistent]),
  holders: t.number,
})

const LoggedIn = t.strict({
  username: UsernameCodec,
  role: t.union([Role, t.literal('unactivated-admin')]),
})

const WithPassword = params({ username: UsernameCodec, role: Role, password: Base64Codec })

const SharedWith = t.readonlyArray(UsernameCodec)
const Generation = { mechanism: t.number, sharedWith: SharedWith }
/** The number of users who must approve operations with a new key. If omitted, no approval is needed. */
const WithQuorum = t.exact(t.partial({ quorum: KeyQuorum }))

/** A change of the user's signing key with the password; mirrors `FactorChange` of the client library. */
const FactorChange = t.exact(
  t.partial({
    publicKey: Base64Codec,
    changesQuorum: t.boolean,
    leavesQuorum: t.boolean,
    signed: SignedChallenges,
  }),
)

/** One operation with one key. */
const Operation = { handle: KeyHandleCodec, mechanism: MechanismCodec, message: Base64Codec }
/** The user gave a hash instead of a DigestInfo, and the tool has added the prefix. Strict mode refuses that. */
const WithBareDigest = t.exact(t.partial({ wasBareDigest: t.boolean }))

const OneKey = t.strict({ key: LocalKey })

/**
 * The methods of `client.sock`, for `cloudhsm-cli`. Each connection is one application. Closing it acts as CN_APP_FINALIZE, which destroys
 * the session keys. Passwords are base64 of their UTF-8 bytes. The server wipes them after use.
 */
export const CLIENT_METHODS = {
  /**
   * Marks the connection as a user's `cloudhsm-cli`, whose calls are recorded and hit by call faults. hsmlab's own clients omit it.
   * A process that runs a single command sends `uptimeMillis`, so that the fault `throttle` does not count its lifetime as a pause.
   */
  announce: { params: t.exact(t.partial({ uptimeMillis: t.number })), result: Nothing },
  /** Sends the text of a `cloudhsm-cli.cfg` from outside the data folder, to be used instead of the data folder's file. */
  configure: { params: struct({ settings: t.string }, { path: t.string }), result: Nothing },
  /** Exempts this connection from `--strict`, if it is the first call. hsmlab uses it to set up its own cluster. */
  relax: { params: Nothing, result: Nothing },
  /** A configure tool needs a leniency. Strict mode refuses it, and otherwise a running profile counts it. */
  leniency: {
    params: t.strict({ name: t.keyof({ 'cluster-ca': null, 'half-client-certificate': null }) }),
    result: t.strict({ isRefused: t.boolean }),
  },
  /**
   * The clusters listed in `cloudhsm-cli.cfg`, or else the only existing cluster. `strict` is true under `--strict`. `setsToken`: the tool
   * asks because a command has the attribute `token`, which strict mode refuses.
   */
  clusters: {
    params: t.exact(t.partial({ setsToken: t.boolean })),
    result: struct({ clusterIds: t.readonlyArray(ClusterIdCodec) }, { strict: t.boolean }),
  },
  hsmInfo: { params: Cluster, result: t.strict({ hsms: t.readonlyArray(HsmInfo) }) },
  activate: { params: params({ password: Base64Codec }), result: Nothing },
  login: {
    params: t.intersection([WithPassword, t.exact(t.partial({ signed: SignedChallenges }))]),
    result: LoggedIn,
  },
  logout: { params: Cluster, result: Nothing },
  listUsers: { params: Cluster, result: t.strict({ users: t.readonlyArray(LocalUser) }) },
  createUser: { params: WithPassword, result: Nothing },
  changePassword: {
    params: t.intersection([WithPassword, t.exact(t.partial({ change: FactorChange }))]),
    result: Nothing,
  },
  deleteUser: { params: params({ username: UsernameCodec, role: Role }), result: Nothing },
  generateKey: {
    params: t.intersection([params({ ...Generation, template: KeyTemplate }), WithQuorum]),
    result: OneKey,
  },
  generateKeyPair: {
    params: t.intersection([
      params({ ...Generation, publicTemplate: KeyTemplate, privateTemplate: KeyTemplate }),
      WithQuorum,
    ]),
    result: t.strict({ publicKey: LocalKey, privateKey: LocalKey }),
  },
  /** The matches from `skip` to `skip + limit`, by handle. `total` counts all matches. */
  findKeys: {
    params: t.intersection([
      params({ filter: KeyFilter, skip: t.number, limit: t.number }),
      t.exact(t.partial({ needsCryptoUser: t.boolean, purpose: SearchPurpose })),
    ]),
    event: t.strict({ keys: t.readonlyArray(LocalKey) }),
    result: t.strict({ total: t.number }),
  },
  destroyKey: { params: params({ handle: KeyHandleCodec }), result: Nothing },
  changeKey: { params: params({ handle: KeyHandleCodec, change: KeyChangeCodec }), result: Nothing },
  /** Wraps the key `handle` under the key `wrappingHandle`. */
  wrapKey: {
    params: params({ handle: KeyHandleCodec, wrappingHandle: KeyHandleCodec, mechanism: MechanismCodec }),
    result: t.strict({ wrapped: Base64Codec }),
  },
  /** `handle` is the key that unwraps. */
  unwrapKey: {
    params: t.intersection([
      params({
        handle: KeyHandleCodec,
        mechanism: MechanismCodec,
        wrapped: Base64Codec,
        template: KeyTemplate,
        sharedWith: SharedWith,
      }),
      WithQuorum,
    ]),
    result: OneKey,
  },
  /** `value`: SubjectPublicKeyInfo of a public key. */
  importKey: { params: params({ template: KeyTemplate, value: Base64Codec }), result: OneKey },
  /** The value of a non-secret key: SubjectPublicKeyInfo of a public key. */
  revealKey: { params: params({ handle: KeyHandleCodec }), result: t.strict({ value: Base64Codec }) },
  /** Copies a token key or an account to a clone of the cluster. */
  replicateKey: { params: params({ handle: KeyHandleCodec, destinationClusterId: ClusterIdCodec }), result: Nothing },
  replicateUser: {
    params: params({ username: UsernameCodec, role: Role, destinationClusterId: ClusterIdCodec }),
    result: Nothing,
  },
  sign: { params: t.intersection([params(Operation), WithBareDigest]), result: t.strict({ signature: Base64Codec }) },
  /** CKR_SIGNATURE_INVALID: the signature does not match. */
  verify: {
    params: t.intersection([params({ ...Operation, signature: Base64Codec }), WithBareDigest]),
    result: Nothing,
  },
  ...QUORUM_METHODS,
  ...MTLS_METHODS,
} as const
export type ClientMethods = typeof CLIENT_METHODS
