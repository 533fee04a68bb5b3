import * as E from 'fp-ts/lib/Either.js'
import { missingDataText, type SaveOptions, saveState } from '@hsmlab/instance'
import { type Outcome, commandResult } from './outcome.ts'
import { ownShell } from './own-shell.ts'
import { typedPath } from './start/typed-paths.ts'

/** Implements `hsmlab save`. */
export const save = async (options: SaveOptions): Promise<Outcome> => {
  const saved = await saveState(options)
  if (E.isLeft(saved)) return saved
  const { file, dataDirectory, bytes, missing } = saved.right
  const text = `Saved ${dataDirectory} to ${file} (${Math.ceil(bytes / 1024).toLocaleString('en')} KiB). The file holds private keys.
Start a copy with: hsmlab up --from ${ownShell().word(typedPath(file, process.env))} --data NEW_FOLDER --port 0`
  const warning =
    missing === undefined
      ? ''
      : `\nWarning: The saved state is incomplete, like its data folder:\n${missingDataText(missing)}`
  return E.right(commandResult(saved.right, text + warning))
}
