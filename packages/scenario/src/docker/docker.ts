import { spawn } from 'node:child_process'
import { system, systemReason } from '@hsmlab/adapter-node/local'

/** docker cannot do what was asked. `message` has the reason. */
export class DockerFailure extends Error {}

const ANSWER_MILLIS_MAX = 60_000

/** Runs docker's client, and resolves to its output. `input` is what it reads. Rejects with a `DockerFailure`. */
export type Docker = (words: ReadonlyArray<string>, input?: string) => Promise<string>

/** The `docker` on the PATH. It has a process group of its own, so that Ctrl-C does not leave a fault half done. */
export const dockerClient: Docker = (words, input = '') =>
  new Promise((resolve, reject) => {
    const child = spawn('docker', words, { ...system.processes.ownGroup, windowsHide: true })
    const late = setTimeout(() => child.kill('SIGKILL'), ANSWER_MILLIS_MAX)
    const said = { output: '', errors: '' }
    child.stdout.setEncoding('utf8').on('data', (text: string) => (said.output += text))
    child.stderr.setEncoding('utf8').on('data', (text: string) => (said.errors += text))
    child.stdin.on('error', () => undefined).end(input)
    child.once('error', (cause) => {
      clearTimeout(late)
      reject(new DockerFailure(`docker cannot be started: ${systemReason(cause)}. Install it, or put it on the PATH.`))
    })
    child.once('close', (code) => {
      clearTimeout(late)
      if (code === 0) return resolve(said.output.trim())
      const why =
        code === null ? `no answer within ${ANSWER_MILLIS_MAX / 1000} s` : said.errors.trim() || `exit ${code}`
      reject(new DockerFailure(`docker ${words[0] ?? ''}: ${why}`))
    })
  })
