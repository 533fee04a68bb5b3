import { join } from 'node:path'
import { system } from '@hsmlab/adapter-node/local'

export type SocketFolders = Readonly<{
  /** Folder of the PKCS#11 socket for programs of every user who reaches it; left out: this user's, in the data folder. */
  sharedFolder?: string | undefined
  /** Where sockets go whose path would be too long. */
  runtimeDirectory?: string | undefined
}>

const PKCS11_SOCKET = 'pkcs11.sock'

/** Where each socket of an instance is, by the name that it has in the data folder. */
export const instanceSockets =
  (root: string, { sharedFolder, runtimeDirectory }: SocketFolders) =>
  (name: string): string =>
    name === PKCS11_SOCKET && sharedFolder !== undefined
      ? join(sharedFolder, name)
      : system.sockets.pathOf(root, name, runtimeDirectory)
