import type { ClientTool } from '@hsmlab/ports'
import type { CliOption, CommandSyntax } from '../syntax/syntax.ts'

export type Tool = ClientTool

/** The programs that each tool configures. */
const PROGRAMS: Readonly<Record<Tool, string>> = {
  cli: 'cloudhsm-cli',
  pkcs11: 'PKCS #11 programs',
  jce: 'Java programs',
  dyn: 'programs with the OpenSSL Dynamic Engine',
  'openssl-provider': 'programs with the OpenSSL Provider',
  ksp: 'Windows programs with the key storage provider',
}

/** The other clients use one cluster. */
export const hasSeveralClusters = (tool: Tool): boolean => tool === 'cli' || tool === 'pkcs11'

const onOff = (name: string, summary: string): ReadonlyArray<CliOption> => [
  { name: `disable-${name}`, value: '', summary: `Do not ${summary}`, flag: true },
  { name: `enable-${name}`, value: '', summary: `${summary.charAt(0).toUpperCase()}${summary.slice(1)}`, flag: true },
]

const RESOLUTION: ReadonlyArray<CliOption> = [
  {
    name: 'cluster-id',
    value: 'CLUSTER_ID',
    summary: 'Ask the AWS endpoint for the HSMs of this cluster',
  },
  { name: 'endpoint', value: 'URL', summary: "The AWS endpoint to ask [default: the running instance's]" },
  { name: 'region', value: 'REGION', summary: 'The Region to ask in [default: the home Region]' },
]

const TRUST: ReadonlyArray<CliOption> = [
  { name: 'hsm-ca-cert', value: 'FILE', summary: 'The CA certificate that signed the certificate of the cluster' },
  { name: 'client-cert-hsm-tls-file', value: 'FILE', summary: 'The client certificate for mTLS' },
  {
    name: 'client-key-hsm-tls-file',
    value: 'FILE',
    summary: 'The key of the client certificate, without a passphrase',
  },
]

const CHECKS: ReadonlyArray<CliOption> = [
  ...onOff('key-availability-check', 'require token keys to be on two HSMs before they are used'),
  {
    name: 'default-retry-mode',
    value: 'MODE',
    summary: 'Whether throttled calls, and calls on a lost HSM, are repeated',
    choices: ['off', 'standard'],
  },
]

const logging = (tool: Tool): ReadonlyArray<CliOption> => [
  {
    name: 'log-level',
    value: 'LEVEL',
    summary: 'Lowest level to log [default: info]; debug logs every call',
    choices: ['error', 'warn', 'info', 'debug', 'trace'],
  },
  {
    name: 'log-rotation',
    value: 'INTERVAL',
    summary: 'When to start a new log file [default: daily]',
    choices: ['never', 'hourly', 'daily'],
  },
  { name: 'log-file', value: 'FILE', summary: 'Log file for failed calls and their reasons' },
  {
    name: 'log-type',
    value: 'TYPE',
    summary: `Log to a file, or to standard error${tool === 'pkcs11' ? "; settings in a data folder: to hsmlab's own log" : ''}`,
    choices: ['file', 'term'],
  },
]

/** Options of the real tools that have no effect here. They are written into the file, or ignored. */
const KEPT: ReadonlyArray<CliOption> = [
  { name: 'server-client-cert-file', value: 'FILE', summary: 'Accepted; no effect' },
  { name: 'server-client-key-file', value: 'FILE', summary: 'Accepted; no effect' },
  ...onOff('validate-key-at-init', 'check keys when a program starts; kept in the file, no effect'),
]

const WEAK_HASH: CliOption = {
  name: 'enable-ecdsa-with-weak-hash-function',
  value: '',
  summary: 'Allow ECDSA with hash functions weaker than the curve',
  flag: true,
}

const MECHANISMS: ReadonlyArray<CliOption> = [
  WEAK_HASH,
  ...onOff('ecdh-without-kdf', 'derive keys by ECDH without a KDF (CKD_NULL) in FIPS mode too'),
]

const PKCS11_ONLY: ReadonlyArray<CliOption> = [
  ...MECHANISMS,
  {
    name: 'aes-key-wrap-mapping',
    value: 'PADDING',
    summary: 'Allow CKM_AES_KEY_WRAP, with this padding [without a value: no-pad]',
    optionalValue: true,
    choices: ['no-pad', 'pkcs5-pad', 'zero-pad', 'off'],
  },
  ...onOff('certificate-storage', 'store certificates as objects'),
  ...onOff(
    'non-private-keys',
    'accept CKA_PRIVATE false for new keys, if the rule non-private-key is off; CloudHSM never does',
  ),
  ...onOff('copy-object', "copy and change keys, as Java's key store does; CloudHSM does not"),
]

const JCE_ONLY: ReadonlyArray<CliOption> = [
  ...MECHANISMS,
  ...onOff('clear-key-extraction-in-software', 'let programs read the value of extractable keys'),
]

const KSP_ONLY = onOff('sdk3-compatibility-mode', 'read the key files of client SDK 3; accepted, no effect')

const toolOptions = (tool: Tool): ReadonlyArray<CliOption> => [
  ...TRUST,
  ...CHECKS,
  ...logging(tool),
  ...KEPT,
  ...(tool === 'pkcs11' || tool === 'jce' ? [] : [WEAK_HASH]),
  ...(tool === 'pkcs11' ? PKCS11_ONLY : tool === 'jce' ? JCE_ONLY : tool === 'ksp' ? KSP_ONLY : []),
]

const ADDRESSES: CliOption = {
  name: 'addresses',
  short: 'a',
  value: 'IP',
  summary: "Addresses of HSMs of the cluster, or that of hsmlab's --listen",
  many: 'some',
}

const LISTENER: CliOption = {
  name: 'listener',
  value: '',
  flag: true,
  summary: "The address of -a is that of hsmlab's --listen, although an HSM could have it (not in CloudHSM)",
}

/** The commands of the configure tools ("Client SDK 5 configure tool"). */
export const configureSyntax = (tool: Tool) =>
  ({
    change: {
      path: [],
      summary: `Change the settings of ${PROGRAMS[tool]}`,
      options: [ADDRESSES, LISTENER, ...RESOLUTION, ...toolOptions(tool)],
    },
    add: {
      path: ['add-cluster'],
      summary: 'Add a cluster',
      options: [
        ADDRESSES,
        LISTENER,
        ...RESOLUTION.map((option) => (option.name === 'cluster-id' ? { ...option, required: true as const } : option)),
        ...TRUST,
        ...CHECKS,
        ...KEPT,
        ...(tool === 'pkcs11' ? PKCS11_ONLY : []),
      ],
    },
    remove: {
      path: ['remove-cluster'],
      summary: 'Remove a cluster',
      options: [{ name: 'cluster-id', value: 'CLUSTER_ID', summary: 'The cluster to remove', required: true }],
    },
  }) as const satisfies Readonly<Record<string, CommandSyntax>>
