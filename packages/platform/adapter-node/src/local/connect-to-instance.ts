import type { Socket } from 'node:net'
import * as E from 'fp-ts/lib/Either.js'
import {
  CONTROL_METHODS,
  type ControlMethods,
  type InstanceFile,
  LOCAL_ERROR,
  type LocalClient,
  localClient,
  type LocalError,
  type LocalMethods,
  OPEN_FILES_FIX,
  openFilesText,
} from '@hsmlab/operator-api'
import { isRemote, type InstanceAddress } from '../remote/remote-instance.ts'
import { findExhaustion } from '../system/open-files.ts'
import { dialInstance } from './dial-instance.ts'
import { readInstanceFile } from './instance.ts'
import { isOfContainers } from './of-containers.ts'
import { peerOn } from './unix-socket.ts'

/** A client of `methods` on a connected socket. `warn` receives the warnings attached to responses. */
export const clientOn = <Methods extends LocalMethods>(
  socket: Socket,
  methods: Methods,
  warn?: (text: string) => void,
): LocalClient<Methods> => peerOn(socket, (connection) => localClient(methods, connection, warn))

/** Like `dialInstance`, with a client of `methods`. */
export const connectToInstance = async <Methods extends LocalMethods>(
  dataDirectory: string,
  socketOf: (instance: InstanceFile) => string,
  methods: Methods,
): Promise<E.Either<LocalError, LocalClient<Methods>>> =>
  E.map((socket: Socket) => clientOn(socket, methods))(await dialInstance(dataDirectory, socketOf))

export type ControlClient = LocalClient<ControlMethods>

/** Connects to an instance's operator, through the control socket in its data folder or over the network. */
export const connectControl = async (address: InstanceAddress): Promise<E.Either<LocalError, ControlClient>> =>
  isRemote(address)
    ? (await import('../remote/connect-to-url.ts')).connectToUrl(address)
    : connectToInstance(address, ({ controlSocket }) => controlSocket, CONTROL_METHODS)

/** A process that cannot open another file closes or ignores each connection. The process id of a container means nothing here. */
const findFileShortage = async (dataDirectory: string): Promise<E.Either<LocalError, never> | undefined> => {
  const instance = isOfContainers(dataDirectory) ? undefined : await readInstanceFile(dataDirectory)
  const files = instance && findExhaustion(instance.pid)
  if (files === undefined) return undefined
  return E.left({ code: LOCAL_ERROR.tooManyOpenFiles, message: `${openFilesText('hsmlab', files)} ${OPEN_FILES_FIX}` })
}

/** Calls `use` with a connection to the running instance, and closes the connection afterwards. */
export const withControl = async <A>(
  address: InstanceAddress,
  use: (control: ControlClient) => Promise<E.Either<LocalError, A>>,
): Promise<E.Either<LocalError, A>> => {
  const control = (isRemote(address) ? undefined : await findFileShortage(address)) ?? (await connectControl(address))
  if (E.isLeft(control)) return control
  try {
    return await use(control.right)
  } finally {
    control.right.close()
  }
}
