import { spawn } from 'node:child_process'

export type LastWill = Readonly<{
  /** Sets `$pid` for the script. A SIGKILL between the start of that process and this call leaves it running. */
  concerns: (pid: number) => void
  revoke: () => void
}>

const REVOKED = 'revoked'

/**
 * Has a shell run `script`, with `args` as $1 and so on, if this process ends, also by SIGKILL. Call it before you make
 * what the script removes: the shell takes milliseconds to start.
 */
export const lastWill = (script: string, ...args: ReadonlyArray<string>): LastWill => {
  const waiting = `while read -r line; do [ "$line" = ${REVOKED} ] && exit; pid=$line; done`
  const watcher = spawn('/bin/sh', ['-c', `pid=; ${waiting}; ${script}`, 'sh', ...args], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  })
  for (const each of [watcher, watcher.stdin]) each.on('error', () => undefined)
  return {
    concerns: (pid) => void watcher.stdin.write(`${pid}\n`),
    revoke: () => void watcher.stdin.end(`${REVOKED}\n`),
  }
}
