import { spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, readlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { root } from '../repository.ts'

const FOLDER = join(root, 'test/support/aws-cli')

const pythonNamedBy = (script: string): string | undefined =>
  /^#!(\/\S*python[\d.]*)\s/.exec(readFileSync(script).subarray(0, 200).toString('latin1'))?.[1]

/** The Python that an `aws` runs with; of a shim of pyenv, that of the script behind it. */
const pythonOf = (aws: string): string | undefined => {
  const own = pythonNamedBy(aws)
  if (own !== undefined || !aws.includes('/shims/')) return own
  const { status, stdout } = spawnSync('pyenv', ['which', 'aws'], { encoding: 'utf8' })
  return status === 0 ? pythonNamedBy(stdout.trim()) : undefined
}

const made = new Map<string, string>()

/**
 * An `aws` that does what `aws` does, in a fifth of the time: the AWS CLI spends most of a call on loading its modules.
 * They are loaded once for the tests of a file, and each call runs in a fork of that process. An `aws` that is no Python
 * script is returned as it is. In another network namespace than ours, `aws` itself runs.
 */
export const preloadedAws = (aws: string): string => {
  const before = made.get(aws)
  if (before !== undefined) return before
  const python = pythonOf(aws)
  if (python === undefined || !existsSync('/proc/self/ns')) return aws
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-aws-cli-'))
  const [command, socket] = [join(folder, 'aws'), join(folder, 'socket')]
  const namespaces = ['net', 'mnt'].map((kind) => readlinkSync(`/proc/self/ns/${kind}`)).join(' ')
  const args = [python, '-IS', join(FOLDER, 'ask.py'), socket, aws, namespaces].map((word) => `'${word}'`)
  writeFileSync(command, `#!/bin/sh\nexec ${args.join(' ')} "$@"\n`, { mode: 0o755 })
  // It ends, and removes the folder, when this process ends and with it the pipe.
  const server = spawn(python, [join(FOLDER, 'serve.py'), socket], {
    stdio: ['pipe', 'ignore', 'inherit'],
    detached: true,
  })
  server.unref()
  if (server.stdin !== null && 'unref' in server.stdin) (server.stdin as { unref: () => void }).unref()
  made.set(aws, command)
  return command
}
