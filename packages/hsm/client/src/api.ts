import type { Either } from 'fp-ts/lib/Either.js'
import type { Base64 } from '@hsmlab/base'
import type {
  CertificateChanges,
  CertificateTemplate,
  Consensus,
  KeyChange,
  KeyQuorum,
  KeyRecord,
  KeyTemplate,
  MergedUser,
  MtlsPolicy,
} from '@hsmlab/domain/hsm'
import type { HsmId, KeyHandle, Username } from '@hsmlab/domain'
import type { HsmTraffic } from '@hsmlab/operator-api'
import type { Mechanism, Rejection } from '@hsmlab/pkcs11'
import type { ClientCredentials, ProgramIdentity, Strictness } from '@hsmlab/ports'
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
import type { Mtls } from './mtls-api.ts'
import type { FactorChange, Quorum, SignedChallenge } from './quorum-api.ts'
import type { AuditedRequest, CountMiss, EndUse, KeyFunction } from './use-counter.ts'
import type { NeedsWatch } from './program-watch.ts'

export type ClientResult<A> = Promise<Either<Rejection, A>>

export type { Consensus }

export type ClusterUser = MergedUser<UserRole>

/** A key, and the number of reachable HSMs that hold it. */
export type ClusterKey = Readonly<{ key: KeyView; coverage: 'full' | 'session' | 'inconsistent'; holders: number }>

/** The part of the matches to return: `limit` keys after the first `skip`, by handle. Default: all. */
export type KeyWindow = Readonly<{
  skip?: number
  limit?: number
  /** No certificates. */
  keysOnly?: boolean
  /** With one HSM left, a search that finds a token key fails the availability check, as in CloudHSM CLI and the JCE provider. */
  checksAvailability?: boolean
  /** Receives the handle if exactly one key matches, also if that check then fails. */
  onOnlyMatch?: (handle: KeyHandle) => void
}>
/** `total` counts all matches, also those outside the window. */
export type FoundKeys = Readonly<{ keys: ReadonlyArray<ClusterKey>; total: number }>

/** The logged-in user. The role is `unactivated-admin` before "cluster activate". */
export type LoggedIn = Readonly<{ username: Username; role: LoggedInRole }>

export type GenerateOptions = Readonly<{
  mechanism: number
  /** The PKCS#11 session that a session key belongs to; 0 for token keys. */
  tag: number
  sharedWith?: ReadonlyArray<Username>
  /** The number of users who must approve operations with the key. By default, no approval is needed. */
  quorum?: KeyQuorum | undefined
  /** A secret token key is acknowledged only when HSMs in this many Availability Zones have it. */
  zones?: number | undefined
}>

/** `tag` has the same meaning as in `GenerateOptions`. */
export type ImportOptions = Omit<GenerateOptions, 'mechanism'>

/**
 * One client application: the connection of a PKCS#11 program or of one `cloudhsm-cli`. It has one login at a time, on all HSMs of the
 * cluster. `close` corresponds to CN_APP_FINALIZE and destroys the session keys.
 */
export interface Application {
  /**
   * Logs in on every reachable HSM, and succeeds if one accepts. An HSM that refuses the PIN is excluded until the next login. A user with
   * MFA also passes `signed`. The client takes ownership of `password`, and wipes it when the login fails, at `logout` and at `close`.
   * Errors: CKR_PIN_INCORRECT (157, 163), CKR_PIN_LOCKED, CKR_USER_ALREADY_LOGGED_IN, CKR_USER_ANOTHER_ALREADY_LOGGED_IN, CKR_DEVICE_ERROR.
   */
  readonly login: (
    role: Role,
    username: string,
    password: Uint8Array,
    signed?: ReadonlyArray<SignedChallenge>,
  ) => ClientResult<LoggedIn>
  readonly logout: () => ClientResult<void>
  /** Drops the current login once the connections to all HSMs are lost. By default, the client logs in again after reconnecting. */
  readonly endLoginWithConnection: () => void
  readonly loggedIn: () => LoggedIn | undefined
  readonly close: () => Promise<void>

  readonly generateKey: (template: KeyTemplate, options: GenerateOptions) => ClientResult<KeyView>
  readonly generateKeyPair: (
    publicTemplate: KeyTemplate,
    privateTemplate: KeyTemplate,
    options: GenerateOptions,
  ) => ClientResult<Readonly<{ publicKey: KeyView; privateKey: KeyView }>>
  /**
   * The wrapped key: the value of a secret key, or the PKCS#8 of a private key, encrypted under the wrapping key. If it has more than `room`
   * bytes, nothing is exported, and the result is as many zeros.
   */
  readonly wrapKey: (
    wrappingKey: KeyHandle,
    mechanism: Mechanism,
    key: KeyHandle,
    room?: number,
  ) => ClientResult<Uint8Array>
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
  /** Creates a new key with the same value. CloudHSM has no such operation; only C_CopyObject uses it. */
  readonly copyKey: (handle: KeyHandle, template: KeyTemplate, options: ImportOptions) => ClientResult<KeyView>
  /**
   * Returns the value of a secret key that is extractable and not sensitive. Fails with CKR_ATTRIBUTE_SENSITIVE otherwise, and with
   * CKR_DEVICE_ERROR if the read cannot be recorded. `view` saves a request if the caller has just got it from `getKey`.
   */
  readonly revealKey: (handle: KeyHandle, view?: KeyView) => ClientResult<Uint8Array>
  /** Certificates have the CKA_CLASS CKO_CERTIFICATE. `findKeys`, `getKey` and `destroyKey` work on them too. */
  readonly createCertificate: (certificate: CertificateTemplate) => ClientResult<KeyView>
  readonly changeCertificate: (handle: KeyHandle, changes: CertificateChanges) => ClientResult<void>
  /** Queries every HSM. Without a login it finds only public keys. Keys on too few HSMs are found too. */
  readonly findKeys: (filter: KeyFilter) => ClientResult<ReadonlyArray<ClusterKey>>
  /** Returns one window of the matching keys. The cost depends on the size of the window. */
  readonly findKeysIn: (filter: KeyFilter, window: KeyWindow) => ClientResult<FoundKeys>
  /** Runs the availability check for a token key now, even if the key has passed it before. */
  readonly checkKey: (handle: KeyHandle) => ClientResult<void>
  /** Queries one HSM each time, without a cache, as C_GetAttributeValue does on CloudHSM. */
  readonly getKey: (handle: KeyHandle) => ClientResult<KeyView>
  readonly destroyKey: (handle: KeyHandle) => ClientResult<void>
  /** Changes attributes or shares of a key on all HSMs that hold it. A session key can also become a token key. */
  readonly changeKey: (handle: KeyHandle, change: KeyChange) => ClientResult<void>
  /** Closes a PKCS#11 session and destroys its session keys. */
  readonly endTag: (tag: number) => Promise<void>
  /** The masked form of a token key, for `adoptKey` on a clone of this cluster. */
  readonly maskedKey: (handle: KeyHandle) => ClientResult<KeyRecord>
  /** Imports a masked key under its original handle. This restores a key that was deleted on this cluster. */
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
  /** Begins a use of a key, for applications with `countsItself`. The use is counted when the returned function is called. */
  readonly beginUse: (operation: KeyFunction, handle: number) => EndUse
  /** Counts an attempt with a handle that the caller could not resolve. Failed searches and `getKey` calls are counted without it. */
  readonly countMiss: CountMiss
  /** Begins a change or a disclosure, for the audit. A refusal that is passed to the returned function is recorded. */
  readonly beginRequest: (request: AuditedRequest) => EndUse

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
  /** Extracts an account with its credentials, encrypted, for `adoptUser` on a clone of this cluster. */
  readonly maskedUser: (username: Username, role: Role) => ClientResult<Base64>
  /** With `source`, strict mode refuses to replace an account whose lock, quorum or MFA status differs from it. */
  readonly adoptUser: (user: Base64, source?: ClusterUser) => ClientResult<void>
  readonly quorum: Quorum
  readonly mtls: Mtls
}

/** Settings for this client's programs. Only `keyAvailabilityCheck` also applies outside PKCS #11. */
export type LibrarySettings = Readonly<{
  /** "Key availability": a program can begin to use a token key only when two HSMs hold it. */
  keyAvailabilityCheck: boolean
  /** `--enable-ecdsa-with-weak-hash-function`: allows ECDSA with a hash weaker than its curve, even in FIPS mode. */
  ecdsaWithWeakHashFunction: boolean
  /** `--enable-certificate-storage`: allows certificate objects. */
  certificateStorage: boolean
  /** `--enable-copy-object` (not in CloudHSM): allows C_CopyObject, and C_SetAttributeValue on keys. Java needs both. */
  copyObject: boolean
  /** The client is the JCE provider, which copies and changes keys only where AWS's provider has its own means. */
  isJce?: boolean
  /** The client is the OpenSSL engine or provider, which computes a digest itself and signs it with CKM_ECDSA. */
  isOpenSsl?: boolean
  /** `--enable-ecdh-without-kdf`: allows the raw shared secret as a key (CKD_NULL), even in FIPS mode. */
  ecdhWithoutKdf: boolean
  /** `--aes-key-wrap-mapping`: the padding that CKM_AES_KEY_WRAP stands for. */
  aesKeyWrapMapping: 'off' | 'no-pad' | 'pkcs5-pad' | 'zero-pad'
  /**
   * Ignores CKA_PRIVATE=false in a template, which pkcs11-tool and GnuTLS send. CloudHSM refuses that value, and so does this library after
   * `--disable-non-private-keys`.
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

/** The settings that a client needs to find and verify a cluster. */
export type ClusterSettings = Readonly<{
  /** If the list is empty, the client gets the addresses from the controller. */
  servers: ReadonlyArray<string>
  /** PEM of the customer's CA. */
  hsmCaCertificate: string
  retryMode: 'standard' | 'off'
  /** The controller's raw Ed25519 public key, which verifies the membership. */
  controllerKey: Uint8Array
  /** The client certificate and key, for HSMs that require mTLS. */
  credentials?: ClientCredentials
  /** Optional if the addresses identify the cluster, or if there is only one cluster. */
  clusterId?: string
}>

/** Request statistics of one operation on one HSM. `millis` is the total time of the answered requests. */
export type OperationTraffic = HsmTraffic & Readonly<{ operation: OperationName; millis: number }>

/** One HSM of the cluster as this client sees it. `silence` is in milliseconds, and Infinity until the first channel opens. */
export type HsmConnection = Readonly<{
  hsmId: HsmId
  availabilityZone: string
  connected: boolean
  /** The HSM responds, but refuses the client's certificate. */
  isRefused: boolean
  serving: boolean
  silence: number
  outstanding: number
  /** Dropped frames: forged, stale or garbled. */
  droppedFrames: number
  /** The HSM counts for key availability. */
  isReachable: boolean
  /** Other HSMs respond, and this one has not had its time to connect yet. */
  isConnecting: boolean
  /** Request statistics since the client learned of this HSM. */
  traffic: HsmTraffic
  /** The requests by operation. */
  operations: () => ReadonlyArray<OperationTraffic>
}>

export type ApplicationSettings = Readonly<{
  /** This setting is per application, because the PKCS#11 library and the CLI configure it separately. */
  keyAvailabilityCheck: boolean
  /** In strict mode, as on CloudHSM, only throttled requests are sent again. A call on a lost HSM fails with CKR_DEVICE_ERROR. */
  strictness?: Strictness | undefined
  /** Receives warnings about successful calls that missed an HSM. By default they go to the log. */
  warn?: (text: string) => void
  /** The program under which key uses are counted. Default: the application's name. */
  program?: ProgramIdentity | undefined
  /** Set this if one use may take several calls or none. The caller then calls `beginUse` and `beginRequest`. */
  countsItself?: boolean
  /** hsmlab makes these calls by itself, as for fixtures. The audit attributes them to nobody. */
  isOwn?: boolean
  needs?: NeedsWatch | undefined
}>

/**
 * The programs of one kind and user. `count` is the number of connected programs. `done` and `failed` count their calls, including those of
 * programs that have exited.
 */
export type ConnectedApplication = Readonly<{
  name: string
  username?: string
  count: number
  done: number
  failed: number
}>

/** An HSM at the start of a program. `mtls` is missing if the HSM is unreachable, or has just shown that it accepts the client. */
export type GreetedHsm = Readonly<{ address: string; isReachable: boolean; mtls?: MtlsPolicy }>

/** One cluster, as a PKCS#11 slot or a CLI uses it. */
export interface ClusterClient {
  /** `undefined` until the cluster has been found. */
  readonly clusterId: () => string | undefined
  /** In the order of the membership. */
  readonly connections: () => ReadonlyArray<HsmConnection>
  /** The programs that use the cluster or have used it, with the number of their calls. */
  readonly applications: () => ReadonlyArray<ConnectedApplication>
  readonly openApplication: (name: string, settings: ApplicationSettings) => Application
  /** Lists the HSMs for the admission of a program. Waits up to `millis` for responses, unless `isEnough` accepts the list earlier. */
  readonly greetHsms: (
    isEnough: (hsms: ReadonlyArray<GreetedHsm>) => boolean,
    millis: number,
  ) => Promise<ReadonlyArray<GreetedHsm>>
  /** Gets the certificates of the instance's TLS listener from the first HSM that responds. */
  readonly certifyListener: () => ClientResult<ListenerIdentity>
  readonly close: () => Promise<void>
}
