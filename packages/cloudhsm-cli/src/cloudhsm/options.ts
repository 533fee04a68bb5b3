import type { CliOption } from '../syntax/syntax.ts'
import { CREATION_ATTRIBUTES } from './key/attributes.ts'

/** The option of all commands that call a cluster. */
export const CLUSTER_ID: CliOption = {
  name: 'cluster-id',
  value: 'CLUSTER_ID',
  summary: 'Id of a configured cluster; needed when several are configured',
}

export const USERNAME: CliOption = { name: 'username', value: 'USERNAME', summary: 'Name of the user', required: true }

export const ROLE: CliOption = {
  name: 'role',
  value: 'ROLE',
  summary: 'Role of the user',
  required: true,
  choices: ['crypto-user', 'admin'],
  meanings: { 'crypto-user': 'Creates and uses keys', admin: 'Manages users' },
}

export const PASSWORD: CliOption = {
  name: 'password',
  value: 'PASSWORD',
  summary: 'Password of the user; without it you are asked',
  optionalValue: true,
}

/** Selects keys. */
export const filter = (name: string, which: string): CliOption => ({
  name,
  value: name.toUpperCase().replaceAll('-', '_'),
  summary: `${which}: key-reference=0x… or attr.NAME=VALUE, separated by spaces; all must match`,
  many: 'any',
  suggestions: ['key-reference=', 'attr.label=', 'attr.class=', 'attr.key-type=', 'attr.id='],
})

/** Selects the one key for a command. */
export const FILTER: CliOption = { ...filter('filter', 'The key'), required: true }

export const label = (name: string, whose: string): CliOption => ({
  name,
  value: name.toUpperCase().replaceAll('-', '_'),
  summary: `Label of the ${whose}`,
  required: true,
})

export const attributes = (name: string, value: string, whose: string): CliOption => ({
  name,
  value,
  summary: `Attributes of the ${whose}: NAME=VALUE, separated by spaces`,
  many: 'any',
  suggestions: CREATION_ATTRIBUTES.map((attribute) => `${attribute}=`),
})

export const SESSION: CliOption = {
  name: 'session',
  value: '',
  summary: 'Create a session key, which exists on one HSM until this session ends',
  flag: true,
}

export const SHARE: CliOption = {
  name: 'share-crypto-users',
  value: 'SHARE_CRYPTO_USERS',
  summary: 'Crypto users to share the key with, separated by spaces',
  many: 'any',
}

const quorumValue = (verb: string, whose: string, operations: string): CliOption => ({
  name: `${verb}-${whose}-quorum-value`,
  value: `${verb}-${whose}-quorum-value`.toUpperCase().replaceAll('-', '_'),
  summary: `Number of the key's users who must approve ${operations}: 2 to 8; give both quorum values or none`,
})

/** Quorum values of a new key. `whose` is the prefix of the option names: `key` or `private-key`. */
export const quorumValues = (whose: 'key' | 'private-key'): ReadonlyArray<CliOption> => [
  quorumValue('manage', whose, 'wrapping, unwrapping with, sharing and changing it'),
  quorumValue('use', whose, 'signing with it'),
]

/** `--data-path` and `--data`. Exactly one is given. */
export const dataOptions = (what: string): ReadonlyArray<CliOption> => [
  { name: 'data-path', value: 'DATA_PATH', summary: `File with the ${what}`, group: 'data' },
  { name: 'data', value: 'DATA', summary: `The ${what} in base64`, group: 'data' },
]

export const HASH_FUNCTION: CliOption = {
  name: 'hash-function',
  value: 'HASH_FUNCTION',
  summary: 'Hash function',
  required: true,
  choices: ['sha1', 'sha224', 'sha256', 'sha384', 'sha512'],
}

export const MGF: CliOption = {
  name: 'mgf',
  value: 'MGF',
  summary: 'Mask generation function, with the same hash function',
  required: true,
  choices: ['mgf1-sha1', 'mgf1-sha224', 'mgf1-sha256', 'mgf1-sha384', 'mgf1-sha512'],
}
