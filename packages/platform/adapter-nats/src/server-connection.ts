import type { FeedProblem } from '@hsmlab/operator-api'
import type { Logger } from '@hsmlab/ports'
import * as E from 'fp-ts/lib/Either.js'
import { type Connection, delay, openConnection } from './connection.ts'
import { limitProblem } from './lasting-refusals.ts'
import type { NatsBusOptions } from './options.ts'
import { retryAfterStall } from './retry-after-stall.ts'
import { describeStartFailure, type NatsStartFailure } from './start-failure.ts'

/** The connection to one server, and whether it is currently usable. */
export interface ServerConnection {
  readonly server: string
  /** Undefined until the first successful connection. */
  readonly connection: () => Connection | undefined
  /** Whether the connection is up and the server responds. */
  readonly isOpen: () => boolean
  /** The limits of this server that the connection has reached. */
  readonly problems: () => ReadonlyArray<FeedProblem>
  readonly close: () => Promise<void>
}

/** The interval between liveness probes in milliseconds, and the number of probes that a server may miss. */
const PROBE_MILLIS = 100
const UNANSWERED_MAX = 3
/** The interval for a single server, with no other to switch to, and for an idle bus, whose probes would be most of its work. */
const SLOW_PROBE_MILLIS = 500
const RETRY_MILLIS = 500

/**
 * Connects to a server and reconnects forever. `first` resolves when the first attempt has finished. An unresponsive server is detected
 * within half a second while `isBusy`, otherwise within a second, or within three seconds if it is the only server.
 * Pauses of this process do not count as missed probes.
 */
export const connectToServer = (
  options: NatsBusOptions,
  server: string,
  check: (connection: Connection) => E.Either<NatsStartFailure, void>,
  changed: () => void,
  isBusy: () => boolean,
): Readonly<{ lane: ServerConnection; first: Promise<E.Either<NatsStartFailure, void>> }> => {
  let connection: Connection | undefined
  let closed = false
  let unanswered = 0
  let wasOpen = false
  /** Why there is no first connection yet. */
  let failure: NatsStartFailure | undefined

  const isOpen = (): boolean => connection?.isUp() === true && unanswered <= UNANSWERED_MAX
  const reportChange = (): void => {
    if (isOpen() === wasOpen) return
    wasOpen = !wasOpen
    changed()
  }

  const attempt = async (): Promise<E.Either<NatsStartFailure, void>> => {
    const opened = await openConnection({ ...options, servers: [server] })
    if (E.isLeft(opened)) return opened
    const checked = check(opened.right)
    if (E.isLeft(checked) || closed) {
      await opened.right.close()
      return checked
    }
    connection = opened.right
    connection.onLost(reportChange)
    unanswered = 0
    reportChange()
    return E.right(undefined)
  }

  const probe = async (): Promise<void> => {
    while (!closed) {
      await delay(PROBE_MILLIS)
      const isUrgent = options.servers.length > 1 && (unanswered > 0 || isBusy())
      if (!isUrgent) await delay(SLOW_PROBE_MILLIS - PROBE_MILLIS)
      if (connection?.isUp() !== true) continue
      unanswered += 1
      const answered = (): void => {
        unanswered = 0
        reportChange()
      }
      connection.nats.flush().then(answered, () => undefined)
      reportChange()
    }
  }

  const keepTrying = async (): Promise<void> => {
    while (connection === undefined && !closed) {
      await delay(RETRY_MILLIS)
      const before = failure
      const tried = await attempt()
      failure = E.isLeft(tried) ? tried.left : undefined
      if (failure !== undefined && failure._tag !== before?._tag)
        options.logger.log('warn', 'a NATS server cannot be used yet', { error: describeStartFailure(failure) })
    }
  }

  const first = retryAfterStall(attempt)
  void first.then(keepTrying)
  void probe()
  return {
    first,
    lane: {
      server,
      connection: () => connection,
      isOpen,
      problems: () =>
        failure?._tag === 'NatsLimitReached'
          ? [limitProblem(server, failure.refusal)]
          : (connection?.refusals.problems() ?? []),
      close: async () => {
        closed = true
        await connection?.close()
      },
    },
  }
}

/** Logs when a server becomes reachable or unreachable. */
export const reachabilityLog = (logger: Logger, connections: () => ReadonlyArray<ServerConnection>): (() => void) => {
  let before = ''
  return () => {
    const open = connections().filter((lane) => lane.isOpen())
    const now = open.map(({ server }) => server).join(' ')
    if (now !== before) logger.log('info', 'the reachable NATS servers have changed', { servers: now })
    before = now
  }
}
