import { join } from 'node:path'

/** The log file of the product. */
export const logPath = (dataDirectory: string): string => join(dataDirectory, 'hsmlab.log')
