import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { natsServerBinary } from '../server/nats-server-binary.ts'

/** The folder in which `scripts/install-test-tools` installs the tools that Debian 12 lacks. */
const TOOLS_FOLDER = '/var/cache/hsmlab-test-tools'

/**
 * Finds a nats-server that is recent enough. Tries `HSMLAB_NATS_SERVER`, then the folder of `scripts/install-test-tools`, then the PATH.
 */
export const findNatsServer = (env: NodeJS.ProcessEnv = process.env): string | undefined => {
  const installed = join(env['HSMLAB_TOOLS'] ?? TOOLS_FOLDER, 'bin', 'nats-server')
  const first = natsServerBinary({ ...env, HSMLAB_NATS_SERVER: env['HSMLAB_NATS_SERVER'] || installed })
  const found = E.isRight(first) ? first : natsServerBinary(env)
  return E.isRight(found) ? found.right : undefined
}
