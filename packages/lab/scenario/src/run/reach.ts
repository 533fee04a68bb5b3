import * as E from 'fp-ts/lib/Either.js'
import {
  type ControlClient,
  isRemote,
  type InstanceAddress,
  readInstanceFile,
  type RemoteInstance,
  withControl,
  withStandInFolder,
} from '@hsmlab/adapter-node/local'
import { byName, programEnvironment, resolvesAccounts, s3ControlUrl, variablesOf } from '@hsmlab/instance'
import type { AsyncResult } from '@hsmlab/operator-api'
import { moduleForPrograms } from '@hsmlab/pkcs11-module'

/** A connection from this host to a running instance. */
export type InstanceConnection = Readonly<{
  address: InstanceAddress
  control: ControlClient
  /** The folder with the instance's sockets: its data folder, or a local stand-in for a remote instance. */
  folder: string
  /** The complete environment of the scenario's commands. */
  variables: NodeJS.ProcessEnv
}>

/** A remote instance reports paths and ports of its own host, so commands get those of the local stand-in instead. */
const overNetwork = async ({ url, token, ca }: RemoteInstance, folder: string): Promise<NodeJS.ProcessEnv> => {
  const { endpoint, pkcs11Socket = '' } = (await readInstanceFile(folder)) ?? {}
  return {
    HSMLAB_URL: url,
    HSMLAB_API_URL: new URL(url).origin,
    ...(token !== undefined && { HSMLAB_API_TOKEN: token }),
    HSMLAB_CA: ca,
    HSMLAB_DATA: folder,
    AWS_ENDPOINT_URL: endpoint,
    AWS_ENDPOINT_URL_S3_CONTROL: s3ControlUrl(endpoint ?? '', await resolvesAccounts()),
    P11_KIT_SERVER_ADDRESS: `unix:path=${pkcs11Socket}`,
    HSMLAB_PKCS11_SOCKET: pkcs11Socket,
    HSMLAB_PKCS11_MODULE: moduleForPrograms(),
  }
}

/** Connects to an instance for the duration of `use`. */
export const withReached = <A>(
  address: InstanceAddress,
  use: (reached: InstanceConnection) => AsyncResult<A>,
): AsyncResult<A> =>
  withControl(address, (control) => {
    const inFolder = async (folder: string): AsyncResult<A> => {
      const own = await variablesOf(folder)
      if (E.isLeft(own)) return own
      const values = { ...byName(own.right), ...(isRemote(address) && (await overNetwork(address, folder))) }
      const variables = programEnvironment(
        Object.entries(values).map(([name, value = '']) => ({ name, value })),
        process.env,
      )
      return use({ address, control, folder, variables })
    }
    return isRemote(address) ? withStandInFolder(address, inFolder) : inFolder(address)
  })
