import {
  type CryptoRequest,
  decodeCryptoRequest,
  decodeRandomRequest,
  encodeCryptoRequest,
  encodeRandomRequest,
} from './binary-operations.ts'
import { type Bodies, type BodyCodec, BYTES } from './body-codec.ts'
import { CERTIFY_LISTENER } from './listener-bodies.ts'
import * as key from './key-bodies.ts'
import {
  type CreateKeyRequest,
  decodeCreateKeyRequest,
  decodeRevealKeyRequest,
  decodeWrapKeyRequest,
  encodeCreateKeyRequest,
  encodeRevealKeyRequest,
  encodeWrapKeyRequest,
  type WrapKeyRequest,
} from './key-requests.ts'
import * as mtls from './mtls-bodies.ts'
import { type OperationRules, row } from './operation-rules.ts'
import * as quorum from './quorum-bodies.ts'
import * as user from './user-bodies.ts'

const CRYPTO: Bodies<CryptoRequest, Uint8Array> = {
  request: { encode: encodeCryptoRequest, decode: decodeCryptoRequest },
  reply: BYTES,
}
const RANDOM: Bodies<number, Uint8Array> = {
  request: { encode: encodeRandomRequest, decode: decodeRandomRequest },
  reply: BYTES,
}
const CREATE_KEY = {
  request: { encode: encodeCreateKeyRequest, decode: decodeCreateKeyRequest } satisfies BodyCodec<CreateKeyRequest>,
  reply: key.GENERATE_KEY.reply,
}
const WRAP_KEY: Bodies<WrapKeyRequest, Uint8Array> = {
  request: { encode: encodeWrapKeyRequest, decode: decodeWrapKeyRequest },
  reply: BYTES,
}
const REVEAL_KEY: Bodies<number, Uint8Array> = {
  request: { encode: encodeRevealKeyRequest, decode: decodeRevealKeyRequest },
  reply: BYTES,
}

/** Everything that a client can ask an HSM inside their channel. `operation-rules.ts` explains the columns. */
// prettier-ignore
export const OPERATIONS = {
  //                        code bodies                        asker          retry         cost           phase
  sign:                  row( 2, CRYPTO,                       'crypto-user', 'recomputed', 'private-key', 'serving'),
  verify:                row( 3, CRYPTO,                       'crypto-user', 'recomputed', 'public-key',  'serving'),
  encrypt:               row( 4, CRYPTO,                       'crypto-user', 'recomputed', 'public-key',  'serving'),
  decrypt:               row( 5, CRYPTO,                       'crypto-user', 'recomputed', 'private-key', 'serving'),
  random:                row( 6, RANDOM,                       'crypto-user', 'recomputed', 'symmetric',   'serving'),

  generateKey:           row(48, key.GENERATE_KEY,             'crypto-user', 'logged',     'secret-key',  'serving'),
  generateKeyPair:       row(49, key.GENERATE_KEY_PAIR,        'crypto-user', 'logged',     'key-pair',    'serving'),
  createKey:             row(10, CREATE_KEY,                   'crypto-user', 'logged',     'secret-key',  'serving', 'secret'),
  wrapKey:               row(11, WRAP_KEY,                     'crypto-user', 'remembered', 'secret-key',  'serving'),
  revealKey:             row(12, REVEAL_KEY,                   'session',     'recomputed', 'management',  'serving'),
  findKeys:              row(50, key.FIND_KEYS,                'session',     'recomputed', 'management',  'serving'),
  getKey:                row(51, key.GET_KEY,                  'session',     'recomputed', 'object',      'serving'),
  keyDigest:             row(55, key.KEY_DIGEST,               'user',        'recomputed', 'management',  'serving'),
  extractKey:            row(52, key.EXTRACT_KEY,              'user',        'remembered', 'management',  'serving'),
  insertKey:             row(53, key.INSERT_KEY,               'user',        'logged',     'management',  'serving'),
  adoptKey:              row(64, key.ADOPT_KEY,                'user',        'logged',     'management',  'serving'),
  changeKey:             row(56, key.CHANGE_KEY,               'user',        'logged',     'management',  'serving'),
  destroyKey:            row(54, key.DESTROY_KEY,              'session',     'logged',     'management',  'serving'),
  storeCertificate:      row(57, key.STORE_CERTIFICATE,        'session',     'logged',     'certificate', 'serving'),

  hsmInfo:               row(36, user.HSM_INFO,                'anybody',     'recomputed', 'none',        'open'),
  membership:            row(37, user.MEMBERSHIP,              'anybody',     'recomputed', 'none',        'open'),
  openSession:           row(32, user.OPEN_SESSION,            'anybody',     'remembered', 'none',        'open'),
  closeSession:          row(33, user.END,                     'session',     'remembered', 'none',        'open'),
  endTag:                row(35, user.END_TAG,                 'session',     'remembered', 'none',        'open'),
  login:                 row( 7, user.LOGIN,                   'session',     'remembered', 'password',    'open', 'secret'),
  logout:                row(34, user.END,                     'user',        'remembered', 'none',        'open'),

  listUsers:             row(38, user.LIST_USERS,              'anybody',     'recomputed', 'none',        'open'),
  userChange:            row(67, user.USER_CHANGE,             'session',     'recomputed', 'none',        'open'),
  createUser:            row( 9, user.NEW_PASSWORD,            'admin',       'logged',     'password',    'open', 'secret'),
  changePassword:        row( 8, user.NEW_PASSWORD,            'session',     'logged',     'password',    'open', 'secret'),
  deleteUser:            row(39, user.DELETE_USER,             'admin',       'logged',     'management',  'open'),
  extractUser:           row(65, user.EXTRACT_USER,            'admin',       'recomputed', 'management',  'open'),
  adoptUser:             row(66, user.ADOPT_USER,              'admin',       'logged',     'management',  'open'),

  quorumPolicy:          row(42, quorum.QUORUM_POLICY,         'anybody',     'recomputed', 'none',        'open'),
  setQuorumValue:        row(43, quorum.SET_QUORUM_VALUE,      'admin',       'logged',     'management',  'open'),
  setTokenTimeouts:      row(44, quorum.SET_TOKEN_TIMEOUTS,    'admin',       'logged',     'management',  'open'),
  challenge:             row(40, quorum.CHALLENGE,             'session',     'remembered', 'none',        'open'),
  registerQuorumKey:     row(41, quorum.REGISTER_QUORUM_KEY,   'user',        'logged',     'management',  'open'),
  issueToken:            row(45, quorum.ISSUE_TOKEN,           'user',        'remembered', 'none',        'open'),
  approveToken:          row(46, quorum.APPROVE_TOKEN,         'user',        'remembered', 'none',        'open'),
  listTokens:            row(47, quorum.LIST_TOKENS,           'user',        'recomputed', 'none',        'open'),
  deleteTokens:          row(58, quorum.DELETE_TOKENS,         'user',        'remembered', 'none',        'open'),

  mtlsPolicy:            row(59, mtls.MTLS_POLICY,             'session',     'recomputed', 'none',        'open'),
  registerTrustAnchor:   row(60, mtls.REGISTER_TRUST_ANCHOR,   'admin',       'logged',     'management',  'open'),
  deregisterTrustAnchor: row(61, mtls.DEREGISTER_TRUST_ANCHOR, 'admin',       'logged',     'management',  'open'),
  setMtlsLevel:          row(62, mtls.SET_MTLS_LEVEL,          'admin',       'logged',     'management',  'open'),

  // Certifies the key of the TLS listener. Logs, metrics and traces show this name.
  certifyDoor:           row(68, CERTIFY_LISTENER,             'anybody',     'recomputed', 'management',  'open'),
} as const

export type OperationName = keyof typeof OPERATIONS
type ValueOf<Codec extends Readonly<{ decode: (body: Uint8Array) => unknown }>> = Exclude<
  ReturnType<Codec['decode']>,
  undefined
>
type Requests = { readonly [Name in OperationName]: ValueOf<(typeof OPERATIONS)[Name]['request']> }
type Replies = { readonly [Name in OperationName]: ValueOf<(typeof OPERATIONS)[Name]['reply']> }
export type RequestOf<Name extends OperationName> = Requests[Name]
export type ReplyOf<Name extends OperationName> = Replies[Name]

/** The codecs of one operation. The compiler cannot see that both belong to `Name`. */
export const bodiesOf = <Name extends OperationName>(name: Name): Bodies<RequestOf<Name>, ReplyOf<Name>> =>
  OPERATIONS[name] as unknown as Bodies<RequestOf<Name>, ReplyOf<Name>>

export const OPERATION_NAMES = Object.keys(OPERATIONS) as ReadonlyArray<OperationName>

/** The code of each operation. */
export const OPERATION = Object.fromEntries(OPERATION_NAMES.map((name) => [name, OPERATIONS[name].code])) as Readonly<
  Record<OperationName, number>
>

type NamedOperation = OperationRules & Readonly<{ name: OperationName }>

const BY_CODE: ReadonlyArray<NamedOperation | undefined> = OPERATION_NAMES.reduce<Array<NamedOperation | undefined>>(
  (rows, name) => {
    const { code, asker, retry, cost, phase, isSecret } = OPERATIONS[name]
    rows[code] = { name, code, asker, retry, cost, phase, isSecret }
    return rows
  },
  Array.from({ length: 256 }),
)

/** The operation with this code; `undefined`: there is none. */
export const operationOf = (code: number): NamedOperation | undefined => BY_CODE[code]
