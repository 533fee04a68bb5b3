import { existsSync } from 'node:fs'
import type { Writable } from 'node:stream'
import * as E from 'fp-ts/lib/Either.js'
import type { AwsEndpoint } from '@hsmlab/adapter-node/aws'
import {
  connectToInstance,
  dataDirectory,
  namedPath,
  type Environment,
  isDataFolder,
  packageVersion,
  readInstanceFile,
  readNamedFileIfAny,
  withControl,
} from '@hsmlab/adapter-node/local'
import {
  ClientConfiguration,
  initialConfiguration,
  readClientConfiguration,
  type ReadConfiguration,
} from '@hsmlab/client'
import { CLIENT_METHODS, type InstanceFile } from '@hsmlab/operator-api'
import { ruleNote } from '@hsmlab/ports'
import { type FileProblem, problemText } from '@hsmlab/user-files'
import { type ClientHome, clientHome, whyNoOpenssl } from '../client-home.ts'
import { addressRules, listenerOf } from '../simulated-address.ts'
import { textOf, textsOf } from '../syntax/given.ts'
import { parseCommand } from '../syntax/parse-command.ts'
import type { CliArguments } from '../syntax/syntax.ts'
import { addCluster, changeConfiguration, type ConfigurationChange, isUnnamed, removeCluster } from './change.ts'
import { changeOf } from './change-of.ts'
import { configureSyntax, hasSeveralClusters, type Tool } from './options.ts'
import { reach, type InstanceContext } from './reach.ts'
import { firstClusterBeside } from './resolve-cluster.ts'

export type ConfigureIo = Readonly<{ environment: Environment; output: Writable; errors: Writable }>

type Attempt<A> = Promise<E.Either<string, A>>

const currentConfiguration = async (home: ClientHome, tool: Tool): Attempt<ReadConfiguration> => {
  const path = home.configurationFile(tool)
  const defaults = home.defaultPaths(tool)
  const text = await readNamedFileIfAny(path)
  if (E.isLeft(text)) return text
  if (text.right === undefined) return E.right({ configuration: initialConfiguration(defaults), unknown: [] })
  const read = readClientConfiguration(text.right, defaults.hsmCaFile)
  return E.mapLeft((problem: FileProblem) => problemText(path, [problem]))(read)
}

/** The endpoint accepts these credentials while IAM is switched off. */
const ANY_KEY = 'hsmlab'

const endpointOf = (
  instance: InstanceFile | undefined,
  environment: Environment,
  args: CliArguments,
): AwsEndpoint | undefined => {
  const url = textOf(args, 'endpoint') ?? environment['AWS_ENDPOINT_URL'] ?? instance?.endpoint
  if (url === undefined || !URL.canParse(url)) return undefined
  const ofEnvironment = environment['AWS_REGION'] ?? environment['AWS_DEFAULT_REGION']
  const region = textOf(args, 'region') ?? ofEnvironment ?? instance?.region ?? 'us-east-1'
  const sessionToken = environment['AWS_SESSION_TOKEN']
  const credentials = {
    accessKeyId: environment['AWS_ACCESS_KEY_ID'] ?? ANY_KEY,
    secretAccessKey: environment['AWS_SECRET_ACCESS_KEY'] ?? ANY_KEY,
    ...(sessionToken === undefined ? {} : { sessionToken }),
  }
  return { url, region, credentials }
}

const surroundingsOf = async (
  tool: Tool,
  home: ClientHome,
  environment: Environment,
  args: CliArguments,
): Promise<InstanceContext> => {
  const data = dataDirectory(undefined, environment)
  const instance = await readInstanceFile(data)
  const endpoint = endpointOf(instance, environment, args)
  const named = textOf(args, 'endpoint')
  const isMeant =
    instance !== undefined &&
    (named === undefined || (URL.canParse(named) && new URL(named).origin === instance.endpoint))
  const servers = textsOf(args, 'addresses').map((hostname) => ({ hostname }))
  return {
    endpoint,
    ...(await addressRules(servers, listenerOf(environment, endpoint?.url), data, endpoint?.url)),
    local: isMeant ? { dataDirectory: data, instance } : undefined,
    isOutside: home.isInstalled || !isDataFolder(data),
    followsAddresses: hasSeveralClusters(tool),
  }
}

/** The cluster that programs use without a configuration. `undefined`: there is none, or it is unknown. */
const presentBeside = async (
  surroundings: InstanceContext,
  { clusterId: added }: ConfigurationChange,
): Promise<ConfigurationChange | undefined> => {
  const { endpoint } = surroundings
  if (endpoint === undefined || added === undefined) return undefined
  const clusterId = await firstClusterBeside(endpoint, added)
  if (clusterId === undefined) return undefined
  const present = await reach({ clusterId, options: {}, logging: {} }, surroundings)
  return E.isRight(present) ? present.right.change : undefined
}

/** Asks the instance on this machine. Without one the tool goes on, and the instance checks the settings when a program starts. */
const refuses = async (
  local: InstanceContext['local'],
  name: 'cluster-ca' | 'half-client-certificate',
): Promise<boolean> => {
  const client =
    local && (await connectToInstance(local.dataDirectory, ({ clientSocket }) => clientSocket, CLIENT_METHODS))
  if (client === undefined || E.isLeft(client)) return false
  const answer = await client.right.call('leniency', { name })
  client.right.close()
  return E.isRight(answer) && answer.right.isRefused
}

const HALF_CERTIFICATE =
  "AWS's tool needs --client-cert-hsm-tls-file and --client-key-hsm-tls-file in the same command."

const MARK_START = 'This CA belongs to an hsmlab '
const TEMPORARY_MARK = `${MARK_START}instance that is temporary. The configure tools replace it.\n`

const isTemporaryInstance = async (dataDirectory: string): Promise<boolean> => {
  const status = await withControl(dataDirectory, ({ call }) => call('status', {}))
  return E.isRight(status) && status.right.isTemporary === true
}

/**
 * Copies the cluster's CA certificate to a client that has none yet, if hsmlab runs on this machine. AWS's tools do not, so the
 * rule cluster-ca forbids it. A scenario or a temporary instance creates a new CA for each run, which no image can contain, so its CA is
 * always copied.
 */
const copyCertificate = async (
  home: ClientHome,
  path: string,
  { local, isOutside }: InstanceContext,
  { clusterId, hsmCaFile }: ConfigurationChange,
  environment: Environment,
): Attempt<void> => {
  if (local === undefined || clusterId === undefined || hsmCaFile !== undefined) return E.right(undefined)
  const present = await readNamedFileIfAny(path)
  if (E.isLeft(present) || present.right?.startsWith(MARK_START) === false) return E.right(undefined)
  const isTemporary =
    environment['HSMLAB_CLUSTER_ID'] === clusterId || (isOutside && (await isTemporaryInstance(local.dataDirectory)))
  if (!isTemporary && (!isOutside || (await refuses(local, 'cluster-ca')))) return E.right(undefined)
  const answer = await withControl(local.dataDirectory, ({ call }) => call('customerCa', { clusterId }))
  if (E.isLeft(answer)) {
    return E.left(
      `Cannot get the CA certificate of ${clusterId}: ${answer.left.message} Or name its file with --hsm-ca-cert.`,
    )
  }
  const { certificate } = answer.right
  return certificate === undefined
    ? E.right(undefined)
    : home.write(path, (isTemporary ? TEMPORARY_MARK : '') + certificate)
}

type Verb = keyof ReturnType<typeof configureSyntax>

const configured = async (
  verb: Verb,
  tool: Tool,
  args: CliArguments,
  environment: Environment,
): Attempt<ReadConfiguration & Readonly<{ note: string | undefined }>> => {
  const home = clientHome(environment)
  const surroundings = await surroundingsOf(tool, home, environment, args)
  const { hsmCaFile } = home.defaultPaths(tool)
  const current = await currentConfiguration(home, tool)
  if (E.isLeft(current)) return current
  const asked = changeOf(args, surroundings.isOutside)
  if (E.isLeft(asked)) return asked
  if (asked.right.hsmCaFile !== undefined && !existsSync(asked.right.hsmCaFile)) {
    return E.left(`The file ${asked.right.hsmCaFile} does not exist`)
  }
  const isHalf = (asked.right.clientCertPath === undefined) !== (asked.right.clientKeyPath === undefined)
  if (isHalf && (await refuses(surroundings.local, 'half-client-certificate')))
    return E.left(`${HALF_CERTIFICATE} ${ruleNote('half-client-certificate')}`)
  const { configuration, unknown } = current.right
  const presentCa = namedPath(configuration.clusters[0]?.cluster.hsm_ca_file ?? hsmCaFile, home.folder)
  const withNote = (note?: string) =>
    E.map((changed: ClientConfiguration) => ({ configuration: changed, unknown, note }))
  if (verb === 'remove') return withNote()(removeCluster(configuration, asked.right.clusterId ?? ''))
  const reached = await reach(asked.right, surroundings, presentCa)
  if (E.isLeft(reached)) return reached
  const { change, note } = reached.right
  const present =
    verb === 'add' && configuration.clusters.some(isUnnamed) ? await presentBeside(surroundings, change) : undefined
  const changed =
    verb === 'add'
      ? addCluster(configuration, change, hsmCaFile, present)
      : changeConfiguration(configuration, change, hsmCaFile)
  const copied =
    E.isRight(changed) && verb === 'change' && presentCa === hsmCaFile
      ? await copyCertificate(home, hsmCaFile, surroundings, change, environment)
      : changed
  return E.isLeft(copied) ? copied : withNote(isHalf ? `${HALF_CERTIFICATE} ${note ?? ''}`.trim() : note)(changed)
}

const parsedBy = (tool: Tool, args: ReadonlyArray<string>) => {
  const syntax = configureSyntax(tool)
  const [first] = hasSeveralClusters(tool) ? args : []
  const verb: Verb = first === 'add-cluster' ? 'add' : first === 'remove-cluster' ? 'remove' : 'change'
  const rest = verb === 'change' ? args : args.slice(1)
  return { verb, parsed: parseCommand(`configure-${tool}`, syntax[verb], rest) }
}

/** `configure-pkcs11` and its siblings. Exit codes: 0 changed, 1 nothing was changed, 2 invalid arguments. */
export const runConfigure = async (
  tool: Tool,
  args: ReadonlyArray<string>,
  { environment, output, errors }: ConfigureIo,
): Promise<0 | 1 | 2> => {
  if (args[0] === '-V' || args[0] === '--version') {
    output.write(`configure-${tool} ${packageVersion()}\n`)
    return 0
  }
  const { verb, parsed } = parsedBy(tool, args.length === 0 ? ['--help'] : args)
  if (parsed._tag === 'help') {
    const commands = hasSeveralClusters(tool) ? '\nCommands: add-cluster, remove-cluster (each with --help)\n' : ''
    output.write(`${parsed.text}${commands}`)
    return 0
  }
  if (parsed._tag === 'refused') {
    errors.write(parsed.text)
    return 2
  }
  const lacking = tool === 'dyn' || tool === 'openssl-provider' ? whyNoOpenssl() : undefined
  const result = lacking === undefined ? await configured(verb, tool, parsed.given, environment) : E.left(lacking)
  if (E.isLeft(result)) {
    errors.write(`error: ${result.left}\n`)
    return 1
  }
  const home = clientHome(environment)
  const path = home.configurationFile(tool)
  const { unknown, note } = result.right
  if (unknown.length > 0) errors.write(`${problemText(path, unknown).replaceAll(/^/gm, 'warning: ')}\n`)
  const text = JSON.stringify(ClientConfiguration.encode(result.right.configuration), undefined, 2)
  const written = await home.write(path, `${text}\n`)
  if (E.isLeft(written)) {
    errors.write(`error: ${written.left}\n`)
    return 1
  }
  output.write(`Wrote ${path}\n`)
  if (note !== undefined) errors.write(`note: ${note}\n`)
  return 0
}
