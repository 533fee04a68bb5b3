import * as E from 'fp-ts/lib/Either.js'
import { instancePaths, lostLogsProblem, takePidFile } from '@hsmlab/adapter-node/local'
import type { StartFailure } from '../start-failure.ts'

/** Reserves a data folder for this process. Right: the function that releases it. */
export const takeDataFolder = async (
  dataDirectory: string,
): Promise<E.Either<StartFailure, () => Promise<unknown>>> => {
  const held = await takePidFile(instancePaths(dataDirectory).pid)
  if (E.isLeft(held)) return held
  const lost = lostLogsProblem(dataDirectory)
  if (lost === undefined) return E.right(held.right.release)
  await held.right.release()
  return E.left({ _tag: 'LogsLost', message: lost.message })
}
