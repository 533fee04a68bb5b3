import * as E from 'fp-ts/lib/Either.js'
import { parseJson, unlessThrown } from '@hsmlab/base'
import { member } from './member.ts'
import { nkeyOf } from './nkey.ts'

const JWT = /eyJ[\w-]+\.([\w-]+)\.[\w-]+/
/** The second letter is the type of the seed. */
const SEED = /\bS[A-Z][A-Z2-7]{56}\b/g
const PUBLIC_KEY = /\bU[A-Z2-7]{55}\b/

const claimsIn = (creds: string): unknown => parseJson(Buffer.from(JWT.exec(creds)?.[1] ?? '', 'base64url').toString())

/** The expiry time of the JWT in a .creds file, in milliseconds since 1970. `undefined` if it never expires. */
export const expiryOf = (creds: string): number | undefined => {
  const seconds = member(claimsIn(creds), 'exp')
  return typeof seconds === 'number' && seconds > 0 ? seconds * 1000 : undefined
}

const seedIn = (text: string): E.Either<string, string> => {
  const [seed, other] = new Set(text.match(SEED))
  if (seed === undefined) {
    return E.left(
      PUBLIC_KEY.test(text) ? "holds a user's public key (U…), and not its seed (SU…)" : 'holds no nkey seed (SU…)',
    )
  }
  if (other !== undefined) return E.left('holds more than one nkey seed')
  if (!seed.startsWith('SU')) return E.left("holds the seed of an account, operator or server, and not a user's (SU…)")
  return unlessThrown(() => nkeyOf(seed)) === undefined
    ? E.left('holds an nkey seed with a wrong checksum')
    : E.right(seed)
}

/** Extracts the user's seed from the text of a file. The error describes the file's content without quoting it. */
export const readNkeySeed = (text: string): E.Either<string, string> =>
  JWT.test(text) ? E.left('holds a JWT: give a .creds file with --nats-creds') : seedIn(text)

const block = (label: string, content: string): string =>
  `-----BEGIN ${label}-----\n${content}\n------END ${label}------\n`

/**
 * Normalizes the text of a .creds file to the form that the NATS client reads. The error describes the file's content without quoting it.
 */
export const readCreds = (text: string): E.Either<string, string> => {
  const [jwt] = JWT.exec(text) ?? []
  const seed = seedIn(text)
  if (jwt === undefined) {
    return E.left(
      E.isRight(seed)
        ? 'holds a seed but no JWT: give a seed alone with --nats-nkey'
        : 'holds no JWT: it is not a .creds file',
    )
  }
  if (E.isLeft(seed)) return seed
  const subject = member(claimsIn(text), 'sub')
  if (subject === undefined) return E.left('holds a JWT that is cut off or altered')
  if (subject !== nkeyOf(seed.right)) return E.left('holds a JWT and a seed of different users')
  return E.right(`${block('NATS USER JWT', jwt)}\n${block('USER NKEY SEED', seed.right)}`)
}
