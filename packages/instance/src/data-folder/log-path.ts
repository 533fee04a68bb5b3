import { join } from 'node:path'

/** The log file of the instance. */
export const logPath = (dataDirectory: string): string => join(dataDirectory, 'hsmlab.log')
