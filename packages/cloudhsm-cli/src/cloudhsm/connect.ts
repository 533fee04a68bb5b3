import * as E from 'fp-ts/lib/Either.js'
import { clientOn, type Environment } from '@hsmlab/adapter-node/local'
import { CLIENT_METHODS, type ClientMethods, type LocalClient, type LocalError } from '@hsmlab/operator-api'
import { dialProxy } from './dial-proxy.ts'

/** Connects to hsmlab, and sends the settings. `isSingle` is true if the process exits after one command. */
export const connectToProxy = async (
  environment: Environment,
  warn: (text: string) => void,
  clusterId?: string,
  isSingle = false,
): Promise<E.Either<LocalError, LocalClient<ClientMethods>>> => {
  const dialled = await dialProxy(environment, 'cli', clusterId)
  if (E.isLeft(dialled)) return dialled
  const { socket, settings } = dialled.right
  const client = clientOn(socket, CLIENT_METHODS, warn)
  // The next request reports a lost connection.
  void client.call('announce', isSingle ? { uptimeMillis: process.uptime() * 1000 } : {})
  const answer = settings && (await client.call('configure', { settings: settings.text, path: settings.path }))
  return answer && E.isLeft(answer) ? answer : E.right(client)
}
