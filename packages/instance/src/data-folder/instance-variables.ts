import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { system } from '@hsmlab/adapter-node/local'
import type { InstanceFile } from '@hsmlab/operator-api'

/** Name of the PKCS#11 module in a shared folder. */
export const SHARED_MODULE = 'libhsmlab_pkcs11.so'

const ANY_CREDENTIALS = [
  { name: 'AWS_ACCESS_KEY_ID', value: '000000000000' },
  { name: 'AWS_SECRET_ACCESS_KEY', value: 'hsmlab' },
]

/** In a shared folder, the module is next to the socket (`hsmlab up --share`). */
const sharedModule = (socket: string) => {
  const module = join(dirname(socket), SHARED_MODULE)
  return existsSync(module)
    ? [
        { name: 'HSMLAB_PKCS11_SOCKET', value: socket },
        { name: 'HSMLAB_PKCS11_MODULE', value: module },
      ]
    : []
}

/** The variables for using this instance, in the order in which `hsmlab env` prints them. With IAM, users supply their own credentials. */
export const instanceVariables = (
  { endpoint, region, pkcs11Socket }: InstanceFile,
  dataDirectory: string,
  hasIam: boolean,
) => [
  { name: 'HSMLAB_DATA', value: dataDirectory },
  { name: 'AWS_ENDPOINT_URL', value: endpoint },
  { name: 'AWS_REGION', value: region },
  // Version 1 of the AWS CLI reads the Region only from this variable.
  { name: 'AWS_DEFAULT_REGION', value: region },
  ...(hasIam ? [] : ANY_CREDENTIALS),
  ...(system.sockets.areFiles
    ? [{ name: 'P11_KIT_SERVER_ADDRESS', value: `unix:path=${pkcs11Socket}` }, ...sharedModule(pkcs11Socket)]
    : []),
]
