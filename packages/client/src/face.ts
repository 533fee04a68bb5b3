import type { Either } from 'fp-ts/lib/Either.js'
import type {
  CertificateChanges,
  CertificateTemplate,
  KeyChange,
  KeyQuorum,
  KeyRecord,
  KeyTemplate,
} from '@hsmlab/domain/hsm'
import type { HsmId, KeyHandle, Username } from '@hsmlab/domain'
import type { Base64 } from '@hsmlab/event-sourcing'
import type { Mechanism, Rejection } from '@hsmlab/pkcs11'
import type { ClientCredentials } from '@hsmlab/ports'
import type { HsmTraffic } from '@hsmlab/protocol/local'
import type {
  ListenerIdentity,
  HsmInfo,
  KeyFilter,
  KeyView,
  LoggedInRole,
  OperationName,
  Role,
  UserRole,
} from '@hsmlab/protocol'
import type { Mtls } from './mtls-face.ts'
import type { FactorChange, Quorum, SignedChallenge } from './quorum-face.ts'
import type { EndUse, KeyFunction } from './use-counter.ts'

export type ClientResult<A> = Promise<Either<Rejection, A>>

/** A value, and if all reachable HSMs agree on it. */
export type Agreed<A> = A | 'inconsistent'

/** A user on all HSMs ("user list", CloudHSM CLI). HSMs do not synchronise users, so they may differ. */
export type ClusterUser = Readonly<{
  username: string
  role: Agreed<UserRole>
  locked: Agreed<'true' | 'false'>
  /** Each login needs a signature too. */
  mfa: Agreed<boolean>
  /** The user has a key to approve requests of others. */
  quorum: Agreed<boolean>
  coverage: 'full' | 'inconsistent'
  /** Given: some program is logged in as this user. */
  isLoggedIn?: true
}>

/** A key, and the number of reachable HSMs that hold it. */
export type ClusterKey = Readonly<{ key: KeyView; coverage: 'full' | 'session' | 'inconsistent'; holders: number }>

/** The part of the matches to return: `limit` keys after the first `skip`, by handle. Default: all. */
export type KeyWindow = Readonly<{ skip?: number; limit?: number; /** No certificates. */ keysOnly?: boolean }>
/** `total` counts all matches, also those outside the window. */
export type FoundKeys = Readonly<{ keys: ReadonlyArray<ClusterKey>; total: number }>

/** The user of a login. The role is `unactivated-admin` before "cluster activate". */
export type LoggedIn = Readonly<{ username: Username; role: LoggedInRole }>

export type GenerateOptions = Readonly<{
  mechanism: number
  /** The PKCS#11 session that a session key belongs to; 0 for token keys. */
  tag: number
  sharedWith?: ReadonlyArray<Username>
  /** The number of users who must approve work with the key. Without it no approval is needed. */
  quorum?: KeyQuorum | undefined
}>

/** `tag` as for a generated key. */
export type ImportOptions = Omit<GenerateOptions, 'mechanism'>

/**
 * One client application: the connection of a PKCS#11 program or of one `cloudhsm-cli`. It has one login at a time, on
 * all HSMs of the cluster. `close` is CN_APP_FINALIZE and ends the session keys.
 */
export interface Application {
  /**
   * Logs in on every reachable HSM and succeeds when one accepts; an HSM that refuses the PIN is left out until the next
   * login. CKR_PIN_INCORRECT (157, 163), CKR_PIN_LOCKED, CKR_USER_ALREADY_LOGGED_IN, CKR_USER_ANOTHER_ALREADY_LOGGED_IN,
   * CKR_DEVICE_ERROR. `password` is taken over: wiped when the login fails, by `logout` and by `close`. A user with
   * MFA logs in with `signed` too.
   */
  readonly login: (
    role: Role,
    username: string,
    password: Uint8Array,
    signed?: ReadonlyArray<SignedChallenge>,
  ) => ClientResult<LoggedIn>
  readonly logout: () => ClientResult<void>
  /** The present login ends when the connections to all HSMs are lost. Other logins are repeated then. */
  readonly endLoginWithConnection: () => void
  readonly loggedIn: () => LoggedIn | undefined
  readonly close: () => Promise<void>

  readonly generateKey: (template: KeyTemplate, options: GenerateOptions) => ClientResult<KeyView>
  readonly generateKeyPair: (
    publicTemplate: KeyTemplate,
    privateTemplate: KeyTemplate,
    options: GenerateOptions,
  ) => ClientResult<Readonly<{ publicKey: KeyView; privateKey: KeyView }>>
  /** The wrapped key: the value of a secret key, or the PKCS#8 of a private key, encrypted under the wrapping key. */
  readonly wrapKey: (wrappingKey: KeyHandle, mechanism: Mechanism, key: KeyHandle) => ClientResult<Uint8Array>
  /** `template` must have CKA_CLASS and CKA_KEY_TYPE. Every error in `wrapped` gives the same failure. */
  readonly unwrapKey: (
    unwrappingKey: KeyHandle,
    mechanism: Mechanism,
    wrapped: Uint8Array,
    template: KeyTemplate,
    options: ImportOptions,
  ) => ClientResult<KeyView>
  /** `template` must have CKA_CLASS, CKA_KEY_TYPE and, except for 3DES, CKA_VALUE_LEN. */
  readonly deriveKey: (
    baseKey: KeyHandle,
    mechanism: Mechanism,
    template: KeyTemplate,
    options: ImportOptions,
  ) => ClientResult<KeyView>
  /** `value`: a secret key's bytes, PKCS#8 of a private key, SubjectPublicKeyInfo of a public one. */
  readonly createKey: (template: KeyTemplate, value: Uint8Array, options: ImportOptions) => ClientResult<KeyView>
  /** A new key with the same value. CloudHSM has no such operation; only C_CopyObject uses it. */
  readonly copyKey: (handle: KeyHandle, template: KeyTemplate, options: ImportOptions) => ClientResult<KeyView>
  /** The value of a secret key that is extractable and not sensitive; else CKR_ATTRIBUTE_SENSITIVE. */
  readonly revealKey: (handle: KeyHandle) => ClientResult<Uint8Array>
  /** Certificates have the CKA_CLASS CKO_CERTIFICATE. `findKeys`, `getKey` and `destroyKey` work on them too. */
  readonly createCertificate: (certificate: CertificateTemplate) => ClientResult<KeyView>
  readonly changeCertificate: (handle: KeyHandle, changes: CertificateChanges) => ClientResult<void>
  /**
   * Asks every HSM. Without a login it finds only public keys. Keys that fail the availability check are found, but
   * cannot be used.
   */
  readonly findKeys: (filter: KeyFilter) => ClientResult<ReadonlyArray<ClusterKey>>
  /** Returns a part of the matches. The cost depends on the size of the window. */
  readonly findKeysIn: (filter: KeyFilter, window: KeyWindow) => ClientResult<FoundKeys>
  /** Asks one HSM each time, without a cache, as C_GetAttributeValue does on CloudHSM. */
  readonly getKey: (handle: KeyHandle) => ClientResult<KeyView>
  readonly destroyKey: (handle: KeyHandle) => ClientResult<void>
  /**
   * Changes attributes or shares of a token key on all HSMs. A session key can only become a token key; other changes
   * fail with CKR_ACTION_PROHIBITED.
   */
  readonly changeKey: (handle: KeyHandle, change: KeyChange) => ClientResult<void>
  /** Ends a PKCS#11 session and destroys its session keys. */
  readonly endTag: (tag: number) => Promise<void>
  /** The masked form of a token key, for `adoptKey` on a clone of this cluster. */
  readonly maskedKey: (handle: KeyHandle) => ClientResult<KeyRecord>
  /** The key keeps its handle. If it was deleted on this cluster, it exists again. */
  readonly adoptKey: (record: KeyRecord) => ClientResult<void>

  readonly sign: (handle: KeyHandle, mechanism: Mechanism, message: Uint8Array) => ClientResult<Uint8Array>
  readonly verify: (
    handle: KeyHandle,
    mechanism: Mechanism,
    message: Uint8Array,
    signature: Uint8Array,
  ) => ClientResult<void>
  readonly encrypt: (handle: KeyHandle, mechanism: Mechanism, plaintext: Uint8Array) => ClientResult<Uint8Array>
  readonly decrypt: (handle: KeyHandle, mechanism: Mechanism, ciphertext: Uint8Array) => ClientResult<Uint8Array>
  readonly random: (count: number) => ClientResult<Uint8Array>
  /** For an application with `countsItself`: begins a use of a key. It is counted when the result is called. */
  readonly beginUse: (operation: KeyFunction, handle: number) => EndUse

  /** Changes the default password on the only HSM of an INITIALIZED cluster. The cluster becomes ACTIVE. */
  readonly activate: (password: Uint8Array) => ClientResult<void>
  readonly hsmInfo: () => ClientResult<ReadonlyArray<HsmInfo>>
  readonly listUsers: () => ClientResult<ReadonlyArray<ClusterUser>>
  readonly createUser: (username: Username, role: Role, password: Uint8Array) => ClientResult<void>
  readonly deleteUser: (username: Username, role: Role) => ClientResult<void>
  readonly changePassword: (
    username: Username,
    role: Role,
    password: Uint8Array,
    change?: FactorChange,
  ) => ClientResult<void>
  /** An account with its credentials, sealed, for `adoptUser` on a clone of this cluster. */
  readonly maskedUser: (username: Username, role: Role) => ClientResult<Base64>
  readonly adoptUser: (user: Base64) => ClientResult<void>
  readonly quorum: Quorum
  readonly mtls: Mtls
}

/** Settings for the programs of this client. All but the first concern only PKCS #11. */
export type LibrarySettings = Readonly<{
  /** "Key availability": a token key can be used only when two HSMs hold it. */
  keyAvailabilityCheck: boolean
  /** `--enable-ecdsa-with-weak-hash-function`: in FIPS mode too, ECDSA with a hash weaker than its curve. */
  ecdsaWithWeakHashFunction: boolean
  /** `--enable-certificate-storage`: certificates are objects too. */
  certificateStorage: boolean
  /** `--enable-copy-object`, which CloudHSM does not have: C_CopyObject, and C_SetAttributeValue for keys, as Java needs it. */
  copyObject: boolean
  /** `--enable-ecdh-without-kdf`: in FIPS mode too, keys that are the shared secret itself (CKD_NULL). */
  ecdhWithoutKdf: boolean
  /** `--aes-key-wrap-mapping`: the padding that CKM_AES_KEY_WRAP stands for. */
  aesKeyWrapMapping: 'off' | 'no-pad' | 'pkcs5-pad' | 'zero-pad'
  /**
   * Ignores CKA_PRIVATE false in a template, as pkcs11-tool and GnuTLS send it. CloudHSM refuses it, and so does the
   * library after `--disable-non-private-keys`.
   */
  acceptNotPrivate: boolean
}>

/** Settings of the client library that `configure-pkcs11` and `configure-cli` write ("Client SDK 5 configure tool"). */
export type ClientSettings = Readonly<{
  /** ENI addresses of some HSMs of the cluster. The client learns the others from them. */
  servers: ReadonlyArray<string>
  /** PEM of the customer's CA, one certificate or a chain. */
  hsmCaCertificate: string
  retryMode: 'standard' | 'off'
}>

/** The data by which a client verifies a cluster. */
export type ClusterSettings = Readonly<{
  /** If it is empty, the client asks the controller. */
  servers: ReadonlyArray<string>
  /** PEM of the customer's CA. */
  hsmCaCertificate: string
  retryMode: 'standard' | 'off'
  /** The controller's Ed25519 key, raw: signs the membership. */
  controllerKey: Uint8Array
  /** For HSMs that ask for a certificate. */
  credentials?: ClientCredentials
  /** The id of the cluster. It is not needed if the addresses decide, or if there is only one cluster. */
  clusterId?: string
}>

/** Requests of one operation to one HSM. `millis`: the total time of the answered ones. */
export type OperationTraffic = HsmTraffic & Readonly<{ operation: OperationName; millis: number }>

/** One HSM of the cluster as this client sees it. `silence` in milliseconds, Infinity before the first channel. */
export type HsmConnection = Readonly<{
  hsmId: HsmId
  availabilityZone: string
  connected: boolean
  serving: boolean
  silence: number
  outstanding: number
  /** Dropped frames: forged, stale or garbled. */
  droppedFrames: number
  /** Requests since this client knows the HSM. */
  traffic: HsmTraffic
  /** The requests by operation. */
  operations: () => ReadonlyArray<OperationTraffic>
}>

export type ApplicationSettings = Readonly<{
  /** Differs between the two tools, so it belongs to the application. */
  keyAvailabilityCheck: boolean
  /** As on CloudHSM, only throttled requests are sent again. A call on a lost HSM fails with CKR_DEVICE_ERROR. */
  strict?: boolean | undefined
  /** Gets warnings about successful calls that missed an HSM. Default: the log. */
  warn?: (text: string) => void
  /** The name under which its uses of keys are counted. Default: the application's. */
  program?: string | undefined
  /** One use may take several calls, or none, so the caller counts with `beginUse`. Otherwise each call is a use. */
  countsItself?: boolean
}>

/** The programs of one kind and user. `count`: how many are connected. `done`, `failed`: their calls, including calls of ended programs. */
export type ConnectedApplication = Readonly<{
  name: string
  username?: string
  count: number
  done: number
  failed: number
}>

/** One cluster, as a PKCS#11 slot or a CLI uses it. */
export interface ClusterClient {
  /** `undefined` until the cluster has been found. */
  readonly clusterId: () => string | undefined
  /** In the order of the membership. */
  readonly connections: () => ReadonlyArray<HsmConnection>
  /** The programs that use the cluster or have used it, with the number of their calls. */
  readonly applications: () => ReadonlyArray<ConnectedApplication>
  readonly openApplication: (name: string, settings: ApplicationSettings) => Application
  /** Asks the first HSM that answers for the certificates of the instance's TLS listener. */
  readonly certifyListener: () => ClientResult<ListenerIdentity>
  readonly close: () => Promise<void>
}
