import { existsSync } from 'node:fs'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { killLeftoverServers } from '@hsmlab/adapter-nats/server'
import { instancePaths, takePidFile } from '@hsmlab/adapter-node/local'

/** The configuration of the server of `--nats local`. */
export const localNatsFile = (root: string): string => join(root, 'jetstream', 'local', 'nats.conf')

/** Ends the servers that killed instances have left on `root`, unless an instance holds that folder. Right: their process ids. */
export const stopLeftoverNats = async (root: string): Promise<E.Either<string, ReadonlyArray<number>>> => {
  if (!existsSync(localNatsFile(root))) return E.right([])
  const held = await takePidFile(instancePaths(root).pid)
  if (E.isLeft(held))
    return held.left._tag === 'PidFileHeld'
      ? E.right([])
      : E.left(`${held.left.path} cannot be written, so no nats-server was looked for.`)
  try {
    return await killLeftoverServers(localNatsFile(root))
  } finally {
    await held.right.release()
  }
}
