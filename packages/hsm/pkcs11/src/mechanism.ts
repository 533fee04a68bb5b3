/**
 * One field of the PRF input of SP 800-108's counter KDF (`CK_PRF_DATA_PARAM`, PKCS#11 v3.0 §2.42.3). `method` is a
 * `CK_SP800_108_DKM_LENGTH_…` value.
 */
export type CounterKdfField =
  | Readonly<{ _tag: 'counter'; widthBits: number; littleEndian: boolean }>
  | Readonly<{ _tag: 'dkm-length'; method: number; widthBits: number; littleEndian: boolean }>
  | Readonly<{ _tag: 'bytes'; value: Uint8Array }>

/**
 * A mechanism parameter, decoded: the `CK_…_PARAMS` structures of PKCS#11 v2.40 §2 and v3.0 by name. Hash, MGF, KDF and
 * PRF fields hold `CKM_`, `CKG_` and `CKD_` values, lengths are in bytes unless their names say bits.
 */
export type MechanismParameter =
  | Readonly<{ _tag: 'none' }>
  | Readonly<{ _tag: 'iv'; iv: Uint8Array }>
  | Readonly<{ _tag: 'pss'; hash: number; mgf: number; saltLength: number }>
  | Readonly<{ _tag: 'oaep'; hash: number; mgf: number; source: number; sourceData: Uint8Array }>
  | Readonly<{ _tag: 'gcm'; iv: Uint8Array; aad: Uint8Array; tagBits: number }>
  | Readonly<{ _tag: 'ctr'; counterBits: number; counterBlock: Uint8Array }>
  | Readonly<{
      _tag: 'rsa-aes-wrap'
      aesKeyBits: number
      hash: number
      mgf: number
      source: number
      sourceData: Uint8Array
    }>
  /** `publicData` is the peer's point, raw or in a DER OCTET STRING. */
  | Readonly<{ _tag: 'ecdh'; kdf: number; sharedData: Uint8Array; publicData: Uint8Array }>
  | Readonly<{ _tag: 'eddsa'; prehash: boolean; context: Uint8Array }>
  | Readonly<{ _tag: 'counter-kdf'; prf: number; fields: ReadonlyArray<CounterKdfField> }>

/** A `CKM_` value and its parameter. */
export type Mechanism = Readonly<{ type: number; parameter: MechanismParameter }>

export const NO_PARAMETER: MechanismParameter = { _tag: 'none' }
