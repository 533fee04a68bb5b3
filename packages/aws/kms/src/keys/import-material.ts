import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, refuse, refuseBecause, type Table } from '@hsmlab/aws-front'
import type { Operations } from '@hsmlab/aws-kit/kms-model'
import { DAY_MICROS, fromBase64, toBase64 } from '@hsmlab/base'
import { type KeyMaterial, materialOf, type OpenKey, rsaSpki } from '@hsmlab/crypto'
import { byDefault } from '@hsmlab/policy'
import { oaep, rsaAesWrap } from '../crypto/rsa-encryption.ts'
import { change, decided, type Kms } from '../kms.ts'
import { type ImportToken, openImportToken, sealImportToken } from '../material/import-token.ts'
import { invalid, wrongOrigin } from '../refusals.ts'
import { type Input, onKey, type Output } from '../rows.ts'
import { factsOf } from '../state/specs.ts'
import { type KmsKey } from '../state/state.ts'
import { checkImport, materialDeleted, materialImported, materialOfId } from './imported-materials.ts'
import { currentMaterial, inState, type KeyState } from './key-state.ts'

const F4 = Uint8Array.of(1, 0, 1)
const SYMMETRIC_BYTES = 32
const VALID_DAYS_MAX = 365
const TAKES_MATERIAL: ReadonlyArray<KeyState> = ['PendingImport', 'Enabled', 'Disabled']

const onlyImported = ({ arn, origin }: KmsKey): Outcome<void> =>
  origin === 'EXTERNAL' ? E.right(undefined) : wrongOrigin(arn, origin)

const getParameters = async (
  kms: Kms,
  key: KmsKey,
  { WrappingAlgorithm: algorithm, WrappingKeySpec: spec }: Input<'GetParametersForImport'>,
): Promise<Outcome<Output<'GetParametersForImport'>>> => {
  const imported = onlyImported(key)
  if (E.isLeft(imported)) return imported
  if (algorithm === 'RSAES_PKCS1_V1_5') {
    return invalid('AWS KMS does not support the RSAES_PKCS1_V1_5 wrapping algorithm any more.')
  }
  const isSecret = ['symmetric', 'hmac'].includes(factsOf(key.spec).kind)
  if (!isSecret && algorithm.startsWith('RSAES_') && factsOf(key.spec).kind === 'rsa') {
    return invalid(`${algorithm} cannot wrap an RSA private key. Use RSA_AES_KEY_WRAP_SHA_256.`)
  }
  const waiting = inState(kms.log.state(), key, TAKES_MATERIAL)
  if (E.isLeft(waiting)) return waiting
  const pair = await kms.env.engine.generateRsa(Number(spec.slice('RSA_'.length)), F4)
  const validTo = kms.now() + DAY_MICROS
  const token = { arn: key.arn, algorithm, validTo, pkcs8: toBase64(pair.pkcs8) }
  return E.right({
    KeyId: key.arn,
    ImportToken: sealImportToken(kms.vault, token),
    PublicKey: rsaSpki(pair.modulus, pair.publicExponent),
    ParametersValidTo: validTo,
  })
}

const unwrap = async (
  kms: Kms,
  { algorithm, pkcs8 }: ImportToken,
  wrapped: Uint8Array,
): Promise<Outcome<Uint8Array>> => {
  const { engine } = kms.env
  const opened = engine.open({ _tag: 'rsa-private', pkcs8: fromBase64(pkcs8) })
  if (E.isLeft(opened)) return refuseBecause('InvalidImportTokenException', '', 'The import token is damaged.')
  const isSha1 = algorithm.endsWith('SHA_1')
  const unwrapWith = (key: OpenKey) =>
    algorithm.startsWith('RSA_AES')
      ? engine.unwrap(key, rsaAesWrap(isSha1), wrapped)
      : engine.decrypt(key, oaep(isSha1), wrapped)
  const bytes = await unwrapWith(opened.right)
  opened.right.close()
  if (E.isRight(bytes)) return bytes
  const cause = `The key material does not decrypt with ${algorithm} and the key of the import token.`
  return refuseBecause(
    'InvalidCiphertextException',
    '',
    cause,
    'Use the public key, the token and the algorithm of one GetParametersForImport.',
  )
}

/** Returns `undefined` if the bytes are not a key of this spec. */
export const materialIn = (
  kms: Pick<Kms, 'env'>,
  { spec }: Pick<KmsKey, 'spec'>,
  bytes: Uint8Array,
): KeyMaterial | undefined => {
  const facts = factsOf(spec)
  const ofPrivate = (keyType: 'CKK_RSA' | 'CKK_EC') => materialOf({ keyClass: 'CKO_PRIVATE_KEY', keyType }, bytes)
  switch (facts.kind) {
    case 'symmetric':
      return bytes.length === SYMMETRIC_BYTES ? { _tag: 'secret', keyType: 'CKK_AES', value: bytes.slice() } : undefined
    case 'hmac':
      return bytes.length === facts.bytes
        ? { _tag: 'secret', keyType: 'CKK_GENERIC_SECRET', value: bytes.slice() }
        : undefined
    case 'rsa': {
      const material = ofPrivate('CKK_RSA')
      const opened = material && kms.env.engine.open(material)
      return opened !== undefined && E.isRight(opened) && opened.right.bits === facts.bits ? material : undefined
    }
    case 'ec': {
      const material = ofPrivate('CKK_EC')
      return material?._tag === 'ec-private' && material.curve === facts.curve ? material : undefined
    }
    case 'ed25519': {
      const material = ofPrivate('CKK_EC')
      return material?._tag === 'ed25519-private' ? material : undefined
    }
    case 'ml-dsa':
    case 'ml-kem':
      return undefined
  }
}

/** Reads ExpirationModel and ValidTo. `undefined` means that the material does not expire. */
const expiryIn = (
  { ExpirationModel: model = 'KEY_MATERIAL_EXPIRES', ValidTo: validTo }: Input<'ImportKeyMaterial'>,
  nowMicros: number,
): Outcome<number | undefined> => {
  if (model === 'KEY_MATERIAL_DOES_NOT_EXPIRE') {
    return validTo === undefined ? E.right(undefined) : invalid('ValidTo is for key material that expires.')
  }
  if (validTo === undefined) return invalid('A validTo date must be set if the ExpirationModel is KEY_MATERIAL_EXPIRES')
  if (validTo <= nowMicros) return invalid('ValidTo must be in the future')
  return validTo > nowMicros + VALID_DAYS_MAX * DAY_MICROS
    ? invalid(`ValidTo must be at most ${VALID_DAYS_MAX} days away.`)
    : E.right(validTo)
}

const importMaterial = async (
  kms: Kms,
  key: KmsKey,
  input: Input<'ImportKeyMaterial'>,
): Promise<Outcome<Output<'ImportKeyMaterial'>>> => {
  const imported = onlyImported(key)
  if (E.isLeft(imported)) return imported
  const checked = checkImport(key, input)
  if (E.isLeft(checked)) return checked
  const token = openImportToken(kms.vault, input.ImportToken, key.arn, kms.now())
  if (E.isLeft(token)) return token
  const expiresAt = expiryIn(input, kms.now())
  if (E.isLeft(expiresAt)) return expiresAt
  const bytes = await unwrap(kms, token.right, input.EncryptedKeyMaterial)
  if (E.isLeft(bytes)) return bytes
  const material = materialIn(kms, key, bytes.right)
  if (material === undefined) {
    return refuse('IncorrectKeyMaterialException', `The key material is not a key of the spec ${key.spec}.`)
  }
  const sealed = {
    ...kms.materials.seal(key, material),
    ...(expiresAt.right === undefined ? {} : { expiresAt: expiresAt.right }),
    ...(input.KeyMaterialDescription && { description: input.KeyMaterialDescription }),
  }
  return change(kms, (state) => {
    const newest = state.keys.get(key.arn) ?? key
    const taking = inState(state, newest, TAKES_MATERIAL)
    if (E.isLeft(taking)) return taking
    const events = materialImported(state, newest, sealed, input)
    return E.isLeft(events) ? events : decided(events.right, { KeyId: key.arn, KeyMaterialId: sealed.materialId })
  })
}

export const importRows = (kms: Kms): Table<Operations> => ({
  GetParametersForImport: onKey(kms, 'GetParametersForImport', {
    circumstances: ({ WrappingAlgorithm, WrappingKeySpec }) => ({
      conditions: { 'kms:WrappingAlgorithm': WrappingAlgorithm, 'kms:WrappingKeySpec': WrappingKeySpec },
    }),
    run: ({ key }, input) => getParameters(kms, key, input),
  }),
  ImportKeyMaterial: onKey(kms, 'ImportKeyMaterial', {
    circumstances: ({ ExpirationModel: model, ValidTo: micros }) => ({
      conditions: {
        'kms:ExpirationModel': model ?? byDefault('KEY_MATERIAL_EXPIRES'),
        'kms:ValidTo': micros === undefined ? undefined : Math.floor(micros / 1_000_000),
      },
    }),
    hides: ['EncryptedKeyMaterial', 'ImportToken'],
    run: ({ key }, input) => importMaterial(kms, key, input),
  }),
  DeleteImportedKeyMaterial: onKey(kms, 'DeleteImportedKeyMaterial', {
    run: ({ key }, { KeyMaterialId: asked }) =>
      change(kms, (state) => {
        const imported = onlyImported(key)
        if (E.isLeft(imported)) return imported
        const newest = state.keys.get(key.arn) ?? key
        const material = asked === undefined ? currentMaterial(newest) : materialOfId(newest, asked)
        if (material !== undefined) {
          return decided(materialDeleted(state, newest, material), {
            KeyId: key.arn,
            KeyMaterialId: material.materialId,
          })
        }
        return asked === undefined
          ? decided([], { KeyId: key.arn })
          : refuse('NotFoundException', `Key material ${asked} does not exist`)
      }),
  }),
})
