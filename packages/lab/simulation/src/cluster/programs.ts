import { SECRETS } from '../check/secrets.ts'
import type { Program } from './proxy.ts'

export const PASSWORD = SECRETS.program

/** A crypto user with whom keys are shared. */
export const FRIEND = 'user2'

export type ProxyName = 'proxy' | 'proxy-2'

/**
 * Two programs of one crypto user share a proxy with the administrator's tool. In some histories, a third program of that user has its own
 * proxy in another location. In others, the friend runs a program.
 */
export const PROGRAMS = [
  { proxy: 'proxy', name: 'app-1', role: 'crypto-user', username: 'user1', password: PASSWORD },
  { proxy: 'proxy', name: 'app-2', role: 'crypto-user', username: 'user1', password: PASSWORD },
  { proxy: 'proxy', name: 'admin', role: 'admin', username: 'admin', password: PASSWORD },
  { proxy: 'proxy', name: 'friend', role: 'crypto-user', username: FRIEND, password: PASSWORD },
  { proxy: 'proxy-2', name: 'app-3', role: 'crypto-user', username: 'user1', password: PASSWORD },
] as const satisfies ReadonlyArray<Omit<Program, 'keyAvailabilityCheck'> & Readonly<{ proxy: ProxyName }>>
export type ProgramName = (typeof PROGRAMS)[number]['name']

export const proxyOf = (program: ProgramName): ProxyName => (program === 'app-3' ? 'proxy-2' : 'proxy')
