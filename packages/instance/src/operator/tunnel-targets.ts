import { existsSync } from 'node:fs'
import type { NetConnectOpts } from 'node:net'
import { basename, join } from 'node:path'
import type { InstanceFile, TunnelName } from '@hsmlab/operator-api'

/** Returns the target of a tunnel, or `undefined` for an unknown name. */
export type TunnelTargets = (name: string) => NetConnectOpts | undefined

/** `root` and `endpoint`: the data folder and the AWS endpoint as this process sees them. */
export const tunnelTargets = (file: InstanceFile, root: string, endpoint: () => string): TunnelTargets => {
  // The folder has a different path in a container than on the host.
  const socket = (path: string) => () => ({ path: existsSync(path) ? path : join(root, basename(path)) })
  const aws = (): NetConnectOpts => {
    const { hostname, port } = new URL(endpoint())
    return { host: hostname.replaceAll(/[[\]]/g, ''), port: Number(port || 80) }
  }
  const targets: Readonly<Record<TunnelName, () => NetConnectOpts>> = {
    control: socket(file.controlSocket),
    client: socket(file.clientSocket),
    pkcs11: socket(file.pkcs11Socket),
    aws,
  }
  return (name) => (Object.hasOwn(targets, name) ? targets[name as TunnelName]() : undefined)
}
