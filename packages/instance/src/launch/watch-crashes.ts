import { crashFields, findCrash, logUncaughtError } from '@hsmlab/adapter-node/local'
import { CRASH, type Logger } from '@hsmlab/ports'

/**
 * Logs a crash of this process, and that of the previous instance on `dataDirectory` if it could not log its own. Call it before the start,
 * which replaces the files that tell. Resolves to the function that ends the watch.
 */
export const watchCrashes = async (dataDirectory: string, logger: Logger): Promise<() => void> => {
  const previous = await findCrash(dataDirectory)
  if (previous?.isLogged === false) logger.log('error', CRASH, crashFields(previous))
  return logUncaughtError(logger)
}
