import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'

const HISTORY_FILE_NAME = 'cloudhsm-cli.history'

/** Removes lines that contain a password. */
export const withoutSecrets = (history: ReadonlyArray<string>): ReadonlyArray<string> =>
  history.filter((line) => !line.includes('--pass'))

/** The lines of earlier sessions, newest first. */
export const readHistory = (dataDirectory: string): ReadonlyArray<string> => {
  try {
    return readFileSync(join(dataDirectory, HISTORY_FILE_NAME), 'utf8')
      .split('\n')
      .filter((line) => line !== '')
  } catch {
    return [] // This is the first session, or the folder is missing.
  }
}

export const writeHistory = (dataDirectory: string, history: ReadonlyArray<string>): void => {
  try {
    writeFileSync(join(dataDirectory, HISTORY_FILE_NAME), `${history.join('\n')}\n`, { mode: 0o600 })
  } catch {
    // A failure to save the history is not worth reporting.
  }
}
