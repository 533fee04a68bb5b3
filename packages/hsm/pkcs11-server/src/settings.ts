import { type ClusterClient, librarySettings, type LibrarySettings, type NeedsWatch } from '@hsmlab/client'
import type { CryptoEngine } from '@hsmlab/crypto'
import type { Rejection } from '@hsmlab/pkcs11'
import { LENIENT, type Logger, type Random, type Strictness } from '@hsmlab/ports'

/**
 * Settings of the library: those of `configure-pkcs11` ("Client SDK 5 configure tool"), and choices where CloudHSM's
 * behaviour is unknown.
 */
export type CryptokiSettings = LibrarySettings &
  Readonly<{
    /** Refuses C_OpenSession without CKF_RW_SESSION with CKR_FUNCTION_FAILED, as CloudHSM's documentation specifies. */
    requireReadWriteSessions: boolean
    /** Decides the cases in which this library is more lenient than CloudHSM's. C_GetInfo reports strict mode. */
    strictness: Strictness
  }>

export const DEFAULT_SETTINGS: CryptokiSettings = {
  ...librarySettings(),
  requireReadWriteSessions: false,
  strictness: LENIENT,
}

/** The cryptography that the client library performs locally. */
export type HashEngine = Pick<CryptoEngine, 'digest' | 'startHash'>

/** The dependencies that all programs share. */
export type CryptokiDependencies = Readonly<{
  /** Computes digests, and hashes long messages before they are signed. */
  engine: HashEngine
  random: Random
  logger: Logger
}>

/** The slots of one program, one for each client whose cluster can be used. */
export type CryptokiConfiguration = Readonly<{
  clients: ReadonlyArray<ClusterClient>
  settings: CryptokiSettings
  /** Per-cluster settings, in the order of `clients`. */
  ofClusters?: ReadonlyArray<Partial<LibrarySettings>>
  /** Explains to the user why `clients` is empty. */
  whyNone?: Pick<Rejection, 'message' | 'reasonCode'> | undefined
  /** Set if the program may not start. C_Initialize returns it. */
  refusal?: Rejection | undefined
  /** Called when the program finalizes the library or disconnects, possibly more than once. */
  release?: () => void
  needs?: NeedsWatch | undefined
}>

/** Sessions that one application may have open (CloudHSM User Guide, "Client SDK 5 PKCS #11 library"). */
export const SESSIONS_MAX = 1_024
