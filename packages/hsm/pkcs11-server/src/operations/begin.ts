import * as E from 'fp-ts/lib/Either.js'
import type { Application, KeyFunction } from '@hsmlab/client'
import {
  checkMechanism,
  mechanismFacts,
  type MechanismFacts,
  NON_FIPS_HINT,
  type ClusterMode,
  unknownMechanism,
} from '@hsmlab/crypto'
import { keyName, type KeyTemplate, NO_CRYPTO_USER, usageRefusal } from '@hsmlab/domain/hsm'
import { type Logger, refusedBy } from '@hsmlab/ports'
import { CKM, type CkrName, refuse } from '@hsmlab/pkcs11'
import type { CallResult, Reply } from '../call-result.ts'
import type { CallMechanism } from '../call-mechanism.ts'
import type { KeyShape } from '../keys/key-shape.ts'
import { isPrivate, isPublic, KIND_NAMES, type ObjectKind } from '../keys/object-kind.ts'
import { unknownHandle } from '../refusals.ts'
import type { KeyObject } from '../session/object-table.ts'
import type { Session } from '../session/session.ts'
import type { CryptokiSettings, HashEngine } from '../settings.ts'
import { checkedMechanism } from './mechanism-parameter.ts'
import type { KeyOperation } from './sign.ts'
import { weakHash, withDigestCheck } from './weak-hash.ts'

type Codes = Readonly<Partial<Record<CkrName, CkrName>>>

const OF_WRAPPING_KEY: Codes = {
  CKR_KEY_HANDLE_INVALID: 'CKR_WRAPPING_KEY_HANDLE_INVALID',
  CKR_KEY_TYPE_INCONSISTENT: 'CKR_WRAPPING_KEY_TYPE_INCONSISTENT',
  CKR_KEY_SIZE_RANGE: 'CKR_WRAPPING_KEY_SIZE_RANGE',
}
const OF_UNWRAPPING_KEY: Codes = {
  CKR_KEY_HANDLE_INVALID: 'CKR_UNWRAPPING_KEY_HANDLE_INVALID',
  CKR_KEY_TYPE_INCONSISTENT: 'CKR_UNWRAPPING_KEY_TYPE_INCONSISTENT',
  CKR_KEY_SIZE_RANGE: 'CKR_UNWRAPPING_KEY_SIZE_RANGE',
}

/** For each operation: the attribute that permits it, the half of a key pair that cannot perform it, and its specific return values. */
const FUNCTIONS: Readonly<
  Record<KeyFunction, Readonly<{ usage: keyof KeyTemplate; isWrongHalf: (kind: ObjectKind) => boolean; codes?: Codes }>>
> = {
  sign: { usage: 'CKA_SIGN', isWrongHalf: isPublic },
  verify: { usage: 'CKA_VERIFY', isWrongHalf: isPrivate },
  encrypt: { usage: 'CKA_ENCRYPT', isWrongHalf: isPrivate },
  decrypt: { usage: 'CKA_DECRYPT', isWrongHalf: isPublic },
  wrap: { usage: 'CKA_WRAP', isWrongHalf: isPrivate, codes: OF_WRAPPING_KEY },
  unwrap: { usage: 'CKA_UNWRAP', isWrongHalf: isPublic, codes: OF_UNWRAPPING_KEY },
  derive: { usage: 'CKA_DERIVE', isWrongHalf: isPublic },
}

const hasGoodSize = ({ sizes }: MechanismFacts, { bits, kind }: KeyShape): boolean => {
  // An imported key may be smaller than C_GetMechanismInfo says.
  if (kind === 'rsa-private') return true
  const size = sizes.unit === 'bytes' ? bits / 8 : bits
  return size >= sizes.min && size <= sizes.max
}

/** True if mechanism and curve match. ECDSA and Ed25519 keys have the same type, but different mechanisms. */
const suitsCurve = ({ parameter }: MechanismFacts, { keyType, kind }: KeyShape): boolean =>
  keyType !== 'CKK_EC' || (parameter === 'eddsa') === kind.startsWith('ed25519')

export type BeginContext = Readonly<{
  engine: HashEngine
  logger: Logger
  settings: CryptokiSettings
  mode: ClusterMode
}>

/**
 * "Known issues for all HSM instances" limits the PKCS#11 library to HMAC keys of 64 bytes. Client SDK 5.18 reports that limit only for
 * SHA-1, so the reported limit applies.
 */
const longHmacKey = (
  { settings }: BeginContext,
  { algorithm, name, advertised }: MechanismFacts,
  { shape, attributes }: KeyObject,
): CallResult<never> | undefined => {
  const [bytes, max = Infinity] = [shape.bits / 8, advertised?.sizes?.max]
  const isLong = algorithm === 'hmac' && bytes > max && settings.isJce !== true
  return isLong && settings.strictness.refuses('long-hmac-key')
    ? refusedBy(
        'long-hmac-key',
        refuse(
          'CKR_KEY_SIZE_RANGE',
          `The ${keyName(attributes)} has ${bytes} bytes, and ${name} takes at most ${max}.`,
          'Use a shorter key, or a longer hash.',
        ),
      )
    : undefined
}

const wrongKind = (
  code: CkrName,
  { name }: MechanismFacts,
  { shape, attributes }: KeyObject,
  keyFunction: KeyFunction,
  fix: string,
): CallResult<never> =>
  refuse(
    code,
    `The ${keyName(attributes)} is ${KIND_NAMES[shape.kind]}, which cannot ${keyFunction} with ${name}.`,
    fix,
  )

const WRAPS = {
  'no-pad': CKM.CKM_CLOUDHSM_AES_KEY_WRAP_NO_PAD,
  'pkcs5-pad': CKM.CKM_CLOUDHSM_AES_KEY_WRAP_PKCS5_PAD,
  'zero-pad': CKM.CKM_CLOUDHSM_AES_KEY_WRAP_ZERO_PAD,
}

/** CloudHSM supports CKM_AES_KEY_WRAP only if a setting maps it to one of its own mechanisms. */
const mapped = (mechanism: CallMechanism, { aesKeyWrapMapping }: CryptokiSettings): CallMechanism =>
  mechanism.type === CKM.CKM_AES_KEY_WRAP && aesKeyWrapMapping !== 'off'
    ? { ...mechanism, type: WRAPS[aesKeyWrapMapping] }
    : mechanism

/** In FIPS mode CloudHSM refuses PKCS#1 v1.5 decryption only in C_Decrypt (measured with Client SDK 5.18). */
const failsInDecrypt = ({ settings, mode }: BeginContext, type: number, keyFunction: KeyFunction): boolean =>
  keyFunction === 'decrypt' &&
  type === CKM.CKM_RSA_PKCS &&
  mode !== 'NON_FIPS' &&
  settings.strictness.refuses('pkcs1-decryption')

const NO_DECRYPTION: Pick<Application, 'decrypt'> = {
  decrypt: async () =>
    refusedBy(
      'pkcs1-decryption',
      refuse(
        'CKR_ENCRYPTED_DATA_INVALID',
        'A FIPS cluster does not decrypt with PKCS#1 v1.5.',
        `Use CKM_RSA_PKCS_OAEP. ${NON_FIPS_HINT}`,
      ),
    ),
}

/** Calls `run`. If the key's last known attributes forbid the use, it reads them again first: the owner may have changed them. */
const withCurrentUsage = <A>(
  { token }: Session,
  keyFunction: KeyFunction,
  object: number,
  run: () => Reply<A>,
): Reply<A> => {
  const key = token.objects.key(object)
  if (key?.attributes.CKA_TOKEN !== true || key.attributes[FUNCTIONS[keyFunction].usage] === true) return run()
  return token.application.getKey(key.handle).then((view) => {
    // If the read fails, the known attributes refuse the call. A logout in the meantime has removed the handle.
    if (E.isRight(view) && token.objects.key(object) !== undefined) token.objects.remember(view.right, key.session)
    return run()
  })
}

/** Calls `run` when the client knows enough about the key. A handle from a search on too few HSMs must pass the availability check first. */
export const withCheckedKey = <A>(
  session: Session,
  keyFunction: KeyFunction,
  object: number,
  run: () => Reply<A>,
): Reply<A> => {
  // The operation itself reports the lost login, and counts that refusal.
  if (session.token.hasLostLogin) return run()
  const { objects, application, needs, client } = session.token
  const key = objects.key(object)
  session.keys[keyFunction] = key
  if (key !== undefined) needs?.usesKey(client.clusterId(), key)
  if (key === undefined || !objects.needsCheck(object)) return withCurrentUsage(session, keyFunction, object, run)
  return application.checkKey(key.handle).then((checked) => {
    if (E.isRight(checked)) objects.markChecked(object)
    // The operation itself reports a missing key, with the return value of its function.
    else if (checked.left._tag !== 'CKR_OBJECT_HANDLE_INVALID') return checked
    return withCurrentUsage(session, keyFunction, object, run)
  })
}

/**
 * Runs the checks of C_SignInit and similar calls locally: mechanism, key, permitted use and parameter. The checks use the key's last known
 * attributes. The HSM checks again when it runs the operation.
 */
export const beginKeyOperation = (
  context: BeginContext,
  { token }: Session,
  wanted: KeyFunction,
  given: CallMechanism,
  object: number,
): CallResult<KeyOperation> => {
  const mechanism = mapped(given, context.settings)
  const { type } = mechanism
  const { usage, isWrongHalf, codes } = FUNCTIONS[wanted]
  const codeOf = (code: CkrName): CkrName => codes?.[code] ?? code

  const facts = mechanismFacts(type)
  const key = token.objects.key(object)
  if (facts === undefined) return E.left(unknownMechanism(type))
  if (key === undefined) return unknownHandle(codeOf('CKR_KEY_HANDLE_INVALID'), 'key')
  const { shape } = key
  // The wrong half of a pair fails in every mode, so FIPS mode must not be given as the reason.
  const isWrongKey = isWrongHalf(shape.kind)
  const failsLater = !isWrongKey && failsInDecrypt(context, type, wanted)
  const refusal = checkMechanism(type, failsLater || isWrongKey ? 'NON_FIPS' : context.mode, shape.keyType, wanted)
  if (refusal !== undefined) return E.left({ ...refusal, _tag: codeOf(refusal._tag) })
  if (isWrongKey || !suitsCurve(facts, shape)) {
    const fix = isWrongKey
      ? `Use the other half of the pair, the ${isPublic(shape.kind) ? 'private' : 'public'} key.`
      : 'Ed25519 keys, and only these, work with CKM_CLOUDHSM_EDDSA.'
    const refused = wrongKind(codeOf('CKR_KEY_TYPE_INCONSISTENT'), facts, key, wanted, fix)
    return isWrongKey && E.isLeft(refused) ? E.left({ ...refused.left, reasonCode: 'wrong-half' }) : refused
  }
  if (token.application.loggedIn() === undefined) return E.left(NO_CRYPTO_USER)
  if (key.attributes[usage] !== true) return E.left(usageRefusal(key, usage))
  if (!hasGoodSize(facts, shape)) {
    const { min, max, unit } = facts.sizes
    const message = `The ${keyName(key.attributes)} has ${shape.bits} bits, and ${facts.name} takes ${min} to ${max} ${unit}.`
    return refuse(codeOf('CKR_KEY_SIZE_RANGE'), message)
  }
  const weak = wanted === 'sign' ? weakHash(context, type, shape) : undefined
  const unfit = weak ?? longHmacKey(context, facts, key)
  if (unfit !== undefined) return unfit
  const checked = checkedMechanism({ mechanism, facts, shape, wanted, mode: context.mode, settings: context.settings })
  if (E.isLeft(checked)) return checked
  const application = failsLater
    ? { ...token.application, ...NO_DECRYPTION }
    : withDigestCheck(context, type, shape, token.application)
  return E.right({ application, engine: context.engine, key, facts, ...checked.right })
}
