import type { ClientMethods } from '../methods/client-methods.ts'

/** The other methods do not reach the cluster. `connect` is the start of the tool, which precedes its first request. */
type CliCall = Exclude<keyof ClientMethods, 'announce' | 'configure' | 'relax' | 'leniency' | 'clusters'> | 'connect'

const CHANGES_KEYS_OR_USERS: Readonly<Record<CliCall, boolean>> = {
  connect: false,
  hsmInfo: false,
  challenges: false,
  login: false,
  logout: false,
  listUsers: false,
  findKeys: false,
  wrapKey: false,
  revealKey: false,
  sign: false,
  verify: false,
  quorumValues: false,
  setQuorumValue: false,
  tokenTimeouts: false,
  setTokenTimeouts: false,
  issueToken: false,
  approveToken: false,
  listTokens: false,
  deleteTokens: false,
  mtls: false,
  registerTrustAnchor: false,
  deregisterTrustAnchor: false,
  setMtlsLevel: false,
  activate: true,
  createUser: true,
  changePassword: true,
  deleteUser: true,
  replicateUser: true,
  registerQuorumKey: true,
  generateKey: true,
  generateKeyPair: true,
  importKey: true,
  unwrapKey: true,
  changeKey: true,
  destroyKey: true,
  replicateKey: true,
}

export const CLI_PREFIX = 'cloudhsm-cli:'

/** The names that the calls of `cloudhsm-cli` have in recordings and faults. */
export const CLI_CALLS: ReadonlyArray<string> = Object.keys(CHANGES_KEYS_OR_USERS).map((name) => CLI_PREFIX + name)

/** The calls of `cloudhsm-cli` that change keys or users. */
export const CLI_CHANGES: ReadonlyArray<string> = Object.entries(CHANGES_KEYS_OR_USERS).flatMap(([name, changes]) =>
  changes ? [CLI_PREFIX + name] : [],
)

/** Whether a name or pattern is about `cloudhsm-cli`. */
export const isCliCall = (name: string): boolean => name.startsWith(CLI_PREFIX)
