import { openSync, writeSync } from 'node:fs'
import { basename } from 'node:path'
import { root } from './sources.mjs'

/** How the build says what it is doing. */

/** For an installation from git, npm builds in a folder of this name in its cache, and packs the result. */
export const isFromGit = basename(root).startsWith('git-clone')

const openTerminal = () => {
  try {
    return openSync(process.platform === 'win32' ? '\\\\.\\CONOUT$' : '/dev/tty', 'r+')
  } catch {
    return undefined
  }
}

/** There npm shows the output of a script only if it fails, also with --foreground-scripts. The terminal is still at hand. */
const terminal = isFromGit && process.env.npm_config_loglevel !== 'silent' ? openTerminal() : undefined

/** Writes a line to standard error, and to the terminal where npm hides that. */
export const show = (line) => {
  console.error(line)
  // The line begins on npm's spinner.
  if (terminal !== undefined) writeSync(terminal, `\r${line}\r\n`)
}
