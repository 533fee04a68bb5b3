import { existsSync, readdirSync } from 'node:fs'
import * as E from 'fp-ts/lib/Either.js'
import { GIT_IGNORE, keepOutOfGit, systemErrorMessage } from '@hsmlab/adapter-node/local'
import { clearDataFolder, isOfContainers } from '@hsmlab/product'
import { type Outcome, commandResult } from './outcome.ts'
import { type ChangeOptions, confirmed, refuse, whileStopped } from './while-stopped.ts'

const clear = async (dataDirectory: string): Promise<Outcome> => {
  try {
    const { removed, kept } = await clearDataFolder(dataDirectory)
    await keepOutOfGit(dataDirectory)
    const others = kept.length === 0 ? '' : ` Kept: ${kept.join(', ')}.`
    const next = isOfContainers(dataDirectory) ? 'docker compose up' : 'hsmlab up'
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
  const all = `all clusters, users, keys, backups and logs in ${dataDirectory}`
  const texts = { question: `Remove ${all}?`, refusal: `This removes ${all}.`, declined: 'Nothing was removed.' }
  return whileStopped(
    options,
    () => clear(dataDirectory),
    () => confirmed(options, texts),
  )
}
