import { join } from 'node:path'
import { system } from '@hsmlab/adapter-node/local'

export type SocketFolders = Readonly<{
  /** The folder for a PKCS#11 socket that other users may access. By default the socket is private, in the data folder. */
  sharedFolder?: string | undefined
  /** The folder for sockets whose path would be too long. */
  runtimeDirectory?: string | undefined
}>

const PKCS11_SOCKET = 'pkcs11.sock'

/** Maps a socket's name in the data folder to its actual path. */
export const instanceSockets =
  (root: string, { sharedFolder, runtimeDirectory }: SocketFolders) =>
  (name: string): string =>
    name === PKCS11_SOCKET && sharedFolder !== undefined
      ? join(sharedFolder, name)
      : system.sockets.pathOf(root, name, runtimeDirectory)
