import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { listenOnUnixSocket, writeInstanceFile } from '@hsmlab/adapter-node/local'
import { CONTROL_METHODS, type ControlMethods, type LocalHandlers, serveLocal } from '@hsmlab/operator-api'
import { right } from './results.ts'

export type Handlers = Partial<LocalHandlers<ControlMethods>>

/** Makes `root` the data folder of a running instance, whose control socket answers only with `handlers`. */
export const runIn = async (t: ExecutionContext, root: string, handlers: Handlers): Promise<string> => {
  const controlSocket = join(root, 'control.sock')
  const service = { handlers: handlers as LocalHandlers<ControlMethods>, ended: () => undefined }
  const listening = right(
    await listenOnUnixSocket(controlSocket, (connection) => serveLocal(CONTROL_METHODS, service, connection)),
  )
  t.teardown(listening.close)
  const sockets = { controlSocket, clientSocket: join(root, 'client.sock'), pkcs11Socket: join(root, 'pkcs11.sock') }
  await writeInstanceFile(root, {
    version: 1,
    pid: process.pid,
    ...sockets,
    endpoint: 'http://127.0.0.1:1',
    region: 'us-east-1',
  })
  return root
}
