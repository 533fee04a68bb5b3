import * as t from 'io-ts'
import { ClusterIdCodec } from '@hsmlab/domain'
import type { ClientSettings, LibrarySettings } from './api.ts'

// These codecs keep unknown settings, because the file is written back with them.

/** Also accepts hand-written variants of a value. `meant` converts them to the type that the codec expects. */
const written = <A>(codec: t.Type<A>, meant: (given: unknown) => unknown): t.Type<A> =>
  new t.Type(codec.name, codec.is, (given, context) => codec.validate(meant(given), context), codec.encode)

const asText = (given: unknown): unknown => (typeof given === 'string' ? given.trim().toLowerCase() : given)

/** Accepts both `true` and `"true"`. */
const flag = written(t.boolean, (given) => {
  const text = asText(given)
  return text === 'true' ? true : text === 'false' ? false : given
})

/** Accepts both `2223` and `"2223"`. */
const port = written(t.number, (given) =>
  typeof given === 'string' && /^\s*\d{1,5}\s*$/.test(given) ? Number(given) : given,
)

/** Accepts one of the given keywords, in any letter case. */
const keyword = <Keywords extends Record<string, unknown>>(keywords: Keywords, expected: string) =>
  written(t.keyof(keywords, expected), asText)

const Endpoint = t.type({ hostname: t.string, port, enable: flag }, 'an object')
/** `listener` marks hsmlab's own listener at an address that a simulated HSM could have. */
const Marks = t.partial({ listener: flag }, 'an object')
const Server = t.intersection([Endpoint, Marks], 'an object')

/** Options that the client uses, and options that it only keeps in the file. */
const Options = t.partial(
  {
    disable_key_availability_check: flag,
    default_retry_mode: keyword({ standard: null, off: null }, 'standard or off'),
    disable_validate_key_at_init: flag,
    enable_ecdsa_with_weak_hash_function: flag,
    /** The name that users have reported from AWS's library. */
    enable_ecdsa_with_weak_hash: flag,
    enable_certificate_storage: flag,
    enable_copy_object: flag,
    enable_clear_key_extraction_in_software: flag,
    disable_non_private_keys: flag,
    ecdh_without_kdf: flag,
    aes_key_wrap_mapping: keyword(
      { 'no-pad': null, 'pkcs5-pad': null, 'zero-pad': null, off: null },
      'no-pad, pkcs5-pad, zero-pad or off',
    ),
  },
  'an object',
)
export type ClientOptions = t.TypeOf<typeof Options>

const Trusted = t.type({ hsm_ca_file: t.string, servers: t.readonlyArray(Server, 'a list') }, 'an object')
const Named = t.partial(
  {
    cluster_id: ClusterIdCodec,
    /** A configure tool has derived `cluster_id` from an address. AWS's tools write no id then. */
    cluster_id_inferred: flag,
    /** The HSM addresses that the user gave to a configure tool, if `servers` has hsmlab's listener in their place. */
    hsm_addresses: t.readonlyArray(t.string, 'a list'),
    /** Sent by a Java provider that is configured in code, so that its CA can select the cluster. */
    hsm_ca_fingerprints: t.readonlyArray(t.string, 'a list'),
    client_cert_path: t.string,
    client_key_path: t.string,
    options: Options,
  },
  'an object',
)
const ConfiguredCluster = t.type({ type: t.string, cluster: t.intersection([Trusted, Named]) }, 'an object')
export type ConfiguredCluster = t.TypeOf<typeof ConfiguredCluster>

/** The `logging` section of the file. */
export const ClientLogging = t.partial(
  {
    log_type: keyword({ file: null, term: null }, 'file or term'),
    log_file: t.string,
    log_level: keyword(
      { error: null, warn: null, info: null, debug: null, trace: null },
      'error, warn, info, debug or trace',
    ),
    log_interval: keyword({ never: null, hourly: null, daily: null }, 'never, hourly or daily'),
  },
  'an object',
)

const Sections = t.type({ clusters: t.readonlyArray(ConfiguredCluster, 'a list'), logging: ClientLogging }, 'an object')
/** A client sends these together with its settings. */
const Attachments = t.partial(
  {
    /** The content of each cluster's `hsm_ca_file`: PEM, or '' if there is no certificate. */
    hsm_ca_certificates: t.readonlyArray(t.string, 'a list'),
    /** The tools of the same installation whose files are no longer as installed. */
    configured_tools: t.readonlyArray(t.string, 'a list'),
    /** The settings are hsmlab's own, for a container that has none. */
    is_default: t.boolean,
  },
  'an object',
)

/**
 * `cloudhsm-pkcs11.cfg` and `cloudhsm-cli.cfg` as AWS's configure tools write them. The names `cluster_id` and `default_retry_mode` are our
 * own, because no public file shows AWS's names. `hsm_addresses`, `listener`, `enable_copy_object`, `disable_non_private_keys` and the values of `aes_key_wrap_mapping`
 * exist only in hsmlab.
 */
export const ClientConfiguration = t.intersection([Sections, Attachments], 'an object')
export type ClientConfiguration = t.TypeOf<typeof ClientConfiguration>

/** The known settings, by the object that contains them; `*` is any cluster or server. */
export const SETTINGS: Readonly<Record<string, ReadonlyArray<string>>> = {
  '': Object.keys(Sections.props),
  'clusters.*': Object.keys(ConfiguredCluster.props),
  'clusters.*.cluster': Object.keys({ ...Trusted.props, ...Named.props }),
  'clusters.*.cluster.servers.*': Object.keys({ ...Endpoint.props, ...Marks.props }),
  'clusters.*.cluster.options': Object.keys(Options.props),
  logging: Object.keys(ClientLogging.props),
}

/** The port of the HSMs ("Review the security group for your cluster in AWS CloudHSM"). */
export const HSM_PORT = 2223

/** The address in the files that AWS's packages install, until a configure tool has replaced it. */
export const HOSTNAME_PLACEHOLDER = '%%HSM_IP_ADDRESS%%'

/** The servers with an address. A file that was never configured has none. */
export const serversOf = ({ cluster }: ConfiguredCluster): ConfiguredCluster['cluster']['servers'] =>
  cluster.servers.filter(({ hostname }) => hostname !== HOSTNAME_PLACEHOLDER)

/** Defaults for the paths that a file may omit. */
export type DefaultPaths = Readonly<{ hsmCaFile: string; logFile: string }>

/** A cluster without settings: the only existing cluster, at any address. */
export const unnamedCluster = (hsmCaFile: string): ConfiguredCluster => ({
  type: 'hsm2m.medium',
  cluster: { hsm_ca_file: hsmCaFile, servers: [], options: { disable_key_availability_check: false } },
})

/** The default logging settings of AWS's tools. */
const initialLogging = (logFile: string): ClientConfiguration['logging'] => ({
  log_type: 'file',
  log_file: logFile,
  log_level: 'info',
  log_interval: 'daily',
})

/** The configuration used if there is no file: one cluster, and the default logging of AWS's tools. */
export const initialConfiguration = ({ hsmCaFile, logFile }: DefaultPaths): ClientConfiguration => ({
  clusters: [unnamedCluster(hsmCaFile)],
  logging: initialLogging(logFile),
})

/** The settings of the PKCS#11 library from the options; without a file, the defaults of AWS's tools. */
export const librarySettings = (options: ClientOptions = {}): LibrarySettings => ({
  keyAvailabilityCheck: options.disable_key_availability_check !== true,
  ecdsaWithWeakHashFunction:
    options.enable_ecdsa_with_weak_hash_function === true || options.enable_ecdsa_with_weak_hash === true,
  certificateStorage: options.enable_certificate_storage === true,
  copyObject: options.enable_copy_object === true,
  ecdhWithoutKdf: options.ecdh_without_kdf === true,
  aesKeyWrapMapping: options.aes_key_wrap_mapping ?? 'off',
  acceptNotPrivate: options.disable_non_private_keys !== true,
})

/** Builds the settings of one configured cluster. `hsmCaCertificate` is the content of its `hsm_ca_file`. */
export const clientSettings = (configured: ConfiguredCluster, hsmCaCertificate: string): ClientSettings => ({
  servers: serversOf(configured)
    .filter(({ enable }) => enable)
    .map(({ hostname }) => hostname),
  hsmCaCertificate,
  retryMode: configured.cluster.options?.default_retry_mode ?? 'standard',
})
