import { mkdir } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import {
  keepOutOfGit,
  listenOnUnixSocket,
  removeInstanceFile,
  takePidFile,
  writeInstanceFile,
} from '@hsmlab/adapter-node/local'
import { shellWord } from '@hsmlab/base'
import { DEFAULT_HOME_REGION } from '@hsmlab/domain/cluster'
import {
  type CallResult,
  CONTROL_METHODS,
  type ControlMethods,
  type InstanceFile,
  type LocalError,
  type LocalHandlers,
} from '@hsmlab/operator-api'
import { addressText } from '../addresses/join-address.ts'
import { abandon, closeAll, type Closers } from '../closers.ts'
import { instanceFileOf } from '../data-folder/instance-file.ts'
import { instanceSockets, type SocketFolders } from '../data-folder/instance-sockets.ts'
import { instanceVariables } from '../data-folder/instance-variables.ts'
import { refuse } from '../hosts/refusals.ts'
import { readToken } from '../hosts/token.ts'
import { readCredentials } from '../link/credentials.ts'
import { isFinal } from '../link/refusal.ts'
import { hashOf } from '../link/roster.ts'
import { serviceProcess } from '../processes/service-process.ts'
import { type HostOptions, hostVariables } from '../processes/service-variables.ts'
import { loopbackWarning } from '../runtime/endpoint-address.ts'
import { serverOf } from '../services/open-service.ts'
import type { Service } from '../services/service.ts'
import type { EmbeddedInstance } from '../start-embedded.ts'
import { describeStartFailure, type StartFailure } from '../start-failure.ts'
import type { ClientSwitches } from '../switches/client-switches.ts'
import { writeSwitches } from '../switches/write-switches.ts'
import { type JoiningHost, redeem, renew, type RenewedCredentials } from './ask-operator.ts'
import { dropDraft, type JoinedFolder, lastOwnAddress, readJoined } from './joined-folder.ts'

export type JoinOptions = Omit<JoiningHost, 'root'> &
  HostOptions &
  SocketFolders &
  Readonly<{
    dataDirectory: string
    /** Without a token, the service that has already joined with this folder starts. */
    token: string | undefined
    switches?: ClientSwitches | undefined
    /** The folder may be an outdated copy. The operator accepts it, and records the loss. */
    restore?: boolean | undefined
  }>

/** A service that runs on this host for a remote instance. */
export type JoinedService = Omit<EmbeddedInstance, 'readyMade'> &
  Readonly<{
    /** The operator's refusal, if it caused the stop. */
    refusal: () => LocalError | undefined
  }>

/** Opens the folder of a service that has already joined, or fills it by redeeming the token. */
const folderOf = async (host: JoiningHost, text: string | undefined): CallResult<JoinedFolder> => {
  const { root } = host
  const token = text === undefined ? undefined : readToken(text)
  if (token !== undefined && E.isLeft(token)) return refuse('TokenMalformed', token.left)
  const before = await readJoined(root)
  if (E.isLeft(before)) return before
  if (token === undefined) {
    const fix = 'Give a token. Where the instance runs, this prints one: hsmlab invite SERVICE'
    return before.right ? E.right(before.right) : refuse('TokenMissing', `Nothing has joined with ${root}. ${fix}`)
  }
  if (before.right === undefined) return redeem(host, token.right)
  const folder = before.right
  if (!folder.isConfirmed) {
    // An earlier join was interrupted. Only the operator knows whether the service has moved.
    const asked = await renew(host, folder)
    if (E.isLeft(asked) && asked.left.code !== 'ServiceUnknown' && asked.left.code !== 'JoinedFolderDamaged')
      return asked
    if (E.isLeft(asked)) await dropDraft(root, folder)
    return folderOf(host, text)
  }
  if (folder.invitation === hashOf(token.right.secret)) return E.right(folder)
  const hint = 'Start it without a token, or choose another folder with --data.'
  return refuse('FolderInUse', `${root} is the data folder of ${folder.title}. ${hint}`)
}

/** On this host, commands can only stop the service and set up a shell. All other commands need the operator. */
const controlHandlers = (
  file: InstanceFile,
  root: string,
  service: Service,
  { credentials }: RenewedCredentials,
  stop: () => void,
) => {
  const { title, operator } = credentials
  const fix = 'Run the command there, or set HSMLAB_URL and HSMLAB_API_TOKEN, and leave out --data.'
  const elsewhere = async () =>
    refuse('OperatorElsewhere', `${root} has only ${title}. The operator runs on ${operator.host}. ${fix}`)
  return {
    ...Object.fromEntries(Object.keys(CONTROL_METHODS).map((method) => [method, elsewhere])),
    env: async () => {
      // The service keeps the endpoint in this file up to date.
      const current = await readCredentials(root, service)
      if (E.isLeft(current)) return refuse('JoinedFolderDamaged', `${current.left}.`)
      const { endpoint = '', hasIam = false, loopbackOf } = current.right.shell ?? {}
      const own = service.hasEndpoint === true ? file : { ...file, endpoint }
      // With an empty endpoint, AWS's tools would call the real AWS.
      if (own.endpoint === '')
        return refuse('EndpointUnknown', 'The operator has not named the AWS endpoint yet. See: hsmlab status')
      const warning = service.hasEndpoint === true ? undefined : loopbackWarning(loopbackOf)
      return E.right({ variables: instanceVariables(own, root, hasIam), ...(warning && { warning }) })
    },
    down: async () => {
      stop()
      return E.right({ pid: process.pid })
    },
  } as unknown as LocalHandlers<ControlMethods>
}

/** Runs an invited service in a child process on this host, and restarts it when it exits. A final refusal requests the stop. */
export const startJoined = async (options: JoinOptions): CallResult<JoinedService> => {
  const root = resolve(options.dataDirectory)
  const closers: Closers = []
  const fail = (failure: StartFailure): Promise<E.Either<LocalError, never>> =>
    abandon(closers, { code: failure._tag, message: describeStartFailure(failure, root) })
  await mkdir(root, { recursive: true, mode: 0o700 })
  const held = await takePidFile(join(root, 'pid'))
  if (E.isLeft(held)) return fail(held.left)
  closers.push(held.right.release)

  const host = { ...options, root }
  const folder = await folderOf(host, options.token)
  if (E.isLeft(folder)) return abandon(closers, folder.left)
  const first = await renew(host, folder.right, options.restore)
  if (E.isLeft(first)) return abandon(closers, first.left)
  await keepOutOfGit(root)
  const switched = await writeSwitches(root, options.switches)
  if (E.isLeft(switched)) return fail(switched.left)

  const { service, title } = folder.right
  const socket = instanceSockets(root, options)
  const own = { ...options, host: options.host ?? first.right.ownAddress ?? lastOwnAddress(folder.right) }
  const { promise: stopRequested, resolve: requestStop } = Promise.withResolvers<void>()
  let refused: LocalError | undefined
  let isFirst = true
  const child = serviceProcess({
    service: service.name,
    title,
    environment: async () => {
      const renewed = isFirst ? first : await renew(host, { ...folder.right, isConfirmed: true })
      isFirst = false
      if (E.isLeft(renewed) && isFinal(renewed.left)) {
        refused = renewed.left
        requestStop()
      }
      return E.isLeft(renewed) ? E.left(renewed.left.message) : E.right(hostVariables(own, root, socket, service))
    },
    logFile: join(root, 'log', `${title}.log`),
    logger: options.logger,
  })
  closers.push(child.stop)
  const started = await child.start()
  if (E.isLeft(started)) {
    const message = `${started.left}\n${title} belongs to this host now. Start it with: hsmlab join --data ${shellWord(root)}`
    return abandon(closers, { code: 'ServiceFailed', message })
  }
  const { operator, shell, variables } = first.right.credentials
  const region = variables['HSMLAB_REGION'] ?? DEFAULT_HOME_REGION
  const endpoint = started.right.endpoint ?? shell?.endpoint ?? ''
  if (started.right.endpoint !== undefined) own.port = Number(new URL(endpoint).port)
  const joined = { title, operator: addressText(operator), isConnected: first.right.ownAddress !== undefined }
  const file = { ...instanceFileOf(socket, endpoint, options.listen, region), joined }

  const serve = serverOf(CONTROL_METHODS, controlHandlers(file, root, service, first.right, requestStop))
  const control = await listenOnUnixSocket(file.controlSocket, serve)
  if (E.isLeft(control)) return fail({ _tag: 'SocketFailed', path: file.controlSocket, cause: control.left })
  closers.push(control.right.close)
  await writeInstanceFile(root, file)
  closers.push(() => removeInstanceFile(root))
  let ending: Promise<void> | undefined
  return E.right({ instance: file, stopRequested, refusal: () => refused, stop: () => (ending ??= closeAll(closers)) })
}
