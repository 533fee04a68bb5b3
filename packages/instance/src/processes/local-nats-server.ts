import { randomBytes } from 'node:crypto'
import { dirname, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import {
  freePort,
  isPortTaken,
  killLeftoverServers,
  natsServerConfiguration,
  spawnNatsServer,
  STARTS_MAX,
} from '@hsmlab/adapter-nats/server'
import { readFileIfAny, writeSecretFile } from '@hsmlab/adapter-node/local'
import { decodeJson, unlessThrown } from '@hsmlab/base'
import type { NatsAccess } from '@hsmlab/operator-api'
import type { Logger } from '@hsmlab/ports'
import type { LocalNats } from '../nats/read-local-nats.ts'
import type { StartFailure } from '../start-failure.ts'
import { localNatsFile } from './leftover-nats-servers.ts'
import { type SupervisedProcess, supervisedProcess } from './supervised-process.ts'

/** The NATS servers of an instance. `server` is missing if the user runs them. */
export type InstanceNats = Readonly<{ access: NatsAccess; server?: SupervisedProcess<void> }>

/** The ports and the token outlast a restart, because a service that has joined from another folder keeps using them. */
const StoredAccess = t.type({ client: t.number, monitor: t.number, token: t.string })
type StoredAccess = t.TypeOf<typeof StoredAccess>

const newAccess = async (): Promise<StoredAccess> => ({
  client: await freePort(),
  monitor: await freePort(),
  // An nkey's signature costs each service a tenth of a processor second, which counts against its connection timeout.
  token: randomBytes(32).toString('hex'),
})

/** Returns `undefined` if the file is missing or damaged. */
const readAccess = async (path: string): Promise<StoredAccess | undefined> => {
  const text = (await readFileIfAny(path)) ?? ''
  const stored = unlessThrown(() => decodeJson(StoredAccess, text))
  return stored && /^[\da-f]{64}$/.test(stored.token) ? stored : undefined
}

const accessOf = ({ client, monitor, token }: StoredAccess): NatsAccess => ({
  servers: [`nats://127.0.0.1:${client}`],
  monitors: [`http://127.0.0.1:${monitor}`],
  token,
})

/** The default timeout for a login is two seconds, which a starting service can miss on a busy machine. */
const configurationOf = (stored: StoredAccess): string =>
  natsServerConfiguration(stored, {
    configuration: `server_name: nats\nauthorization { timeout: 30, token: "${stored.token}" }`,
  })

/** Starts the server of `--nats local`. The caller must hold the data folder `root`. */
export const startLocalNatsServer = async (
  program: LocalNats,
  root: string,
  logger: Logger,
): Promise<E.Either<StartFailure, InstanceNats>> => {
  const file = localNatsFile(root)
  const folder = dirname(file)
  const accessFile = join(folder, 'access.json')
  const logFile = join(root, 'log', 'nats.log')
  const prepare = async () => E.right(() => spawnNatsServer({ ...program, file }))
  const server = supervisedProcess({ title: 'nats', logFile, logger, prepare })
  const killed = await killLeftoverServers(file)
  if (E.isLeft(killed)) return E.left({ _tag: 'ServiceFailed', message: killed.left })
  for (const pid of killed.right) logger.log('warn', 'killed the nats-server of an earlier start', { pid })
  try {
    for (let start = 1; ; start += 1) {
      const stored = (start === 1 ? await readAccess(accessFile) : undefined) ?? (await newAccess())
      await writeSecretFile(accessFile, JSON.stringify(stored))
      await writeSecretFile(file, configurationOf(stored))
      const started = await server.start()
      if (E.isRight(started)) return E.right({ access: accessOf(stored), server })
      if (start < STARTS_MAX && isPortTaken(started.left)) continue
      const message = `${started.left}\nIts log is ${logFile}. If its files are damaged, remove ${folder}, which has only copies of the HSMs' records.`
      return E.left({ _tag: 'ServiceFailed', message })
    }
  } catch (cause) {
    return E.left({ _tag: 'FolderUnavailable', path: folder, cause })
  }
}
