import { PUBLISHED_LOGINS } from '@hsmlab/operator-api'

export { type JoinAddress, readAddress } from '../addresses/join-address.ts'
export { ORIGIN_EXPECTED, readOrigin, readOrigins } from '../addresses/allowed-origins.ts'
export { readRules, readStrictMode } from '../strict-mode.ts'
export { CLIENT_SWITCHES, type ClientSwitches, switchFlag } from '../switches/client-switches.ts'
export { CLUSTER_MODES, MODE_EXPECTED, readMode } from './cluster-mode.ts'
export { publishedLoginProblem } from '@hsmlab/operator-api'

/** The properties of the ready-made cluster, which `hsmlab up` prints. */
export const READY_MADE = {
  account: '000000000000',
  hsmType: 'hsm2m.medium',
  /** The default mode. */
  mode: 'FIPS',
  ...PUBLISHED_LOGINS,
} as const

export const READY_MADE_LOGINS = [
  { ...READY_MADE.admin, role: 'admin' },
  { ...READY_MADE.cryptoUser, role: 'crypto-user' },
] as const

/** The default TCP port of the AWS endpoint. */
export const DEFAULT_PORT = 4580

/** The default TCP port of the console, if it is free. */
export const DEFAULT_CONSOLE_PORT = 4581
