import { isatty } from 'node:tty'
import { endOnBrokenPipe, openTerminal } from '@hsmlab/adapter-node/local'
import { launchPrivateHost } from '@hsmlab/instance'

const hasTerminal = process.platform !== 'win32' && [0, 1, 2].some(isatty)

const ask = async (question: string): Promise<string | undefined> => {
  const terminal = openTerminal({ input: process.stdin, output: process.stderr })
  const answer = await terminal.readLine(question)
  terminal.close()
  return answer._tag === 'line' ? answer.text : undefined
}

const command = process.argv.slice(2, 4).join(' ')
const disturbsInstance = /^(bench|learn|chaos run|backup restore)( |$)/.test(command)
/** An instance, or a run that disturbs one. Both must clean up when their terminal closes, and must then exit. */
const mustCleanUp = disturbsInstance || /^(up|join)( |$)/.test(command)

/** At its exit, Node restores the mode of its terminal, and aborts if that is gone. The signal's default action skips that. */
const endByHangUp = (): void => {
  if (hasTerminal) process.on('exit', () => process.removeAllListeners('SIGHUP').kill(process.pid, 'SIGHUP'))
}

const stopHandlers: Array<() => void> = []
let isStopping = false

/** A terminal or a pipe that closes gives several errors and signals, and a second stop would cut the first one short. */
const stopOnce = (): void => {
  if (isStopping) return
  isStopping = true
  for (const run of stopHandlers) run()
}

/** A run whose output nobody gets stops as after Ctrl-C. */
const onOutputLost = (code: number): void => {
  if (!disturbsInstance || stopHandlers.length === 0) process.exit(code)
  process.on('exit', () => (process.exitCode ||= code))
  stopOnce()
}

const onStopSignal = (run: () => void): void => {
  stopHandlers.push(run)
  for (const name of ['SIGINT', 'SIGTERM', 'SIGBREAK']) process.on(name, run).on(name, () => (isStopping = true))
  if (mustCleanUp) process.on('SIGHUP', stopOnce).once('SIGHUP', endByHangUp)
  // Windows has no signal by which a parent asks its child to stop.
  process.on('message', (message) => message === 'stop' && run())
  process.channel?.unref()
}

/** Long enough for a process without leftover work to exit by itself. */
const EXIT_MILLIS = 200

/** Ends a process whose command has finished, even if a timer or a socket is left. Its output is flushed first. */
const exitSoon = (): void => {
  const exit = (): void => void process.stdout.write('', () => process.stderr.write('', () => process.exit()))
  setTimeout(exit, EXIT_MILLIS).unref()
}

const main = async (args: ReadonlyArray<string>): Promise<number> => {
  // Started first, so that the host and the command line load at the same time.
  const needsHost = args[0] === 'run' ? args.includes('--') : args[0] === 'temporary' && !process.env['HSMLAB_RUN']
  const hostForRun = needsHost ? launchPrivateHost() : undefined
  try {
    const { runHsmlab } = await import('./hsmlab/program/run.ts')
    endOnBrokenPipe(process.stdout, onOutputLost)
    // The process must outlive a message that its full disk or its closed terminal does not take.
    if (mustCleanUp) process.stderr.on('error', () => undefined)
    return await runHsmlab(args, {
      environment: process.env,
      output: process.stdout,
      errors: process.stderr,
      input: () => process.stdin,
      ...(process.stdin.isTTY && process.stderr.isTTY ? { ask } : {}),
      onStopSignal,
      hostForRun,
    })
  } finally {
    // The host is still running only if the arguments were refused. It has no files before its first instance.
    hostForRun?.child.kill('SIGKILL')
    if (mustCleanUp) exitSoon()
  }
}

export const exitCode = main(process.argv.slice(2))
