import * as E from 'fp-ts/lib/Either.js'
import { type Ask, type Call, type Outcome, type Refusal, refuseBecause, type Table } from '@hsmlab/aws-front'
import type { Operations } from '@hsmlab/aws-kit/kms-model'
import { askAboutKey, type Circumstances } from '../access/ask-about-key.ts'
import { readCiphertext } from '../crypto/ciphertext.ts'
import type { EncryptionContext } from '../crypto/encryption-context.ts'
import { checkTokens } from '../grants/grant-token.ts'
import { concealingRefusal, findKey, type FoundKey, keyArn } from '../keys/find-key.ts'
import { forUse } from '../keys/key-state.ts'
import type { Kms } from '../kms.ts'
import { dryRun, incorrectKey, invalid } from '../refusals.ts'
import { findOrMake, finish, type Input, type Row, withKey } from '../rows.ts'
import type { KmsKey } from '../state/state.ts'
import { decryptWith, type EncryptionAlgorithm, encryptWith, keyIdFor, SYMMETRIC } from './encrypt.ts'
import { isOf, type DecryptionResult } from './symmetric.ts'

const unknownKey = ({ caller }: Call, action: string): string =>
  concealingRefusal(caller, action, 'the resource associated with this ciphertext')

/** The decryption parameters of a Decrypt or ReEncrypt request. */
type Source = Readonly<{
  keyId: string | undefined
  blob: Uint8Array | undefined
  context: EncryptionContext | undefined
  algorithm: EncryptionAlgorithm
  grantTokens: ReadonlyArray<string> | undefined
  /** The request is a dry run that checks only the key. */
  ignoresCiphertext: boolean
}>

type MayIgnore = Readonly<{ DryRun?: boolean | undefined; DryRunModifiers?: ReadonlyArray<string> | undefined }>
const ignoresCiphertext = ({ DryRun, DryRunModifiers = [] }: MayIgnore): boolean =>
  DryRun === true && DryRunModifiers.includes('IGNORE_CIPHERTEXT')

const sourceOfDecrypt = (input: Input<'Decrypt'>): Source => ({
  keyId: input.KeyId,
  blob: input.CiphertextBlob,
  context: input.EncryptionContext,
  algorithm: input.EncryptionAlgorithm ?? SYMMETRIC,
  grantTokens: input.GrantTokens,
  ignoresCiphertext: ignoresCiphertext(input),
})

const sourceOfReEncrypt = (input: Input<'ReEncrypt'>): Source => ({
  keyId: input.SourceKeyId,
  blob: input.CiphertextBlob,
  context: input.SourceEncryptionContext,
  algorithm: input.SourceEncryptionAlgorithm ?? SYMMETRIC,
  grantTokens: input.GrantTokens,
  ignoresCiphertext: ignoresCiphertext(input),
})

const keyOf = ({ log }: Kms, { keyId, blob, algorithm }: Source, call: Call): Outcome<string> =>
  keyId === undefined && algorithm !== SYMMETRIC
    ? refuseBecause(
        'ValidationException',
        'KeyId must not be null',
        'KeyId is required to decrypt with an asymmetric key.',
      )
    : keyIdFor(log.state(), call, keyId, blob)

/** Denies a ciphertext whose key exists only in other Regions, whichever key the request names. Only failing calls run this search. */
const refuseOtherRegion = ({ log }: Kms, call: Call, action: string, { blob }: Source): Refusal | undefined => {
  const head = blob && readCiphertext(blob)?.head
  const { keys } = log.state()
  const { region } = call.caller.accountRegion
  if (head === undefined || keys.has(keyArn({ account: head.account, region }, head.keyId))) return undefined
  const key = [...keys.values()].find((each) => isOf(each, head))
  return (
    key &&
    refuseBecause(
      'AccessDeniedException',
      unknownKey(call, action),
      `The ciphertext belongs to ${key.arn}, but the request went to ${region}.`,
      `Send it to ${key.region}.`,
    )
  )
}

/** Finds the key that the request or the ciphertext's header identifies. */
const findSource = async (kms: Kms, call: Call, action: string, source: Source): Promise<Outcome<FoundKey>> => {
  const tokens = checkTokens(kms, source.grantTokens)
  if (E.isLeft(tokens)) return tokens
  const keyId = keyOf(kms, source, call)
  if (E.isLeft(keyId)) return keyId
  const found = await findOrMake(kms, call, keyId.right, { action, takesAlias: true })
  if (E.isRight(found)) return found
  const elsewhere = refuseOtherRegion(kms, call, action, source)
  if (elsewhere !== undefined || source.keyId !== undefined) return elsewhere ?? found
  const cause = `The ciphertext names the key ${keyId.right}, which does not exist in this Region. It was deleted, or is of another data folder.`
  return refuseBecause('AccessDeniedException', unknownKey(call, action), cause)
}

const askAboutSource = (
  kms: Kms,
  found: FoundKey,
  call: Call,
  action: string,
  { keyId, context, algorithm, grantTokens }: Source,
  isOnSameKey?: boolean,
): Ask => {
  // A denial must not reveal another account's key that only the ciphertext names.
  const isHidden = keyId === undefined && found.key.account !== call.caller.identity.account
  const circumstances: Circumstances = {
    encryptionContext: context,
    conditions: { 'kms:EncryptionAlgorithm': algorithm, 'kms:ReEncryptOnSameKey': isOnSameKey },
    refusal: isHidden ? unknownKey(call, action) : undefined,
  }
  return askAboutKey(kms, found, call, action, circumstances, grantTokens)
}

const decryptSource = async (
  kms: Kms,
  call: Call,
  operation: string,
  source: Source,
): Promise<Outcome<DecryptionResult & Readonly<{ key: KmsKey }>>> => {
  const state = kms.log.state()
  const keyId = keyOf(kms, source, call)
  if (E.isLeft(keyId)) return keyId
  const found = findKey(state, call.caller, keyId.right, { action: `kms:${operation}`, takesAlias: true })
  if (E.isLeft(found)) return found
  const { key } = found.right
  // Like AWS, report a ciphertext of another key before the usage and the state of the named key.
  const head =
    source.algorithm === SYMMETRIC && !source.ignoresCiphertext
      ? source.blob && readCiphertext(source.blob)?.head
      : undefined
  if (head !== undefined && !isOf(key, head)) {
    return refuseOtherRegion(kms, call, call.allowed?.[0]?.action ?? 'kms:Decrypt', source) ?? incorrectKey
  }
  const usable = forUse(kms, key, 'ENCRYPT_DECRYPT', operation)
  if (E.isLeft(usable)) return usable
  if (source.ignoresCiphertext) return dryRun
  if (source.blob === undefined)
    return invalid(
      "1 validation error detected: Value null at 'ciphertextBlob' failed to satisfy constraint: Member must not be null",
    )
  const opened = await decryptWith(kms, key, source.algorithm, source.context, source.blob)
  return E.isLeft(opened) ? opened : E.right({ ...opened.right, key })
}

const encrypt = (kms: Kms): Row<'Encrypt'> =>
  withKey(kms, 'Encrypt', {
    usage: 'ENCRYPT_DECRYPT',
    hides: ['Plaintext'],
    circumstances: ({ EncryptionContext: encryptionContext, EncryptionAlgorithm: algorithm = SYMMETRIC }) => ({
      encryptionContext,
      conditions: { 'kms:EncryptionAlgorithm': algorithm },
    }),
    run: async (key, { EncryptionAlgorithm: algorithm = SYMMETRIC, EncryptionContext: context, Plaintext }) => {
      const sealed = await encryptWith(kms, key, algorithm, context, Plaintext)
      if (E.isLeft(sealed)) return sealed
      return E.right({ KeyId: key.arn, CiphertextBlob: sealed.right.blob, EncryptionAlgorithm: algorithm })
    },
  })

const decrypt = (kms: Kms): Row<'Decrypt'> => ({
  hides: ['Plaintext'],
  asks: async (input, call) => {
    const source = sourceOfDecrypt(input)
    const found = await findSource(kms, call, 'kms:Decrypt', source)
    return E.isLeft(found) ? found.left : [askAboutSource(kms, found.right, call, 'kms:Decrypt', source)]
  },
  about: ({ KeyId }, output) => ({ keyId: output?.KeyId ?? KeyId }),
  run: async (input, call) => {
    const source = sourceOfDecrypt(input)
    const opened = await decryptSource(kms, call, 'Decrypt', source)
    if (E.isLeft(opened)) return opened
    const { key, plaintext, materialId } = opened.right
    return finish(
      kms,
      key,
      'Decrypt',
      input,
      call,
      E.right({
        KeyId: key.arn,
        Plaintext: plaintext,
        EncryptionAlgorithm: source.algorithm,
        KeyMaterialId: materialId,
      }),
    )
  },
})

/** ReEncrypt needs `kms:ReEncryptFrom` on one key and `kms:ReEncryptTo` on the other. */
const reEncrypt = (kms: Kms): Row<'ReEncrypt'> => ({
  asks: async (input, call) => {
    const source = sourceOfReEncrypt(input)
    const from = await findSource(kms, call, 'kms:ReEncryptFrom', source)
    if (E.isLeft(from)) return from.left
    const action = 'kms:ReEncryptTo'
    const to = await findOrMake(kms, call, input.DestinationKeyId, { action, takesAlias: true })
    if (E.isLeft(to)) return to.left
    const isOnSameKey = from.right.key.arn === to.right.key.arn
    const { DestinationEncryptionAlgorithm: algorithm = SYMMETRIC, DestinationEncryptionContext: context } = input
    const conditions = { 'kms:EncryptionAlgorithm': algorithm, 'kms:ReEncryptOnSameKey': isOnSameKey }
    return [
      askAboutSource(kms, from.right, call, 'kms:ReEncryptFrom', source, isOnSameKey),
      askAboutKey(kms, to.right, call, action, { encryptionContext: context, conditions }, input.GrantTokens),
    ]
  },
  about: ({ DestinationKeyId: keyId }) => ({ keyId }),
  run: async (input, call) => {
    const source = sourceOfReEncrypt(input)
    const opened = await decryptSource(kms, call, 'ReEncrypt', source)
    if (E.isLeft(opened)) return opened
    const state = kms.log.state()
    const options = { action: 'kms:ReEncryptTo', takesAlias: true }
    const found = findKey(state, call.caller, input.DestinationKeyId, options)
    if (E.isLeft(found)) return found
    const usable = forUse(kms, found.right.key, 'ENCRYPT_DECRYPT', 'ReEncrypt')
    if (E.isLeft(usable)) return usable
    const { DestinationEncryptionAlgorithm: algorithm = SYMMETRIC, DestinationEncryptionContext: context } = input
    const sealed = await encryptWith(kms, usable.right, algorithm, context, opened.right.plaintext)
    if (E.isLeft(sealed)) return sealed
    const { key, materialId } = opened.right
    const sourceUsed = await finish(kms, key, 'ReEncrypt', input, call, E.right(undefined))
    if (E.isLeft(sourceUsed)) return sourceUsed
    return finish(
      kms,
      usable.right,
      'ReEncrypt',
      input,
      call,
      E.right({
        CiphertextBlob: sealed.right.blob,
        SourceKeyId: key.arn,
        KeyId: usable.right.arn,
        SourceEncryptionAlgorithm: source.algorithm,
        DestinationEncryptionAlgorithm: algorithm,
        SourceKeyMaterialId: materialId,
        DestinationKeyMaterialId: sealed.right.materialId,
      }),
    )
  },
})

export const encryptRows = (kms: Kms): Table<Operations> => ({
  Encrypt: encrypt(kms),
  Decrypt: decrypt(kms),
  ReEncrypt: reEncrypt(kms),
})
