import { openSync, writeSync } from 'node:fs'
import { basename } from 'node:path'
import { root } from './sources.mjs'

/** Progress output of the build. */

/** For an installation from git, npm builds in a folder of this name in its cache, and packs the result. */
export const isFromGit = basename(root).startsWith('git-clone')

const openTerminal = () => {
  try {
    return openSync(process.platform === 'win32' ? '\\\\.\\CONOUT$' : '/dev/tty', 'r+')
  } catch {
    return undefined
  }
}

/**
 * In that case npm shows a script's output only if the script fails, even with --foreground-scripts. The terminal can still be opened
 * directly.
 */
const terminal = isFromGit && process.env.npm_config_loglevel !== 'silent' ? openTerminal() : undefined

/** Writes a line to standard error, and also to the terminal if npm hides standard error. */
export const show = (line) => {
  console.error(line)
  // Overwrites npm's spinner.
  if (terminal !== undefined) writeSync(terminal, `\r${line}\r\n`)
}
