import * as E from 'fp-ts/lib/Either.js'
import { type Base64, toBase64, utf8Bytes } from '@hsmlab/base'
import type { Application } from '@hsmlab/client'
import { type AwsError, awsError, causedBy, explained, type Outcome, type Refusal, refuse } from '@hsmlab/aws-front'
import type { KeyHandle } from '@hsmlab/domain'
import type { KeyTemplate } from '@hsmlab/domain/hsm'
import { CKM, type Mechanism, type Rejection } from '@hsmlab/pkcs11'
import { invalidCiphertext } from '../refusals.ts'
import type { KmsKey } from '../state/state.ts'

export type Backing = NonNullable<KmsKey['backing']>

const ID_BYTES = 16
const KEY_BYTES = 32
const TAG_BITS = 128

/** A backing key is a non-extractable AES key that `kmsuser` owns ("KMS keys in a CloudHSM key store"). */
const templateOf = (arn: string, id: Base64): KeyTemplate => ({
  CKA_CLASS: 'CKO_SECRET_KEY',
  CKA_KEY_TYPE: 'CKK_AES',
  CKA_LABEL: toBase64(utf8Bytes(arn)),
  CKA_ID: id,
  CKA_TOKEN: true,
  CKA_PRIVATE: true,
  CKA_SENSITIVE: true,
  CKA_EXTRACTABLE: false,
  CKA_ENCRYPT: true,
  CKA_DECRYPT: true,
  CKA_WRAP: true,
  CKA_UNWRAP: true,
  CKA_SIGN: false,
  CKA_VERIFY: false,
  CKA_DERIVE: false,
  CKA_MODIFIABLE: true,
  CKA_DESTROYABLE: true,
})

/** `Lost`: no HSM has the key. */
export type HsmRefusal = AwsError | Readonly<{ _tag: 'Lost' }>

/** AWS's message for a key store whose HSMs do not respond. */
export const CANNOT_REACH =
  'KMS cannot communicate with your AWS CloudHSM cluster. This might be a transient network issue. If you see this error repeatedly, verify that the Network ACLs and the security group rules for the VPC of your AWS CloudHSM cluster are correct.'
const LOCKED_OUT = 'KMS cannot communicate with your AWS CloudHSM cluster because the kmsuser is locked out.'

const ofHsms = (error: AwsError): Refusal => E.left(causedBy('hsm', error))

const notUsable = (cause: string): Refusal =>
  ofHsms(
    explained(
      awsError('KMSInvalidStateException', CANNOT_REACH),
      cause,
      'To see the HSMs and the active faults: hsmlab status',
    ),
  )

export const cannotReach = notUsable('KMS has no connection to an HSM of the key store.')
export const tooFewHsms = ofHsms(
  awsError(
    'CloudHsmClusterInvalidConfigurationException',
    'The cluster must have at least two active HSMs in different Availability Zones.',
  ),
)
export const lockedOut = refuse('KMSInvalidStateException', LOCKED_OUT)

/** The HSM's return code for an overloaded cluster. */
const BUSY = 187

/** Maps an HSM error to the error that KMS returns ("Troubleshooting a custom key store"). */
const refusalOf = ({ _tag, hsmReturn, message, reasonCode }: Rejection): E.Either<HsmRefusal, never> => {
  if (reasonCode === 'too-few-hsms') return tooFewHsms
  if (hsmReturn === BUSY)
    return ofHsms(
      explained(awsError('ThrottlingException', 'The rate at which you may call KMS is exceeded.'), message),
    )
  switch (_tag) {
    case 'CKR_KEY_HANDLE_INVALID':
    case 'CKR_OBJECT_HANDLE_INVALID':
      return E.left({ _tag: 'Lost' })
    case 'CKR_ENCRYPTED_DATA_INVALID':
    case 'CKR_ENCRYPTED_DATA_LEN_RANGE':
      return invalidCiphertext
    case 'CKR_PIN_LOCKED':
      return lockedOut
    default:
      return notUsable(`A request from KMS to the key store's cluster failed with ${_tag}: ${message}`)
  }
}

const answered = <A>(result: E.Either<Rejection, A>): E.Either<HsmRefusal, A> =>
  E.isLeft(result) ? refusalOf(result.left) : result

/** Only fixture keys pass `value`. The HSM generates all other keys. HSMs in `zones` Availability Zones must store the key. */
export const makeBackingKey = async (
  application: Application,
  arn: string,
  idBytes: Uint8Array,
  value: Uint8Array | undefined,
  zones: number,
): Promise<E.Either<HsmRefusal, Pick<Backing, 'backingId' | 'handle'>>> => {
  const template = templateOf(arn, toBase64(idBytes))
  const key =
    value === undefined
      ? await application.generateKey(
          { ...template, CKA_VALUE_LEN: KEY_BYTES },
          { mechanism: CKM.CKM_AES_KEY_GEN, tag: 0, zones },
        )
      : await application.createKey(template, value, { tag: 0, zones })
  return E.isLeft(key) ? refusalOf(key.left) : E.right({ backingId: idBytes.toHex(), handle: key.right.handle })
}

export const BACKING_ID_BYTES = ID_BYTES

/** The HSM generates the IV, and prepends it to the ciphertext. */
const gcm = (aad: Uint8Array): Mechanism => ({
  type: CKM.CKM_CLOUDHSM_AES_GCM,
  parameter: { _tag: 'gcm', iv: new Uint8Array(0), aad, tagBits: TAG_BITS },
})

export const encryptInHsm = async (
  application: Application,
  { handle }: Backing,
  aad: Uint8Array,
  plaintext: Uint8Array,
): Promise<E.Either<HsmRefusal, Uint8Array>> =>
  answered(await application.encrypt(handle as KeyHandle, gcm(aad), plaintext))

export const decryptInHsm = async (
  application: Application,
  { handle }: Backing,
  aad: Uint8Array,
  sealed: Uint8Array,
): Promise<E.Either<HsmRefusal, Uint8Array>> =>
  answered(await application.decrypt(handle as KeyHandle, gcm(aad), sealed))

/** Returns true if the key no longer exists. */
export const destroyInHsm = async (application: Application, { backingId }: Backing): Promise<boolean> => {
  const found = await application.findKeys({ attributes: { CKA_ID: toBase64(Uint8Array.fromHex(backingId)) } })
  if (E.isLeft(found)) return false
  const results = await Promise.all(found.right.map(({ key }) => application.destroyKey(key.handle)))
  return results.every(E.isRight)
}

export const randomInHsm = async (application: Application, count: number): Promise<Outcome<Uint8Array>> => {
  const bytes = answered(await application.random(count))
  if (E.isRight(bytes)) return bytes
  return '_tag' in bytes.left ? cannotReach : E.left(bytes.left)
}
