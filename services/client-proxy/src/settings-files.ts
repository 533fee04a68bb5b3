import * as E from 'fp-ts/lib/Either.js'
import { utf8Text } from '@hsmlab/base'
import { type ConfiguredCluster, readClientConfiguration, serversOf, unnamedCluster } from '@hsmlab/client'
import { CLIENT_TOOLS, type ClientCredentials, type ClientTool, type HasClientFiles } from '@hsmlab/ports'
import { type FileProblem, problemText, readText } from '@hsmlab/user-files'
import { hsmInServerName, type Source } from './configured-addresses.ts'

/** The bytes of a settings file sent by a program. A library appends its tool name and the file's path, each after a zero byte. */
export type OwnSettings = Uint8Array

/** A program that connects over the network. */
export type RemoteProgram = Readonly<{
  /** They stand for the certificate of its TLS connection, if it presented one. */
  credentials: ClientCredentials | undefined
  /** The server name of its TLS connection. */
  serverName?: string
}>

type Program = Readonly<{ tool: ClientTool; own: OwnSettings; remote: RemoteProgram | undefined }>

type Origin = Readonly<{ bytes: Uint8Array; tool: ClientTool; name: string }>

/** One cluster of a settings file, with the files that it names. */
export type SettingsEntry = Readonly<{
  configured: ConfiguredCluster
  /** The content of `hsm_ca_file`, or why there is none. */
  ca: E.Either<string, string>
  credentials?: ClientCredentials | undefined
  whyNoCertificate?: string
}>

/** A file without clusters has one entry that names nothing. */
export type SettingsFile = Readonly<{
  tool: ClientTool
  source: Source
  entries: ReadonlyArray<SettingsEntry>
  /** The tools of the program's installed client whose files were changed. */
  configuredTools?: ReadonlyArray<ClientTool>
  /** The program has no file, and uses the settings that hsmlab provides under Compose. */
  isDefault?: boolean
}>

/** The CA of the ready-made cluster, relative to the data folder. */
export const DATA_FOLDER_CA = 'customerCA.crt'

export const originOf = ({ own, tool }: Program): Origin => {
  const second = own.lastIndexOf(0)
  const first = second < 1 ? -1 : own.lastIndexOf(0, second - 1)
  const path = readText(own.subarray(second + 1))
  if (first < 0 || E.isLeft(path)) return { bytes: own, tool, name: `cloudhsm-${tool}.cfg` }
  const named = utf8Text(own.subarray(first + 1, second))
  return { bytes: own.subarray(0, first), tool: CLIENT_TOOLS.find((one) => one === named) ?? tool, name: path.right }
}

const sourceOf = ({ remote }: Program): Source => {
  if (remote === undefined) return 'socket'
  return hsmInServerName(remote.serverName ?? '') === undefined ? 'network' : 'resolved'
}

/** Relative paths start at the parent of the settings file's folder. */
const pathFrom = (settingsPath: string, path: string): string =>
  /^(?:[/\\~]|[a-z]:)/i.test(path) ? path : `${settingsPath}/../../${path}`

/**
 * A program on the socket has its files on this machine. If they cannot be read, as from a container, the program starts without a
 * certificate, and a refusal gives the reason.
 */
const certificateOf = async (
  { clientFiles }: HasClientFiles,
  { name }: Origin,
  remote: RemoteProgram | undefined,
  { cluster: { client_cert_path: certificatePath, client_key_path: keyPath } }: ConfiguredCluster,
): Promise<Readonly<{ credentials?: ClientCredentials | undefined; whyNoCertificate?: string }>> => {
  if (remote !== undefined) return remote
  if (certificatePath === undefined || keyPath === undefined) return {}
  const read = await clientFiles.credentials(pathFrom(name, certificatePath), pathFrom(name, keyPath))
  return E.isLeft(read) ? { whyNoCertificate: read.left } : { credentials: read.right }
}

/** Clients send their CA certificates, because hsmlab may not see their files. Settings that hsmlab has read itself have none. */
const caOf = async (
  { clientFiles }: HasClientFiles,
  { name }: Origin,
  { cluster: { hsm_ca_file: path } }: ConfiguredCluster,
  sent: string | undefined,
): Promise<SettingsEntry['ca']> => {
  if (sent === undefined) return clientFiles.certificate(pathFrom(name, path))
  return sent === '' ? E.left(`${path} is missing, cannot be read, or holds no certificate`) : E.right(sent)
}

const OLD_CLIENT =
  'This client uses an older protocol than the instance. Install it again with hsmlab install-client, and replace any copies of its libraries.'

/** Reads the settings that a program has sent. For a dry run, hsmlab may have read them from the program's file. */
export const ownSettings = async (
  env: HasClientFiles,
  program: Program,
  isDryRun = false,
): Promise<E.Either<string, SettingsFile>> => {
  const origin = originOf(program)
  const { tool, name } = origin
  const usualCa = /CloudHSM[/\\]data[/\\][^/\\]+$/.test(name) ? 'customerCA.crt' : 'etc/customerCA.crt'
  const text = readText(origin.bytes)
  const read = E.isLeft(text) ? text : readClientConfiguration(text.right, usualCa)
  if (E.isLeft(read)) return E.mapLeft((problem: FileProblem) => problemText(name, [problem]))(read)
  const {
    clusters,
    hsm_ca_certificates: sent,
    configured_tools: changed = [],
    is_default: isDefault = false,
  } = read.right.configuration
  if (sent === undefined && clusters.length > 0 && !isDryRun) return E.left(OLD_CLIENT)
  const [first = unnamedCluster(usualCa), ...others] = clusters
  // The JCE provider uses one cluster. A program on the network must not make hsmlab read files.
  const entries = (tool === 'jce' ? [first] : [first, ...others]).map(async (configured, i) => ({
    configured,
    ca: await caOf(env, origin, configured, sent?.[i] ?? (program.remote && '')),
    ...(await certificateOf(env, origin, program.remote, configured)),
  }))
  const configuredTools = CLIENT_TOOLS.filter((each) => changed.includes(each))
  return E.right({ tool, source: sourceOf(program), configuredTools, isDefault, entries: await Promise.all(entries) })
}

/** Reads a tool's settings in the data folder. */
export const dataFolderSettings = async (
  { clientFiles }: HasClientFiles,
  tool: ClientTool,
  warn: (text: string) => void,
): Promise<E.Either<string, SettingsFile>> => {
  const text = await clientFiles.configuration(tool)
  if (E.isLeft(text)) return text
  const name = `cloudhsm-${tool}.cfg`
  const read = readClientConfiguration(text.right ?? '{}')
  if (E.isLeft(read)) return E.left(problemText(name, [read.left]))
  const { configuration, unknown } = read.right
  if (unknown.length > 0) warn(problemText(name, unknown))
  const entries: SettingsEntry[] = []
  for (const configured of configuration.clusters) {
    const { cluster_id: id, hsm_ca_file, client_cert_path: certificate, client_key_path: key } = configured.cluster
    const credentials =
      certificate === undefined || key === undefined
        ? E.right(undefined)
        : await clientFiles.credentials(certificate, key)
    if (E.isLeft(credentials)) return credentials
    const ca = await clientFiles.certificate(hsm_ca_file)
    if (E.isLeft(ca) && id === undefined && serversOf(configured).length > 0) return E.left(`hsm_ca_file: ${ca.left}`)
    entries.push({ configured, ca, credentials: credentials.right })
  }
  if (entries.length === 0) entries.push({ configured: unnamedCluster(''), ca: E.left('none is configured') })
  return E.right({ tool, source: 'data-folder', entries })
}
