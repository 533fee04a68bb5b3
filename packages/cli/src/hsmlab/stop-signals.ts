import { EXIT } from './outcome.ts'

/** Handles SIGINT and SIGTERM. The first signal stops the instance gracefully. The second signal exits the process immediately. */
export type StopSignals = Readonly<{
  /** Resolves at the first signal. */
  first: Promise<void>
  isStopping: () => boolean
  /** Notes that the instance is already stopping, so that the next signal exits the process immediately. */
  stop: () => void
}>

/**
 * Installs the handlers immediately, so that a signal during startup is not lost. PID 1 in a container ignores signals that have no handler
 * (pid_namespaces(7)).
 */
export const watchStopSignals = (
  onStopSignal: (run: () => void) => void,
  exit: (code: number) => void = (code) => process.exit(code),
): StopSignals => {
  let stopping = false
  const stop = (): void => void (stopping = true)
  const first = new Promise<void>((resolve) =>
    onStopSignal(() => {
      if (stopping) exit(EXIT.interrupted)
      stop()
      resolve()
    }),
  )
  return { first, isStopping: () => stopping, stop }
}
