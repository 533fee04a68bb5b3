import type { Database } from './database.ts'
import type { KeyStore } from './key-store.ts'
import type { Ledger } from './ledger.ts'
import type { LoginGuard } from './login-guard.ts'

/** The sockets and credentials that the load's clients use. */
export type LoadTarget = Readonly<{
  pkcs11Socket: string
  clientSocket: string
  /** The crypto user's PIN for C_Login. */
  pin: string
  admin: Readonly<{ username: string; password: string }>
  /** Wraps each login with one of these two passwords. */
  guardLogin: LoginGuard
  keyStore: KeyStore
  database: Database
  ledger: Ledger
  /** The users that the built-in clients have tried to create. */
  clientUsers: Set<string>
  /** The passwords that the run gave to users. */
  passwords: Map<string, string>
  /** The passwords of users whose creation was sent, but not acknowledged. */
  unconfirmedPasswords: Map<string, string>
  /** Creates a new random password. */
  makePassword: () => string
  /** Aborted when the load ends. */
  ended: AbortSignal
  /** Aborted when the run is interrupted. Until then, a call is repeated even after the load has ended. */
  interrupted: AbortSignal
}>
