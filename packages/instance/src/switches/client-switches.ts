import type { ClientOptions } from '@hsmlab/client'
import type { ClientTool } from '@hsmlab/ports'

export type ClientSwitch = Readonly<{
  summary: string
  /** The clients whose configure tool has the switch. */
  tools: ReadonlyArray<ClientTool>
  /** Its name in the `options` of a settings file. */
  setting: keyof ClientOptions
  /** The setting is the negation of the switch. */
  isInverse?: true
  /** The allowed values, the default first. Without them the switch is a boolean. */
  choices?: ReadonlyArray<string>
}>

const ALL: ReadonlyArray<ClientTool> = ['pkcs11', 'cli', 'jce', 'dyn', 'openssl-provider', 'ksp']

const SWITCHES = {
  certificateStorage: {
    summary: 'let PKCS#11 programs store certificates',
    tools: ['pkcs11'],
    setting: 'enable_certificate_storage',
  },
  copyObject: {
    summary: "let PKCS#11 programs copy and change keys, as Java's key store does; CloudHSM does not",
    tools: ['pkcs11'],
    setting: 'enable_copy_object',
  },
  ecdhWithoutKdf: {
    summary: 'allow ECDH without a KDF (CKD_NULL) in FIPS mode too',
    tools: ['pkcs11', 'jce'],
    setting: 'ecdh_without_kdf',
  },
  ecdsaWithWeakHashFunction: {
    summary: 'allow ECDSA with hash functions weaker than the curve',
    tools: ['pkcs11', 'jce', 'cli'],
    setting: 'enable_ecdsa_with_weak_hash_function',
  },
  aesKeyWrapMapping: {
    summary: 'allow CKM_AES_KEY_WRAP, with this padding',
    tools: ['pkcs11'],
    setting: 'aes_key_wrap_mapping',
    choices: ['off', 'no-pad', 'pkcs5-pad', 'zero-pad'],
  },
  clearKeyExtractionInSoftware: {
    summary: 'let Java programs read the value of extractable keys',
    tools: ['jce'],
    setting: 'enable_clear_key_extraction_in_software',
  },
  keyAvailabilityCheck: {
    summary: 'let programs use a token key that only one HSM holds',
    tools: ALL,
    setting: 'disable_key_availability_check',
    isInverse: true,
  },
  nonPrivateKeys: {
    summary: 'refuse new keys with CKA_PRIVATE false even if the rule non-private-key is off',
    tools: ['pkcs11'],
    setting: 'disable_non_private_keys',
    isInverse: true,
  },
  defaultRetryMode: {
    summary: 'whether throttled calls, and calls on a lost HSM, are repeated',
    tools: ALL,
    setting: 'default_retry_mode',
    choices: ['standard', 'off'],
  },
} as const satisfies Readonly<Record<string, ClientSwitch>>

export type SwitchName = keyof typeof SWITCHES

/** The switches of the configure tools that a start can set. `summary` describes the effect of the non-default value. */
export const CLIENT_SWITCHES = Object.entries(SWITCHES).map(
  ([name, own]): ClientSwitch & Readonly<{ name: SwitchName }> => ({ name: name as SwitchName, ...own }),
)

/** The name of a switch on the command line and in the settings file. */
export const switchFlag = (name: string): string => name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)

/** True, false, or one of the switch's `choices`. A switch without a value keeps its setting in the data folder. */
export type ClientSwitches = Readonly<Partial<Record<SwitchName, boolean | string | undefined>>>
