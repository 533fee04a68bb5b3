import { join } from 'node:path'

/** The log file of the instance. */
export const logPath = (dataDirectory: string): string => join(dataDirectory, 'hsmlab.log')

/** The standard error of a detached instance, once it is ready. */
export const detachedErrorsPath = (dataDirectory: string): string => join(dataDirectory, 'up.err')
