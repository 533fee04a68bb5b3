import { type ListenAddress, listenAddressText } from '@hsmlab/adapter-node/local'
import type { InstanceFile } from '@hsmlab/operator-api'

/** The addresses at which programs reach the instance in this process. */
export const instanceFileOf = (
  socket: (name: string) => string,
  endpoint: string,
  listen: ListenAddress | undefined,
  region: string,
): InstanceFile => ({
  version: 1,
  pid: process.pid,
  controlSocket: socket('control.sock'),
  clientSocket: socket('client.sock'),
  pkcs11Socket: socket('pkcs11.sock'),
  endpoint,
  region,
  ...(listen === undefined ? {} : { network: listenAddressText(listen) }),
})
