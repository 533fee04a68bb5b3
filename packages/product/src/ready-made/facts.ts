export { type JoinAddress, readAddress } from '../link/address.ts'
export { ORIGIN_EXPECTED, readOrigin, readOrigins } from '../services/allowed-origins.ts'
export { LISTEN_ADDRESS_EXPECTED, readListenAddress } from '../services/listen-address.ts'
export { CLIENT_SWITCHES, type ClientSwitches } from '../switches/client-switches.ts'
export { CLUSTER_MODES, MODE_EXPECTED, readMode } from './cluster-mode.ts'

/** What the ready-made cluster has, and `hsmlab up` prints. */
export const READY_MADE = {
  region: 'us-east-1',
  account: '000000000000',
  hsmType: 'hsm2m.medium',
  /** Unless another one is asked for. */
  mode: 'FIPS',
  admin: { username: 'admin', password: 'password1' },
  cryptoUser: { username: 'user1', password: 'password1' },
} as const

export const READY_MADE_LOGINS = [
  { ...READY_MADE.admin, role: 'admin' },
  { ...READY_MADE.cryptoUser, role: 'crypto-user' },
] as const

/** TCP port of the AWS endpoint, unless another one is asked for. */
export const DEFAULT_PORT = 4580

/** TCP port of the console, unless another one is asked for or it is taken. */
export const DEFAULT_CONSOLE_PORT = 4581
