import { spawn } from 'node:child_process'
import { mkdtempSync, readlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { root } from '../repository.ts'

const FOLDER = join(root, 'test/support/aws-cli')

/**
 * An `aws` that does what `aws` does, in a fifth of the time: the AWS CLI spends most of a call on loading its modules.
 * They are loaded once for the tests of a file, and each call runs in a fork of that process.
 * In another network namespace than ours, `aws` itself runs.
 */
export const preloadedAws = (aws: string, python: string): string => {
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
  return command
}
