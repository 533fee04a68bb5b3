import * as E from 'fp-ts/lib/Either.js'
import { type Environment, withStandInFolder } from '@hsmlab/adapter-node/local'
import { benchRunning } from '@hsmlab/bench'
import { isOfContainers } from '@hsmlab/instance'
import { meantComposition, operatorOf } from '@hsmlab/scenario'

type Options = Readonly<{
  data: string
  isDataNamed: boolean
  quick: boolean
  environment: Environment
  signal: AbortSignal
}>

/**
 * Implements `bench --docker`. The load uses the composition's sockets if it mounts a data folder, and otherwise goes through the operator.
 */
export const benchComposition = async (
  { data, isDataNamed, quick, environment, signal }: Options,
  log: (text: string) => void,
): ReturnType<typeof benchRunning> => {
  const isNamed = isDataNamed || isOfContainers(data)
  const found = await meantComposition({ path: data, isNamed }, environment)
  if (E.isLeft(found)) return found
  const measure = (dataDirectory: string): ReturnType<typeof benchRunning> =>
    benchRunning({ dataDirectory, composition: found.right, quick, signal }, log)
  if (isNamed) return measure(data)
  const operator = await operatorOf(found.right, environment)
  return E.isLeft(operator) ? operator : withStandInFolder(operator.right, measure)
}
