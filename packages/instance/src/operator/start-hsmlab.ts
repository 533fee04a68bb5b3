import { type ChildProcess, spawn } from 'node:child_process'
import { text } from 'node:stream/consumers'
import { findAbove, MEMORY_ENVIRONMENT } from '@hsmlab/adapter-node/local'

export const outputOf = ({ stdout }: ChildProcess): Promise<string> =>
  stdout === null ? Promise.resolve('') : text(stdout)

/** Starts the command `hsmlab`. The IPC message `stop` has the effect of SIGINT. */
export const startHsmlab = (args: ReadonlyArray<string>, variables: NodeJS.ProcessEnv = {}): ChildProcess =>
  spawn(process.execPath, [findAbove(import.meta.url, 'packages/cli/bin/hsmlab.mjs'), ...args], {
    env: { ...MEMORY_ENVIRONMENT, ...process.env, ...variables, NO_COLOR: '1' },
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    windowsHide: true,
  })
