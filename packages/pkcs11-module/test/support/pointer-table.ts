import type { CkrName } from '@hsmlab/pkcs11'

/**
 * The expected result of a null pointer in each place where a program passes a pointer. The calls are C code that uses the names in
 * native/pointers.c. Each pointer is enclosed in `<>` and is set to null in turn.
 */

/** `isActive`: whether the operation is still active after the call. */
export type Outcome = Readonly<{ code: CkrName; isActive?: boolean }>

export type Row = Readonly<{
  /** The arguments of a function, or a whole call for a member of a structure. */
  text: string
  /** The outcome for each pointer when it is null, in order. */
  nulls: ReadonlyArray<Outcome>
  /** The result when no pointer is null. The default is CKR_OK. */
  whole?: CkrName
  /** The operation that the call belongs to. */
  kind?: 'ENCRYPT' | 'DECRYPT' | 'DIGEST' | 'SIGN' | 'VERIFY' | 'FIND'
  /** A call that comes first. */
  before?: string
}>

const OK: Outcome = { code: 'CKR_OK' }
/** Also ends the operation: every error but CKR_BUFFER_TOO_SMALL does (PKCS#11 v2.40 §5.8 to §5.12). */
const BAD: Outcome = { code: 'CKR_ARGUMENTS_BAD' }
/** A null output pointer queries the length and leaves the operation active (§5.2). */
const ASKS: Outcome = { code: 'CKR_OK', isActive: true }
/** Only C_FindObjectsFinal ends a search (§5.7). */
const SEARCHES_ON: Outcome = { ...BAD, isActive: true }
const AGAIN: Outcome = { code: 'CKR_CRYPTOKI_ALREADY_INITIALIZED' }
export const BAD_PARAMETER: Outcome = { code: 'CKR_MECHANISM_PARAM_INVALID' }
export const BAD_VALUE: Outcome = { code: 'CKR_ATTRIBUTE_VALUE_INVALID' }

const row = (text: string, ...nulls: ReadonlyArray<Outcome>): Row => ({ text, nulls })
const of = (kind: NonNullable<Row['kind']>, text: string, ...nulls: ReadonlyArray<Outcome>): Row => ({
  text,
  nulls,
  kind,
})
const step: typeof of = (kind, ...rest) => ({ ...of(kind, ...rest), before: `turn(${kind}, 1)` })
const transform = (kind: NonNullable<Row['kind']>): Row =>
  step(kind, 'session, <data>, 16, <BYTES>, <&room>', BAD, ASKS, BAD)
const final = (kind: NonNullable<Row['kind']>): Row => step(kind, 'session, <BYTES>, <&room>', ASKS, BAD)
const part = (kind: NonNullable<Row['kind']>): Row => step(kind, 'session, <data>, 16', BAD)

/** The supported functions that take pointers. Unsupported functions never read their pointers. */
export const FUNCTIONS: Readonly<Record<string, Row>> = {
  C_Initialize: { ...row('<&(CK_C_INITIALIZE_ARGS){ 0 }>', AGAIN), whole: AGAIN.code },
  // The pointer must be null, and that call finalizes the library, so pointers.c makes it last.
  C_Finalize: { ...row('<out>'), whole: BAD.code },
  C_GetInfo: row('<(void *)out>', BAD),
  C_GetFunctionList: row('<(void *)out>', BAD),
  C_GetSlotList: row('1, <out>, <&room>', OK, BAD),
  C_GetSlotInfo: row('1, <(void *)out>', BAD),
  C_GetTokenInfo: row('1, <(void *)out>', BAD),
  C_GetMechanismList: row('1, <out>, <&room>', OK, BAD),
  C_GetMechanismInfo: row('1, SHA256, <(void *)out>', BAD),
  C_OpenSession: row('1, 6, <out>, <NULL>, <&made>', OK, OK, BAD),
  C_GetSessionInfo: row('session, <(void *)out>', BAD),
  C_Login: { ...row('session, 1, <pin>, pin_length', BAD), whole: 'CKR_USER_ALREADY_LOGGED_IN' },
  C_CreateObject: row('session, <imported>, 3, <&made>', BAD, BAD),
  C_CopyObject: { ...row('session, aes, <label>, 1, <&made>', BAD, BAD), whole: 'CKR_FUNCTION_NOT_SUPPORTED' },
  C_GetAttributeValue: row('session, aes, <(&(CK_ATTRIBUTE){ LABEL, out, ROOM })>, 1', BAD),
  C_SetAttributeValue: { ...row('session, aes, <label>, 1', BAD), whole: 'CKR_FUNCTION_NOT_SUPPORTED' },
  C_FindObjectsInit: of('FIND', 'session, <label>, 1', BAD),
  C_FindObjects: step('FIND', 'session, <out>, ROOM, <&room>', SEARCHES_ON, SEARCHES_ON),
  C_EncryptInit: of('ENCRYPT', 'session, <&cbc>, aes', BAD),
  C_Encrypt: transform('ENCRYPT'),
  C_EncryptUpdate: transform('ENCRYPT'),
  C_EncryptFinal: final('ENCRYPT'),
  C_DecryptInit: of('DECRYPT', 'session, <&cbc>, aes', BAD),
  C_Decrypt: transform('DECRYPT'),
  C_DecryptUpdate: transform('DECRYPT'),
  C_DecryptFinal: final('DECRYPT'),
  C_DigestInit: of('DIGEST', 'session, <PLAIN(SHA256)>', BAD),
  C_Digest: transform('DIGEST'),
  C_DigestUpdate: part('DIGEST'),
  C_DigestFinal: final('DIGEST'),
  C_SignInit: of('SIGN', 'session, <&ecdsa>, ec[1]', BAD),
  C_Sign: transform('SIGN'),
  C_SignUpdate: part('SIGN'),
  C_SignFinal: final('SIGN'),
  C_VerifyInit: of('VERIFY', 'session, <&ecdsa>, ec[0]', BAD),
  C_Verify: step('VERIFY', 'session, <data>, 16, <signature>, 64', BAD, BAD),
  C_VerifyUpdate: part('VERIFY'),
  C_VerifyFinal: {
    ...of('VERIFY', 'session, <signature>, 64', BAD),
    before: 'turn(VERIFY, 1) | p11->C_VerifyUpdate(session, data, 16)',
  },
  C_GenerateKey: row('session, <PLAIN(0x1080)>, <secret>, 3, <&made>', BAD, BAD, BAD),
  C_GenerateKeyPair: row(
    'session, <PLAIN(0x1040)>, <curve>, 2, <label>, 1, <&made>, <&other>',
    BAD,
    BAD,
    BAD,
    BAD,
    BAD,
  ),
  C_WrapKey: row('session, <&key_wrap>, aes, aes, <BYTES>, <&room>', BAD, OK, BAD),
  C_UnwrapKey: row('session, <&key_wrap>, aes, <wrapped>, wrapped_length, <secret>, 2, <&made>', BAD, BAD, BAD, BAD),
  C_DeriveKey: row(
    'session, <WITH(0x3ac, CK_SP800_108_KDF_PARAMS, HMAC, 1, fields, 0, NULL)>, aes, <secret>, 3, <&made>',
    BAD,
    BAD,
    BAD,
  ),
  C_GenerateRandom: row('session, <BYTES>, 16', BAD),
}

const encrypt = (mechanism: string, key = 'aes'): Row =>
  of('ENCRYPT', `C_EncryptInit(session, ${mechanism}, ${key})`, BAD_PARAMETER)
const derive = (mechanism: string, key = 'aes'): Row =>
  row(`C_DeriveKey(session, ${mechanism}, ${key}, secret, 3, &made)`, BAD_PARAMETER)
const ecdh = (shared: string, point: string): Row =>
  derive(`WITH(CKM_ECDH1_DERIVE, CK_ECDH1_DERIVE_PARAMS, 0x80485303, 4, ${shared}, point_length, ${point})`, 'ec[1]')
const kdf = (counter: string, length: string, bytes: string): Row => {
  const fields = `(CK_PRF_DATA_PARAM[]){ { 1, ${counter}, ULONG_SIZE }, { 2, ${length}, 2 * ULONG_SIZE }, { 3, ${bytes}, 4 } }`
  return derive(`WITH(0x80000001, CK_CLOUDHSM_SP800_108_KDF_PARAMS, HMAC, 3, ${fields})`)
}
/** Either all four mutex functions are set or none (§5.4). They are never called, so any address will do. */
const mutexes = (place: number): Row => {
  const four = [0, 1, 2, 3].map((each) => (each === place ? '<(void *)out>' : '(void *)out')).join(', ')
  return {
    ...row(`C_Initialize(&(CK_C_INITIALIZE_ARGS){ ${four}, .flags = CKF_OS_LOCKING_OK })`, BAD),
    whole: AGAIN.code,
  }
}

/** The pointers inside structures. */
export const MEMBERS: Readonly<Record<string, ReadonlyArray<Row>>> = {
  'CK_ATTRIBUTE.pValue': [row('C_GetAttributeValue(session, aes, &(CK_ATTRIBUTE){ LABEL, <out>, ROOM }, 1)', OK)],
  'CK_MECHANISM.pParameter': [encrypt('(&(CK_MECHANISM){ 0x1082, <data>, 16 })')],
  'CK_C_INITIALIZE_ARGS.CreateMutex': [mutexes(0)],
  'CK_C_INITIALIZE_ARGS.DestroyMutex': [mutexes(1)],
  'CK_C_INITIALIZE_ARGS.LockMutex': [mutexes(2)],
  'CK_C_INITIALIZE_ARGS.UnlockMutex': [mutexes(3)],
  'CK_C_INITIALIZE_ARGS.pReserved': [
    { ...row('C_Initialize(&(CK_C_INITIALIZE_ARGS){ .pReserved = <(void *)out> })', AGAIN), whole: BAD.code },
  ],
  'CK_RSA_PKCS_OAEP_PARAMS.pSourceData': [
    encrypt('WITH(CKM_RSA_PKCS_OAEP, CK_RSA_PKCS_OAEP_PARAMS, SHA256, 2, 1, <data>, 4)', 'rsa[0]'),
  ],
  'CK_RSA_AES_KEY_WRAP_PARAMS.pOAEPParams': [
    row(
      'C_WrapKey(session, WITH(CKM_RSA_AES_KEY_WRAP, CK_RSA_AES_KEY_WRAP_PARAMS, 256, <&oaep>), rsa[0], aes, BYTES, &room)',
      BAD_PARAMETER,
    ),
  ],
  'CK_GCM_PARAMS.pIv': [encrypt('WITH(CKM_AES_GCM, CK_GCM_PARAMS, <(CK_BYTE[12]){ 0 }>, 12, 96, data, 4, 128)')],
  'CK_GCM_PARAMS.pAAD': [encrypt('WITH(CKM_CLOUDHSM_AES_GCM, CK_GCM_PARAMS, NULL, 0, 0, <data>, 4, 128)')],
  'CK_GCM_PARAMS_OF_TEXT.pIv': [
    encrypt('WITH(CKM_AES_GCM, CK_GCM_PARAMS_OF_TEXT, <(CK_BYTE[12]){ 0 }>, 12, data, 4, 128)'),
  ],
  'CK_GCM_PARAMS_OF_TEXT.pAAD': [encrypt('WITH(CKM_CLOUDHSM_AES_GCM, CK_GCM_PARAMS_OF_TEXT, NULL, 0, <data>, 4, 128)')],
  'CK_ECDH1_DERIVE_PARAMS.pSharedData': [ecdh('<data>', 'point')],
  'CK_ECDH1_DERIVE_PARAMS.pPublicData': [ecdh('data', '<point>')],
  // CloudHSM does not accept a context.
  'CK_EDDSA_PARAMS.pContextData': [
    {
      ...of(
        'SIGN',
        'C_SignInit(session, WITH(CKM_CLOUDHSM_EDDSA, CK_EDDSA_PARAMS, 1, 4, <data>), edwards[1])',
        BAD_PARAMETER,
      ),
      whole: BAD_PARAMETER.code,
    },
  ],
  'CK_PRF_DATA_PARAM.pValue': [
    kdf('<&short_counter>', '&short_length', 'data'),
    kdf('&short_counter', '<&short_length>', 'data'),
    kdf('&short_counter', '&short_length', '<data>'),
  ],
  'CK_CLOUDHSM_SP800_108_KDF_PARAMS.pDataParams': [
    derive('WITH(0x80000001, CK_CLOUDHSM_SP800_108_KDF_PARAMS, HMAC, 1, <short_fields>)'),
  ],
  'CK_SP800_108_KDF_PARAMS.pDataParams': [derive('WITH(0x3ac, CK_SP800_108_KDF_PARAMS, HMAC, 1, <fields>, 0, NULL)')],
  'CK_SP800_108_KDF_PARAMS.pAdditionalDerivedKeys': [
    { ...derive('WITH(0x3ac, CK_SP800_108_KDF_PARAMS, HMAC, 1, fields, 1, <(void *)out>)'), whole: BAD_PARAMETER.code },
  ],
}
