import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { Base64Codec, canonicalJson, fromBase64, parseJsonBytes, toBase64, utf8Bytes } from '@hsmlab/base'
import type { Tag } from '@hsmlab/domain/cluster'
import type { CryptoEngine, HasClock, HasRandom } from '@hsmlab/ports'
import { base32, keyIdOf, numberOf } from './access-key-id.ts'
import type { Identity } from './identity.ts'
import type { ShortSessions } from './short-sessions.ts'

/** The properties of a session that policy conditions can test. */
export type SessionFacts = Readonly<{
  issuedAtMicros?: number | undefined
  /** `isTransitive`: the tag is passed on when this session assumes another role. */
  tags?: ReadonlyArray<Tag & Readonly<{ isTransitive?: boolean }>> | undefined
  sourceIdentity?: string | undefined
  hasMfa?: boolean | undefined
  /** When the MFA code was given, if an earlier session of the chain got it. */
  mfaAtMicros?: number | undefined
}>

/** The identity and policies that temporary credentials represent. */
export type Session = Omit<SessionFacts, 'issuedAtMicros'> &
  Readonly<{
    identity: Identity
    /** For a federated user, the IAM user whose permissions limit the session. */
    grantor?: Identity | undefined
    /** An IAM policy document. The session may do nothing that it does not allow. */
    policy?: string | undefined
    /** Managed policies that also act as session policies. */
    policyArns?: ReadonlyArray<string> | undefined
  }>

export type Credentials = Readonly<{
  accessKeyId: string
  secretAccessKey: string
  sessionToken: string
  expiresAtMicros: number
}>

export type OpenedSession = Session & Omit<Credentials, 'sessionToken'> & SessionFacts

/** Omits the credentials, because callers are passed to logs and CloudTrail records. */
export const factsOf = ({ issuedAtMicros, tags, sourceIdentity, hasMfa, mfaAtMicros }: SessionFacts): SessionFacts => ({
  issuedAtMicros,
  tags,
  sourceIdentity,
  hasMfa,
  mfaAtMicros,
})

/** The temporary credentials of one hsmlab instance. */
export interface Sessions {
  /** The session token has at least `tokenSizeMin` characters. */
  readonly issue: (session: Session, seconds: number, tokenSizeMin?: number) => Credentials
  /**
   * `foreign`: hsmlab did not issue the token. `invalid`: the token has hsmlab's prefix, but fails authentication or belongs to another
   * access key.
   */
  readonly open: (
    sessionToken: string,
    accessKeyId: string,
  ) => E.Either<'foreign' | 'invalid' | 'expired', OpenedSession>
  /** True for a token that this instance issued for a role, even if it has expired. */
  readonly isOfRole: (sessionToken: string) => boolean
  /** Expires the role sessions with a serial below `serialMin`, by default all that were issued so far. Returns that limit. */
  readonly expireRoles: (serialMin?: number) => number
  readonly short: Pick<ShortSessions, 'admit'> | undefined
  /** Encrypts the details of a denial, for DecodeAuthorizationMessage in this account. */
  readonly sealMessage: (account: string, text: string) => string
  /** Returns `undefined` if the message was altered, or is of another account or instance. */
  readonly openMessage: (account: string, encoded: string) => string | undefined
  /** A stable unique id for a user, role or policy that was not created through the IAM API. */
  readonly uniqueId: (prefix: 'AIDA' | 'AROA' | 'ANPA', arn: string) => string
}

export type SessionsEnv = HasClock &
  HasRandom &
  Readonly<{
    engine: Pick<CryptoEngine, 'aesGcm' | 'hkdfSha256' | 'hmacSha256'>
    /** How far the Region's time is ahead of `clock`, without the moves that kept sessions. */
    aheadMicros?: () => number
    /** If omitted, every session has its requested duration. */
    short?: ShortSessions
  }>

const IdentityCodec = t.intersection([
  t.strict({
    account: t.string,
    kind: t.keyof({ root: null, user: null, role: null, federated: null }),
    name: t.string,
  }),
  t.partial({ sessionName: t.string, path: t.string, id: t.string }),
])
const SessionClaims = t.intersection([
  t.strict({
    identity: IdentityCodec,
    accessKeyId: t.string,
    secretAccessKey: t.string,
    expiresAtMicros: t.number,
  }),
  t.partial({
    grantor: IdentityCodec,
    policy: t.string,
    policyArns: t.readonlyArray(t.string),
    issuedAtMicros: t.number,
    tags: t.readonlyArray(
      t.intersection([t.strict({ key: t.string, value: t.string }), t.partial({ isTransitive: t.boolean })]),
    ),
    sourceIdentity: t.string,
    hasMfa: t.boolean,
    mfaAtMicros: t.number,
    /** The exact time of issue. No two sessions have the same. */
    serial: t.number,
    /** `SessionsEnv.aheadMicros` at the time of issue. */
    aheadMicros: t.number,
  }),
])
type SessionClaims = t.TypeOf<typeof SessionClaims>

/** Distinguishes hsmlab's tokens from AWS's. The length is a multiple of 3 bytes, so the Base64 prefix is constant too. */
const MARK = utf8Bytes('hsmlab-session:')
const MARK_TEXT = toBase64(MARK)
const NONCE_BYTES = 12
const TAG_BYTES = 16
const SECRET_BYTES = 30
const NOTHING = new Uint8Array(0)

/**
 * Issues stateless temporary credentials. The session token contains the whole session, encrypted under a key of the instance, so the
 * credentials work after a restart.
 *
 * A session's expiration is a time on the machine's clock, because SDKs compare it with that clock to decide when to renew. Time that the
 * Region skips after the issue counts against the session too.
 */
export const openSessions = (env: SessionsEnv, instanceKey: Uint8Array): Sessions => {
  const { clock, random, engine, short, aheadMicros = () => 0 } = env
  const key = engine.hkdfSha256(instanceKey, NOTHING, utf8Bytes('hsmlab session tokens 1'), 32)
  const aead = engine.aesGcm(key)
  let lastSerial = 0
  /** Role sessions with a lower serial have expired. */
  let roleSerialMin = 0
  const nextSerial = (): number => (lastSerial = Math.max(lastSerial + 1, clock.wallMicros()))

  const unseal = (sessionToken: string): SessionClaims | undefined => {
    const text = Base64Codec.decode(sessionToken)
    if (E.isLeft(text)) return undefined
    const bytes = fromBase64(text.right).subarray(MARK.length)
    const content = aead.open(bytes.subarray(0, NONCE_BYTES), MARK, bytes.subarray(NONCE_BYTES))
    const read = SessionClaims.decode(content === undefined ? undefined : parseJsonBytes(content))
    return E.isLeft(read) ? undefined : read.right
  }
  const hasExpired = (session: SessionClaims, sessionToken: string): boolean => {
    if (session.identity.kind === 'role' && (session.serial ?? 0) < roleSerialMin) return true
    const skippedMicros = Math.max(0, aheadMicros() - (session.aheadMicros ?? Infinity))
    if (skippedMicros === 0 && short?.isInUse(sessionToken) === true) return false
    return session.expiresAtMicros <= clock.wallMicros() + skippedMicros
  }

  return {
    issue: (session, seconds, tokenSizeMin = 0) => {
      const accessKeyId = keyIdOf('ASIA', session.identity.account, numberOf(random.bytes(8)))
      const secretAccessKey = toBase64(random.bytes(SECRET_BYTES))
      // AWS reports whole seconds.
      const issuedAtMicros = Math.floor(clock.wallMicros() / 1_000_000) * 1_000_000
      const shortenedMicros = short?.shorten(session.identity)
      const expiresAtMicros = shortenedMicros ?? issuedAtMicros + seconds * 1_000_000
      const times = { issuedAtMicros, expiresAtMicros, serial: nextSerial(), aheadMicros: aheadMicros() }
      const content = canonicalJson({ ...session, accessKeyId, secretAccessKey, ...times })
      const nonce = random.bytes(NONCE_BYTES)
      // Base64 has 4 characters for 3 bytes, and JSON may end with spaces.
      const padded = content.padEnd(Math.ceil((tokenSizeMin * 3) / 4) - MARK.length - NONCE_BYTES - TAG_BYTES)
      const sealed = aead.seal(nonce, MARK, utf8Bytes(padded))
      const sessionToken = toBase64(Uint8Array.from([...MARK, ...nonce, ...sealed]))
      if (shortenedMicros !== undefined) short?.add(sessionToken, shortenedMicros)
      return { accessKeyId, secretAccessKey, sessionToken, expiresAtMicros }
    },
    open: (sessionToken, accessKeyId) => {
      if (!sessionToken.startsWith(MARK_TEXT)) return E.left('foreign')
      const session = unseal(sessionToken)
      if (session?.accessKeyId !== accessKeyId) return E.left('invalid')
      return hasExpired(session, sessionToken) ? E.left('expired') : E.right(session)
    },
    isOfRole: (sessionToken) => sessionToken.startsWith(MARK_TEXT) && unseal(sessionToken)?.identity.kind === 'role',
    short,
    expireRoles: (serialMin = nextSerial()) => {
      lastSerial = Math.max(lastSerial, serialMin)
      return (roleSerialMin = serialMin)
    },
    // The account is the associated data, so a message is never valid as a session token.
    sealMessage: (account, text) => {
      const nonce = random.bytes(NONCE_BYTES)
      return toBase64(
        Uint8Array.from([...nonce, ...aead.seal(nonce, utf8Bytes(account), utf8Bytes(JSON.stringify(text)))]),
      )
    },
    openMessage: (account, encoded) => {
      const base64 = Base64Codec.decode(encoded)
      const bytes = E.isLeft(base64) ? NOTHING : fromBase64(base64.right)
      if (bytes.length < NONCE_BYTES + TAG_BYTES) return undefined
      const content = aead.open(bytes.subarray(0, NONCE_BYTES), utf8Bytes(account), bytes.subarray(NONCE_BYTES))
      const text = content && parseJsonBytes(content)
      return typeof text === 'string' ? text : undefined
    },
    uniqueId: (kind, arn) => kind + base32(numberOf(engine.hmacSha256(key, utf8Bytes(arn)).subarray(0, 10)), 17),
  }
}
