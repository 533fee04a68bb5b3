import { existsSync } from 'node:fs'
import { basename, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import {
  CONTROL_METHODS,
  type ControlMethods,
  type InstanceFile,
  type LocalClient,
  localClient,
  type LocalError,
  type LocalMethods,
} from '@hsmlab/protocol/local'
import { shellWord } from '@hsmlab/user-files'
import { NOT_RUNNING } from '../remote/connect-failure.ts'
import { isRemote, type InstanceAddress } from '../remote/remote-instance.ts'
import { findInstance } from './instance.ts'
import { upCommand } from './of-containers.ts'
import { systemReason } from './system-reason.ts'
import { connectToUnixSocket } from './unix-socket.ts'

const notRunning = (dataDirectory: string): E.Either<LocalError, never> =>
  E.left({
    code: NOT_RUNNING,
    message: `hsmlab is not running on ${dataDirectory}. Start it with: ${upCommand(dataDirectory, '--data', shellWord(dataDirectory))}`,
  })

/** An instance may be running, but its files are damaged or belong to another user. */
const unavailable = (why: string, isOthers: boolean): E.Either<LocalError, never> =>
  E.left({
    code: 'InstanceUnavailable',
    message: `${why}. ${
      isOthers
        ? 'Run this as the user who started hsmlab. To let other users in, start it with: hsmlab up --share DIR'
        : 'Start hsmlab again to replace it.'
    }`,
  })

const isNoPermission = (why: string): boolean => /\(E(?:ACCES|PERM)\)/.test(why)

/** Connects to a socket of the instance that runs on `dataDirectory`. `warn` receives the warnings attached to responses. */
export const connectToInstance = async <Methods extends LocalMethods>(
  dataDirectory: string,
  socketOf: (instance: InstanceFile) => string,
  methods: Methods,
  warn?: (text: string) => void,
): Promise<E.Either<LocalError, LocalClient<Methods>>> => {
  const instance = await findInstance(dataDirectory)
  if (E.isLeft(instance)) return unavailable(instance.left, isNoPermission(instance.left))
  if (instance.right === undefined) return notRunning(dataDirectory)
  const socket = socketOf(instance.right)
  const connectAt = (path: string) =>
    connectToUnixSocket(path, (connection) => localClient(methods, connection, warn))()
  let connected = await connectAt(socket)
  // A container mounts the folder at a different path than its host.
  const beside = join(dataDirectory, basename(socket))
  if (E.isLeft(connected) && connected.left._tag === 'NobodyListens' && !existsSync(socket)) {
    connected = await connectAt(beside)
  }
  if (E.isRight(connected)) return connected
  if (connected.left._tag === 'NobodyListens') return notRunning(dataDirectory)
  const why = `The socket ${socket} cannot be used: ${systemReason(connected.left.cause)}`
  return isNoPermission(why) ? unavailable(why, true) : E.left({ code: 'SocketUnavailable', message: why })
}

export type ControlClient = LocalClient<ControlMethods>

/** Connects to an instance's operator, through the control socket in its data folder or over the network. */
export const connectControl = async (address: InstanceAddress): Promise<E.Either<LocalError, ControlClient>> =>
  isRemote(address)
    ? (await import('../remote/connect-to-url.ts')).connectToUrl(address)
    : connectToInstance(address, ({ controlSocket }) => controlSocket, CONTROL_METHODS)

/** Calls `use` with a connection to the running instance, and closes the connection afterwards. */
export const withControl = async <A>(
  address: InstanceAddress,
  use: (control: ControlClient) => Promise<E.Either<LocalError, A>>,
): Promise<E.Either<LocalError, A>> => {
  const control = await connectControl(address)
  if (E.isLeft(control)) return control
  try {
    return await use(control.right)
  } finally {
    control.right.close()
  }
}
