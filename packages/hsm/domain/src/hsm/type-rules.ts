import { type Rejection, rejection } from '@hsmlab/pkcs11'
import type { KeyType, MutableAttributeName } from '../key/attributes.ts'
import type { HsmState } from './state.ts'

/** The capacity and features of an HSM type. */
export type TypeRules = Readonly<{
  /** Token and session keys together, both halves of a pair counted. */
  keysMax: number
  asymmetricKeysMax: number
  usersMax: number
  storesCertificates: boolean
  /** Whether the type supports trust anchors, and the quorum service `cluster` that guards them. */
  hasMtls: boolean
  unknownKeyTypes: ReadonlyArray<KeyType>
  /** Attributes that cannot be changed after the key is created. */
  settled: ReadonlyArray<MutableAttributeName>
  /** Further attributes that cannot be changed on RSA keys. */
  settledForRsa: ReadonlyArray<MutableAttributeName>
}>

/** "AWS CloudHSM quotas", "AWS CloudHSM cluster modes", "Supported attributes for CloudHSM CLI". */
export const TYPE_RULES = {
  'hsm1.medium': {
    keysMax: 3300,
    asymmetricKeysMax: 3300,
    usersMax: 250,
    storesCertificates: false,
    hasMtls: false,
    unknownKeyTypes: ['CKK_CLOUDHSM_ML_DSA'],
    settled: ['CKA_ID', 'CKA_EXTRACTABLE'],
    settledForRsa: ['CKA_DERIVE'],
  },
  'hsm2m.medium': {
    keysMax: 16_666,
    asymmetricKeysMax: 3333,
    usersMax: 1024,
    storesCertificates: true,
    hasMtls: true,
    unknownKeyTypes: [],
    settled: [],
    settledForRsa: [],
  },
} as const satisfies Readonly<Record<string, TypeRules>>

export const rulesOfType = (hsmType: string | undefined): TypeRules =>
  hsmType === 'hsm1.medium' ? TYPE_RULES['hsm1.medium'] : TYPE_RULES['hsm2m.medium']

export const typeRules = ({ identity }: Pick<HsmState, 'identity'>): TypeRules => rulesOfType(identity?.hsmType)

export const NEWER_TYPE = 'Use a cluster of hsm2m.medium.'

/** The refusal if this HSM type does not support mTLS, or `undefined`. */
export const mtlsRefusal = (state: HsmState): Rejection | undefined =>
  typeRules(state).hasMtls
    ? undefined
    : rejection('CKR_FUNCTION_FAILED', `HSMs of type ${state.identity?.hsmType} have no mTLS.`, NEWER_TYPE)

/** The refusal if this HSM type does not support the key type, or `undefined`. */
export const keyTypeRefusal = (state: HsmState, keyType: KeyType): Rejection | undefined =>
  typeRules(state).unknownKeyTypes.includes(keyType)
    ? rejection(
        'CKR_MECHANISM_INVALID',
        `HSMs of type ${state.identity?.hsmType} have no keys of type ${keyType}.`,
        NEWER_TYPE,
      )
    : undefined
