import type { ChildProcess } from 'node:child_process'
import { lastErrorIn, systemReason } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import { INSTANCE_ENDED } from './pending-calls.ts'

/** Node prints a fatal error before a long native stack. */
const STDERR_LENGTH_MAX = 32_768
/** The last output may arrive after the exit. A child of the process may keep the pipe open. */
const OUTPUT_MILLIS_MAX = 2000

/** The exit code of a host whose standard error has the reason in full. Node itself never exits with it. */
const CRASH_PASSED_ON = 125

/** Makes the parent of this host report the crash of a borrowed instance, once the host has exited. */
export const passOnCrash = ({ message }: Problem): void => {
  process.stderr.write(`${message}\n`)
  process.exitCode = CRASH_PASSED_ON
}

const crashText = (status: number | null, signal: NodeJS.Signals | null, stderr: string): string => {
  if (status === CRASH_PASSED_ON) return stderr.trim()
  if (signal === 'SIGKILL') return 'The instance was killed by SIGKILL, for example by kill -9 or for lack of memory.'
  const error = lastErrorIn(stderr)
  return error === undefined
    ? `The instance crashed with ${signal ?? `exit code ${status}`}, and left no error.`
    : `The instance crashed: ${error}`
}

/** Resolves when a host process has exited: to the reason if it has crashed, and to `undefined` if it has stopped or we have killed it. */
export const crashOf = (child: ChildProcess): Promise<Problem | undefined> =>
  new Promise((resolve) => {
    const { code } = INSTANCE_ENDED.left
    let stderr = ''
    child.stderr?.on('data', (chunk: Buffer) => (stderr = (stderr + chunk.toString()).slice(-STDERR_LENGTH_MAX)))
    child.once('error', (error) => resolve({ code, message: `The instance's process failed: ${systemReason(error)}.` }))
    child.once('exit', (status, signal) => {
      if (status === 0 || child.killed) return resolve(undefined)
      const report = (): void => {
        clearTimeout(timer)
        resolve({ code, message: crashText(status, signal, stderr) })
      }
      const timer = setTimeout(report, child.stderr?.readable === true ? OUTPUT_MILLIS_MAX : 0)
      child.stderr?.once('end', report)
    })
  })
