import { copyFile, mkdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { opensslEngine, pinoLogger, systemClock, systemRandom } from '@hsmlab/adapter-node'
import { serviceClient, takePidFile } from '@hsmlab/adapter-node/local'
import type { ClusterMode } from '@hsmlab/domain/cluster'
import { sleep } from '@hsmlab/ports'
import { HEALTH_METHODS } from '@hsmlab/protocol/local'
import { clearUnfinished, type Instance, keepInstance, lendKeys, openInstance } from '../instance/instance-folder.ts'
import { titleOf } from '../part/part.ts'
import { type Operator, startOperator } from '../operator/start-operator.ts'
import { READY_MADE } from '../ready-made/facts.ts'
import type { StartFailure } from '../start-failure.ts'
import { DEFAULT_ZONES } from '../zones.ts'
import { composePaths } from './compose-folder.ts'

const ZONES = DEFAULT_ZONES

const openFolder = async (folder: string): Promise<E.Either<StartFailure, Instance>> => {
  const engine = opensslEngine()
  const opened = await openInstance(folder, engine, systemRandom, ZONES)
  await engine.close()
  return opened
}

/** Makes the keys of the instance at its very first start, and puts each service's where it alone finds them. */
export const prepareInstance = async (folder: string): Promise<E.Either<StartFailure, void>> => {
  const opened = await openFolder(folder)
  if (E.isLeft(opened)) return opened
  const instance = opened.right
  const paths = composePaths(folder)
  await clearUnfinished(instance)
  for (const { folder: log } of instance.logsToMake) {
    await mkdir(join(paths.root, log), { recursive: true, mode: 0o700 })
  }
  await lendKeys(instance)
  for (const part of instance.parts) {
    const service = paths.service(titleOf(part))
    await mkdir(service.folder, { recursive: true, mode: 0o700 })
    await copyFile(paths.keyFile(part.keyFile), service.keys)
    const ownLogs = instance.logsToMake.filter((log) => log.part === part)
    if (ownLogs.length > 0) await writeFile(service.logsToMake, ownLogs.map((log) => `${log.folder}\n`).join(''))
  }
  return E.right(undefined)
}

export type ComposeOptions = Readonly<{
  /** The data folder as this container sees it. */
  folder: string
  /** The same on the host, where its clients are. */
  hostFolder: string
  /** The AWS API for this container, and on the host. */
  controllerUrl: string
  endpoint: string
  /** Where the host has published the port of the console. Without it there is no console. */
  consoleUrl?: string | undefined
  empty: boolean
  /** Of the ready-made cluster. */
  mode?: ClusterMode | undefined
  strict: boolean
  version: string
}>

/** The port of the console in its container. */
const CONSOLE_PORT = 4581

const WAIT_MILLIS = 200

/** Resolves when the service at a socket answers: its log has been made then. */
const untilItAnswers = async (socket: string): Promise<void> => {
  const client = serviceClient(socket, HEALTH_METHODS)
  while (E.isLeft(await client.call('health', {}))) await sleep(systemClock, WAIT_MILLIS)
  client.close()
}

/** The operator of a composition: it looks after no process, and reaches every service by a shared folder. */
export const startComposeOperator = async (options: ComposeOptions): Promise<E.Either<StartFailure, Operator>> => {
  const { folder, hostFolder, consoleUrl } = options
  const paths = composePaths(folder)
  const held = await takePidFile(paths.pid)
  if (E.isLeft(held)) return held
  const opened = await openFolder(folder)
  if (E.isLeft(opened)) return opened

  const socketOf = (title: string): string => paths.service(title).socket
  const { parts, logsToMake } = opened.right
  const makers = new Set(logsToMake.map(({ part }) => titleOf(part)))
  await Promise.all([...makers].map((title) => untilItAnswers(socketOf(title))))
  await keepInstance(opened.right)
  for (const part of parts) await rm(paths.service(titleOf(part)).logsToMake, { force: true })

  const operator = await startOperator({
    root: folder,
    logger: pinoLogger({ level: 'info' }),
    way: 'compose',
    ...(consoleUrl !== undefined && {
      console: { port: CONSOLE_PORT, isChosen: true, publishedAt: consoleUrl },
    }),
    parts: parts.map((part) => ({ part, socket: socketOf(titleOf(part)) })),
    clientSocket: join(paths.service('client-proxy').folder, 'client.sock'),
    controlSocket: join(folder, 'control.sock'),
    endpoint: options.controllerUrl,
    dataDirectory: hostFolder,
    file: {
      version: 1,
      pid: process.pid,
      controlSocket: join(hostFolder, 'control.sock'),
      clientSocket: join(hostFolder, 'client.sock'),
      pkcs11Socket: join(hostFolder, 'pkcs11.sock'),
      endpoint: options.endpoint,
      region: READY_MADE.region,
    },
    version: options.version,
    empty: options.empty,
    mode: options.mode,
    strict: options.strict,
    stop: 'This product runs in containers: stop it with docker compose down.',
  })
  if (E.isLeft(operator)) {
    await held.right.release()
    return operator
  }
  const close = async (): Promise<void> => {
    await operator.right.close()
    await held.right.release()
  }
  return E.right({ ...operator.right, close })
}
