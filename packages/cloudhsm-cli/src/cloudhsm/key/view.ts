import type * as t from 'io-ts'
import { type Base64, fromBase64, type Json, toBase64, utf8Text } from '@hsmlab/base'
import { type CurveName, curveOfEcParams, ecParams, isEd25519Params, ML_DSA_PARAMETER_SETS } from '@hsmlab/crypto'
import { handleText } from '@hsmlab/domain'
import type { ObjectAttributes } from '@hsmlab/domain/hsm'
import type { LocalKey } from '@hsmlab/operator-api'
import { FLAGS } from './attributes.ts'
import { hexText } from './hex.ts'
import { CLASS_NAMES, CURVES, KEY_TYPE_NAMES, ML_DSA_ALGORITHMS, nameFor } from './names.ts'
import {
  ecPrivateSize,
  ecPublicSize,
  ED25519_SIZE,
  ML_DSA_SIZES,
  rsaPrivateSize,
  rsaPublicSize,
} from './object-size.ts'

export type LocalKeyView = t.TypeOf<typeof LocalKey>

const EMPTY = '' as Base64

const labelText = (label: Base64): string => utf8Text(fromBase64(label)) ?? hexText(label)

const curveOf = ({ CKA_EC_PARAMS }: ObjectAttributes): CurveName | 'ed25519' | undefined => {
  if (CKA_EC_PARAMS === undefined) return undefined
  const parameters = fromBase64(CKA_EC_PARAMS)
  return isEd25519Params(parameters) ? 'ed25519' : curveOfEcParams(parameters)
}

const mlDsaOf = ({ CKA_CLOUDHSM_PARAMETER_SET }: ObjectAttributes) =>
  ML_DSA_PARAMETER_SETS.find((name) => ML_DSA_ALGORITHMS[name] === CKA_CLOUDHSM_PARAMETER_SET)

/** `key-length-bytes` is the size of the stored object, not of the modulus or the order. */
const objectSize = (attributes: ObjectAttributes): number | undefined => {
  const half = attributes.CKA_CLASS === 'CKO_PUBLIC_KEY' ? 'public' : 'private'
  const [curve, mlDsa, modulusBits] = [curveOf(attributes), mlDsaOf(attributes), attributes.CKA_MODULUS_BITS]
  if (mlDsa !== undefined) return ML_DSA_SIZES[mlDsa][half]
  if (curve === 'ed25519') return ED25519_SIZE[half]
  if (curve !== undefined) return half === 'public' ? ecPublicSize(curve) : ecPrivateSize(curve)
  if (modulusBits !== undefined) return half === 'public' ? rsaPublicSize(modulusBits) : rsaPrivateSize(modulusBits)
  return attributes.CKA_VALUE_LEN
}

const hexMember = (name: string, bytes: Base64 | undefined) => (bytes === undefined ? {} : { [name]: hexText(bytes) })

/** The attributes of certain key types, in the order of AWS's samples. */
const typeAttributes = (attributes: ObjectAttributes) => {
  const curve = curveOf(attributes)
  const curveName = curve === undefined || curve === 'ed25519' ? curve : nameFor(CURVES, toBase64(ecParams(curve)))
  return {
    ...hexMember('public-exponent', attributes.CKA_PUBLIC_EXPONENT),
    ...hexMember('modulus', attributes.CKA_MODULUS),
    ...(attributes.CKA_MODULUS_BITS === undefined ? {} : { 'modulus-size-bits': attributes.CKA_MODULUS_BITS }),
    ...hexMember('ec-point', attributes.CKA_EC_POINT),
    ...(curveName === undefined ? {} : { curve: curveName }),
  }
}

/** The boolean attributes in the order of AWS's samples, which have the parameter set of ML-DSA keys among them. */
const flags = (attributes: ObjectAttributes) => {
  const mlDsa = mlDsaOf(attributes)
  return Object.fromEntries(
    Object.entries(FLAGS).flatMap(([name, attribute]): ReadonlyArray<readonly [string, Json]> => {
      const flag = [name, attributes[attribute] ?? false] as const
      return name === 'private' && mlDsa !== undefined ? [flag, ['mldsa-algorithm', mlDsa]] : [flag]
    }),
  )
}

const attributesView = (attributes: ObjectAttributes) => {
  const { CKA_CLASS, CKA_KEY_TYPE, CKA_LABEL = EMPTY, CKA_ID = EMPTY, CKA_CHECK_VALUE } = attributes
  const size = objectSize(attributes)
  return {
    ...(CKA_KEY_TYPE === undefined ? {} : { 'key-type': KEY_TYPE_NAMES[CKA_KEY_TYPE] }),
    label: labelText(CKA_LABEL),
    id: hexText(CKA_ID),
    ...hexMember('check-value', CKA_CHECK_VALUE),
    ...(CKA_CLASS === undefined || CKA_CLASS === 'CKO_CERTIFICATE' ? {} : { class: CLASS_NAMES[CKA_CLASS] }),
    ...flags(attributes),
    ...(size === undefined ? {} : { 'key-length-bytes': size }),
    ...typeAttributes(attributes),
  }
}

/** A key with all its details, as CloudHSM CLI prints it. */
export const keyView = ({ key, coverage }: LocalKeyView): Json => {
  const holding = (username: string) => ({ username, 'key-coverage': coverage })
  return {
    'key-reference': handleText(key.handle),
    'key-info': {
      'key-owners': [holding(key.owner)],
      'shared-users': key.sharedWith.map(holding),
      'key-quorum-values': {
        'manage-key-quorum-value': key.quorum?.manage ?? 0,
        'use-key-quorum-value': key.quorum?.use ?? 0,
      },
      'cluster-coverage': coverage,
    },
    attributes: attributesView(key.attributes),
  }
}

/** A key as `key list` prints it without `--verbose`, and to admins. */
export const keySummary = ({ key }: LocalKeyView): Json => ({
  'key-reference': handleText(key.handle),
  attributes: { label: labelText(key.attributes.CKA_LABEL ?? EMPTY) },
})
