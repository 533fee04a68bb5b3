import { randomBytes } from 'node:crypto'
import type { ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { type ClusterMode, type CurveName, ecParams } from '@hsmlab/crypto'
import { RSA_FIXTURES } from '@hsmlab/crypto/noble'
import { quickEngine } from '@hsmlab/crypto/testing'
import { CKA, CKF, CKM, type CkaName, type CkrName, CKU, NO_PARAMETER } from '@hsmlab/pkcs11'
import { memoryLogger } from '@hsmlab/ports/memory'
import type { Reply } from '../../src/call-result.ts'
import type { Attribute } from '../../src/attribute.ts'
import type { CallMechanism } from '../../src/call-mechanism.ts'
import {
  type AttributeValue,
  type CryptokiConnection,
  type CryptokiSettings,
  DEFAULT_SETTINGS,
  openCryptoki,
} from '../../src/index.ts'
import { type SoftCluster, softCluster } from '../soft-token/index.ts'

const random = { bytes: (count: number): Uint8Array => new Uint8Array(randomBytes(count)) }
export const engine = quickEngine({ random, rsaKeys: RSA_FIXTURES })

export const PIN = utf8Bytes('user1:password1')
export const READ_WRITE = CKF.CKF_SERIAL_SESSION | CKF.CKF_RW_SESSION
export const READ_ONLY = CKF.CKF_SERIAL_SESSION
export const SLOT = 1

export type ClusterOptions = Readonly<{ mode?: ClusterMode; clusterId?: string | undefined }>

export const newSoftCluster = (options: ClusterOptions = {}): SoftCluster =>
  softCluster({
    engine,
    randomBytes: random.bytes,
    users: { user1: 'password1', user2: 'password2' },
    mode: options.mode ?? 'FIPS',
    clusterId: 'clusterId' in options ? options.clusterId : 'cluster-softtoken22',
  })

/** Creates a soft cluster that several programs can connect to. */
export const newCluster = (settings: Partial<CryptokiSettings> = {}, options: ClusterOptions = {}) => {
  const cluster = newSoftCluster(options)
  const logger = memoryLogger()
  const cryptoki = openCryptoki({ engine, random, logger })
  const configuration = { clients: [cluster], settings: { ...DEFAULT_SETTINGS, ...settings } }
  return { cluster, logger, openConnection: () => cryptoki.openConnection(configuration) }
}

/** Asserts that the call succeeded, and returns its value. */
export const done = async <A>(t: ExecutionContext, reply: Reply<A>): Promise<A> => {
  const answer = await reply
  if (E.isLeft(answer)) return t.fail(`unexpected ${answer.left._tag}`)
  return answer.right
}

/** Returns the name of a call's return value. */
export const code = async (reply: Reply<unknown>): Promise<CkrName> => {
  const answer = await reply
  return E.isLeft(answer) ? answer.left._tag : 'CKR_OK'
}

export const attribute = (name: CkaName, value: AttributeValue): Attribute => ({ type: CKA[name], value })
export const text = (value: string): Uint8Array => utf8Bytes(value)
export const plain = (type: number): CallMechanism => ({ type, parameter: NO_PARAMETER })

/** A program that has initialized, opened a session and logged in. */
export const program = async (
  t: ExecutionContext,
  settings: Partial<CryptokiSettings> = {},
  options: ClusterOptions = {},
) => {
  const { cluster, openConnection } = newCluster(settings, options)
  const p11 = openConnection()
  await done(t, p11.C_Initialize())
  const session = await done(t, p11.C_OpenSession(SLOT, READ_WRITE))
  await done(t, p11.C_Login(session, CKU.CKU_USER, PIN))
  return { cluster, openConnection, p11, session }
}

const TOKEN = attribute('CKA_TOKEN', true)

export const generateEc = (
  t: ExecutionContext,
  p11: CryptokiConnection,
  session: number,
  curve: CurveName = 'secp256r1',
  more: ReadonlyArray<Attribute> = [TOKEN],
) =>
  done(
    t,
    p11.C_GenerateKeyPair(
      session,
      plain(CKM.CKM_EC_KEY_PAIR_GEN),
      [...more, attribute('CKA_EC_PARAMS', ecParams(curve)), attribute('CKA_VERIFY', true)],
      [...more, attribute('CKA_SIGN', true)],
    ),
  )

/** `more` is added to the template of each key, as far as that key accepts it. */
export const generateRsa = (
  t: ExecutionContext,
  p11: CryptokiConnection,
  session: number,
  more: ReadonlyArray<Attribute> = [],
) =>
  done(
    t,
    p11.C_GenerateKeyPair(
      session,
      plain(CKM.CKM_RSA_PKCS_KEY_PAIR_GEN),
      [
        TOKEN,
        attribute('CKA_MODULUS_BITS', 2048),
        attribute('CKA_PUBLIC_EXPONENT', Uint8Array.of(1, 0, 1)),
        attribute('CKA_VERIFY', true),
        attribute('CKA_ENCRYPT', true),
        ...more.filter(({ type }) => type !== CKA.CKA_UNWRAP),
      ],
      [
        TOKEN,
        attribute('CKA_SIGN', true),
        attribute('CKA_DECRYPT', true),
        ...more.filter(({ type }) => type !== CKA.CKA_WRAP),
      ],
    ),
  )

export const generateAes = (
  t: ExecutionContext,
  p11: CryptokiConnection,
  session: number,
  bytes = 32,
  more: ReadonlyArray<Attribute> = [],
) =>
  done(
    t,
    p11.C_GenerateKey(session, plain(CKM.CKM_AES_KEY_GEN), [
      TOKEN,
      attribute('CKA_VALUE_LEN', bytes),
      attribute('CKA_ENCRYPT', true),
      attribute('CKA_DECRYPT', true),
      ...more,
    ]),
  )

export const generateSecret = (t: ExecutionContext, p11: CryptokiConnection, session: number, bytes = 32) =>
  done(
    t,
    p11.C_GenerateKey(session, plain(CKM.CKM_GENERIC_SECRET_KEY_GEN), [
      TOKEN,
      attribute('CKA_VALUE_LEN', bytes),
      attribute('CKA_SIGN', true),
      attribute('CKA_VERIFY', true),
    ]),
  )

export const ROOM = 16_384

/** Reads attributes of an object, with sufficiently large buffers. */
export const valuesOf = async (
  t: ExecutionContext,
  { p11, session }: Readonly<{ p11: CryptokiConnection; session: number }>,
  object: number,
  names: ReadonlyArray<CkaName>,
) => {
  const rooms = names.map((name) => ({ type: CKA[name], room: ROOM }))
  const { attributes } = await done(t, p11.C_GetAttributeValue(session, object, rooms))
  return attributes.map(({ value }) => value)
}
