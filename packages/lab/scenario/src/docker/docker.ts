import { spawn } from 'node:child_process'
import { system, systemReason } from '@hsmlab/adapter-node/local'

/** A docker command failed. `message` has the reason. */
export class DockerFailure extends Error {}

/** Docker has started a container, but it does not work yet. */
export class ContainerNotBack extends DockerFailure {}

const ANSWER_MILLIS_MAX = 60_000

/** Runs the docker client with `input` on standard input, and resolves to its output. Rejects with a `DockerFailure`. */
export type Docker = (args: ReadonlyArray<string>, input?: string) => Promise<string>

/** Runs `docker` from the PATH in its own process group, so that Ctrl-C cannot interrupt the injection of a fault. */
export const dockerClient: Docker = (args, input = '') =>
  new Promise((resolve, reject) => {
    const child = spawn('docker', args, { ...system.processes.ownGroup, windowsHide: true })
    const late = setTimeout(() => child.kill('SIGKILL'), ANSWER_MILLIS_MAX)
    const printed = { output: '', errors: '' }
    child.stdout.setEncoding('utf8').on('data', (text: string) => (printed.output += text))
    child.stderr.setEncoding('utf8').on('data', (text: string) => (printed.errors += text))
    child.stdin.on('error', () => undefined).end(input)
    child.once('error', (cause) => {
      clearTimeout(late)
      reject(new DockerFailure(`docker cannot be started: ${systemReason(cause)}. Install it, or put it on the PATH.`))
    })
    child.once('close', (code) => {
      clearTimeout(late)
      if (code === 0) return resolve(printed.output.trim())
      const why =
        code === null ? `no answer within ${ANSWER_MILLIS_MAX / 1000} s` : printed.errors.trim() || `exit ${code}`
      reject(new DockerFailure(`docker ${args[0] ?? ''}: ${why}`))
    })
  })
