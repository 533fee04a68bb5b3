import { type ChildProcess, spawn } from 'node:child_process'
import { text } from 'node:stream/consumers'
import { findAbove, MEMORY_ENVIRONMENT } from '@hsmlab/adapter-node/local'

export const outputOf = ({ stdout }: ChildProcess): Promise<string> =>
  stdout === null ? Promise.resolve('') : text(stdout)

/** `hsmlab`, started by its path: the product imports no command line. The message `stop` is its SIGINT. */
export const startHsmlab = (words: ReadonlyArray<string>): ChildProcess =>
  spawn(process.execPath, [findAbove(import.meta.url, 'packages/cli/bin/hsmlab.mjs'), ...words], {
    env: { ...MEMORY_ENVIRONMENT, ...process.env, NO_COLOR: '1' },
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    windowsHide: true,
  })
