import { once } from 'node:events'
import * as E from 'fp-ts/lib/Either.js'

/** No parent process kills a service that stops by itself, so it exits after this time whatever is still open. */
const STOP_MILLIS_MAX = 10_000

/** A running service, with its graceful shutdown. */
export type RunningService = Readonly<{
  /** The URL of the AWS API, if the service serves it. */
  endpoint?: string | undefined
  /** Resolves with the reason if the operator refuses this process. */
  refused?: Promise<string>
  stop: () => Promise<void>
}>

/**
 * Starts a service and runs it until SIGTERM, SIGINT, the exit of its parent, or a refusal by the operator. If startup fails, the error is
 * written to standard error and the process exits with status 1. Otherwise, returns the exit status after the service has stopped.
 */
export const runService = async (
  name: string,
  start: () => Promise<E.Either<string, RunningService>>,
): Promise<number> => {
  process.umask(0o077)
  // The first process of a container ignores signals without a handler, and a start may wait for other containers without a limit.
  const abort = (): void => process.exit(0)
  if (process.pid === 1) process.once('SIGTERM', abort)
  const started = await start()
  process.off('SIGTERM', abort)
  if (E.isLeft(started)) {
    process.stderr.write(`${name}: ${started.left}\n`)
    // Resources that are already open, such as a connection that reconnects forever, would keep the process alive.
    process.exit(1)
  }
  // Tell the parent process over the IPC channel, if there is one.
  process.send?.({ endpoint: started.right.endpoint })
  const ended = process.connected ? once(process, 'disconnect') : new Promise(() => undefined)
  const { refused = new Promise<never>(() => undefined) } = started.right
  const why = await Promise.race([once(process, 'SIGTERM'), once(process, 'SIGINT'), ended, refused])
  if (typeof why === 'string') process.stderr.write(`${name}: ${why}\n`)
  const isRefused = typeof why === 'string'
  if (isRefused || (process.send !== undefined && !process.connected))
    setTimeout(() => process.exit(1), STOP_MILLIS_MAX).unref()
  await started.right.stop()
  // A connection that is still being dialed would keep the process alive.
  if (isRefused) process.exit(1)
  // The listener for `disconnect` keeps the channel open, and the channel keeps the process alive.
  if (process.connected) process.disconnect?.()
  return 0
}
