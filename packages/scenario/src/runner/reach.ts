import * as E from 'fp-ts/lib/Either.js'
import {
  type ControlClient,
  isRemote,
  type ProductAddress,
  readInstanceFile,
  type RemoteProduct,
  withControl,
  withStandInFolder,
} from '@hsmlab/adapter-node/local'
import { moduleForPrograms } from '@hsmlab/pkcs11-module'
import { resolvesAccounts, s3ControlUrl, variablesOf } from '@hsmlab/product'
import { READY_MADE } from '@hsmlab/product/facts'
import type { Answer } from '../run/product.ts'

/** A running product, as a scenario on this host reaches it. */
export type Reached = Readonly<{
  address: ProductAddress
  control: ControlClient
  /** The folder with its sockets: its data folder, or a stand-in for it. */
  folder: string
  /** All variables of the scenario's commands. */
  variables: NodeJS.ProcessEnv
}>

/** The product names paths and ports of its own host. Commands get those of the stand-in. */
const overNetwork = async ({ url, token, ca }: RemoteProduct, folder: string): Promise<NodeJS.ProcessEnv> => {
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

/** Connects to a product for the time of `use`. */
export const withReached = <A>(address: ProductAddress, use: (reached: Reached) => Answer<A>): Answer<A> =>
  withControl(address, (control) => {
    const inFolder = async (folder: string): Answer<A> => {
      const told = await variablesOf(folder)
      if (E.isLeft(told)) return told
      const variables = {
        ...process.env,
        ...Object.fromEntries(told.right.map(({ name, value }) => [name, value])),
        ...(isRemote(address) ? await overNetwork(address, folder) : { HSMLAB_URL: undefined }),
      }
      return use({ address, control, folder, variables })
    }
    return isRemote(address) ? withStandInFolder(address, READY_MADE.region, inFolder) : inFolder(address)
  })
