import { existsSync, readdirSync } from 'node:fs'
import * as E from 'fp-ts/lib/Either.js'
import { composeCommandOf, GIT_IGNORE, keepOutOfGit, systemErrorMessage } from '@hsmlab/adapter-node/local'
import {
  clearDataFolder,
  isOfContainers,
  isOperatorVolume,
  markDataFolder,
  releaseDataFolder,
  resetProblem,
} from '@hsmlab/instance'
import { type Outcome, commandResult } from './outcome.ts'
import { type ChangeOptions, confirmed, refuse, whileStopped } from './while-stopped.ts'

/** `cluster.reset()` and `POST /v1/reset` have the same name as this command, and delete nothing. */
const INSTEAD = 'To return a running instance to its checkpoint, use: hsmlab reset --to-checkpoint'

const clear = async (dataDirectory: string): Promise<Outcome> => {
  try {
    // With the marker, a reset that is killed can be repeated.
    await markDataFolder(dataDirectory)
    const { removed, kept } = await clearDataFolder(dataDirectory)
    await keepOutOfGit(dataDirectory)
    const others = kept.length === 0 ? '' : ` Kept: ${kept.join(', ')}.`
    const next = isOfContainers(dataDirectory) ? composeCommandOf(dataDirectory, 'up') : 'hsmlab up'
    const text = `Removed all data of hsmlab from ${dataDirectory}.${others} Start again with: ${next}`
    return E.right(commandResult({ dataDirectory, removed, kept }, text))
  } catch (cause) {
    return refuse('NotRemoved', `Some files could not be removed: ${systemErrorMessage(cause)}`)
  }
}

/** Implements `hsmlab reset`: removes all data of the instance. */
export const reset = async (options: ChangeOptions): Promise<Outcome> => {
  const { dataDirectory } = options
  if (!existsSync(dataDirectory) || readdirSync(dataDirectory).every((name) => name === GIT_IGNORE)) {
    return E.right(commandResult({ dataDirectory, removed: [], kept: [] }, `There is nothing in ${dataDirectory}.`))
  }
  if (isOperatorVolume(dataDirectory))
    return refuse(
      'KeptElsewhere',
      `Each service has its own volume. Remove all data with: ${composeCommandOf(dataDirectory, 'down --volumes')}`,
    )
  const instead = isOfContainers(dataDirectory) ? '' : `${INSTEAD}\n`
  const all = `all clusters, users, keys, backups and logs in ${dataDirectory}`
  const removes = `${instead === '' ? 'This' : 'Without that option, this'} removes ${all}.`
  const texts = {
    question: `${instead}Remove ${all}?`,
    refusal: `${instead}${removes}`,
    declined: 'Nothing was removed.',
  }
  const outcome = await whileStopped(
    options,
    () => clear(dataDirectory),
    async () => {
      const problem = resetProblem(dataDirectory)
      return problem === undefined ? confirmed(options, texts) : E.left(problem)
    },
  )
  if (E.isRight(outcome)) await releaseDataFolder(dataDirectory)
  if (E.isRight(outcome) || outcome.left.code !== 'StillRunning') return outcome
  return refuse('StillRunning', `${instead}${removes} ${outcome.left.message}`)
}
