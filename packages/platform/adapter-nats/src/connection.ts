import type { Unsubscribe } from '@hsmlab/ports'
import * as E from 'fp-ts/lib/Either.js'
import {
  AuthorizationError,
  connect,
  type ConnectionOptions,
  type NatsConnection,
  PermissionViolationError,
  type ServerInfo,
  UserAuthenticationExpiredError,
} from '@nats-io/transport-node'
import { CONNECT_WITHIN_MILLIS, inboxOf, type NatsBusOptions } from './options.ts'
import { type LastingRefusals, lastingRefusals } from './lasting-refusals.ts'
import { findLimit } from './limits.ts'
import { member } from './member.ts'
import { probeTls, readGreetingError } from './probe-tls.ts'
import { credentialsRefusal, refusalText } from './refusal.ts'
import { securityOptions } from './security-options.ts'
import type { NatsStartFailure } from './start-failure.ts'

/** A connection to one of the servers, with its current state. */
export type Connection = Readonly<{
  nats: NatsConnection
  /** Messages that are published while this is false are lost without an error. */
  isUp: () => boolean
  /** The host and port of the current server, or of the one that was lost. */
  lastServer: () => string
  /** Whether the connection has been down for long enough to try every server. */
  hasTriedAll: () => boolean
  /** Calls back each time the connection breaks. */
  onLost: (run: () => void) => Unsubscribe
  /** Resolves with true once connected, or with false after `millis` or when the connection is closed permanently. */
  untilUp: (millis: number) => Promise<boolean>
  /** The limits that the server has reported on this connection, or to the feed that uses it. */
  refusals: LastingRefusals
  close: () => Promise<void>
}>

const RETRY_MILLIS = 250
const DIAL_MILLIS_MAX = 3000
const CLOSE_MILLIS_MAX = 1000
/** A server reports each message that it refuses, and none that it accepts. */
const MESSAGE_REFUSAL_MILLIS = 30_000

const isCredentialsRefusal = (cause: unknown): boolean =>
  cause instanceof AuthorizationError || cause instanceof UserAuthenticationExpiredError

/**
 * By default, the client gives up after ten attempts and detects an unresponsive server after four minutes. With these options, it retries
 * forever and detects such a server within nine seconds.
 */
const clientOptions = (options: NatsBusOptions): ConnectionOptions => ({
  servers: [...options.servers],
  name: options.name,
  inboxPrefix: inboxOf(options.name),
  ignoreClusterUpdates: true,
  // The first server in the list is the nearest.
  noRandomize: true,
  ignoreAuthErrorAbort: true,
  maxReconnectAttempts: -1,
  reconnectTimeWait: RETRY_MILLIS,
  reconnectJitter: RETRY_MILLIS,
  reconnectJitterTLS: RETRY_MILLIS,
  pingInterval: 3000,
  maxPingOut: 2,
  timeout: DIAL_MILLIS_MAX,
  noAsyncTraces: true,
  ...securityOptions(options),
})

export const delay = (millis: number): Promise<void> => new Promise((resolve) => void setTimeout(resolve, millis))

/** Reads a server's current greeting over a new connection. Returns `undefined` if the connection fails. */
export const readGreeting = async (options: NatsBusOptions, server: string): Promise<ServerInfo | undefined> => {
  try {
    const nats = await connect({ ...clientOptions({ ...options, servers: [server] }), reconnect: false })
    const { info } = nats
    await nats.close()
    return info
  } catch {
    return undefined
  }
}

/** Returns `undefined` if no server refuses the connection, so that a later attempt may succeed. */
const refusedBy = async (options: NatsBusOptions, cause: unknown): Promise<NatsStartFailure | undefined> => {
  const { servers } = options
  if (isCredentialsRefusal(cause)) {
    return { _tag: 'NatsRefused', servers, refusal: credentialsRefusal(options, Date.now()) }
  }
  if (member(cause, 'cause', 'code') === 'ECONNREFUSED') return undefined
  // The client reports the failure of the last server that it has tried.
  const last = servers.slice(-1)
  const refusal = await probeTls(last[0] ?? '', options)
  return refusal && { _tag: 'NatsRefused', servers: last, refusal }
}

const CUT_OFFS_MAX = 20

/** Retries until a server is reachable, because services start in any order. */
const dial = async (options: NatsBusOptions): Promise<E.Either<NatsStartFailure, NatsConnection>> => {
  const deadline = performance.now() + (options.connectWithinMillis ?? CONNECT_WITHIN_MILLIS)
  const { servers } = options
  for (let cutOffs = 0; ;) {
    try {
      return E.right(await connect(clientOptions(options)))
    } catch (cause) {
      const isCutOff = ['EPIPE', 'ECONNRESET'].includes(String(member(cause, 'code')))
      // A server closes the connection after its error. If a write fails before the client has read that error, it dials again at once.
      if (isCutOff && (cutOffs += 1) <= CUT_OFFS_MAX) continue
      cutOffs = 0
      const refusal = findLimit((isCutOff ? await readGreetingError(servers.at(-1) ?? '') : undefined) ?? cause)
      const limited = refusal && ({ _tag: 'NatsLimitReached', server: servers.join(', '), refusal } as const)
      // Another service may hold the last connection only for a moment.
      const refused = refusal?.limit === 'max_connections' ? undefined : (limited ?? (await refusedBy(options, cause)))
      if (refused !== undefined) return E.left(refused)
      if (performance.now() + RETRY_MILLIS > deadline)
        return E.left(limited ?? { _tag: 'NatsUnreachable', servers, cause })
      await delay(RETRY_MILLIS)
    }
  }
}

const watched = (nats: NatsConnection, options: NatsBusOptions): Connection => {
  const { logger } = options
  let up = true
  let closed = false
  let [lastServer, lostAtMillis] = [nats.getServer(), 0]
  const refusals = lastingRefusals(logger, () => lastServer)
  const lostListeners = new Set<() => void>()
  const upListeners = new Set<() => void>()

  const callAll = (listeners: ReadonlySet<() => void>): void => {
    for (const run of listeners) run()
  }
  const lose = (): void => {
    if (up) lostAtMillis = performance.now()
    up = false
    callAll(lostListeners)
  }

  const watch = async (): Promise<void> => {
    /** Each attempt to reconnect fails with the same error. */
    let lastError = ''
    for await (const status of nats.status()) {
      if (status.type === 'disconnect') {
        if (up) logger.log('warn', 'NATS connection lost', { server: status.server })
        lose()
      }
      if (status.type === 'reconnect') {
        up = true
        lastServer = nats.getServer()
        lastError = ''
        refusals.clear('connection')
        logger.log('info', 'NATS connection is back', { server: status.server })
        callAll(upListeners)
      }
      if (status.type !== 'error') continue
      const { error: cause } = status
      const refusal = findLimit(cause)
      if (refusal !== undefined) {
        const isOfMessage =
          cause instanceof PermissionViolationError ? cause.operation === 'publish' : refusal.limit === 'max_payload'
        if (isOfMessage) refusals.note('messages', refusal, MESSAGE_REFUSAL_MILLIS)
        else if (!up) refusals.note('connection', refusal, 2 * DIAL_MILLIS_MAX * options.servers.length)
        // A refused subscription is missing until the next connection.
        else refusals.note('connection', refusal)
        continue
      }
      const error = isCredentialsRefusal(cause)
        ? `It ${refusalText(credentialsRefusal(options, Date.now()))}`
        : cause.message
      if (error !== lastError) logger.log('warn', 'NATS server reports an error', { error })
      lastError = error
    }
  }
  const untilClosed = async (): Promise<void> => {
    await Promise.all([watch(), nats.closed()])
    closed = true
    lose()
    callAll(upListeners)
  }
  void untilClosed()

  return {
    nats,
    refusals,
    isUp: () => up && !nats.isClosed(),
    lastServer: () => lastServer,
    hasTriedAll: () => !up && performance.now() - lostAtMillis > options.servers.length * DIAL_MILLIS_MAX,
    onLost: (run) => {
      lostListeners.add(run)
      return () => void lostListeners.delete(run)
    },
    untilUp: (millis) =>
      new Promise((resolve) => {
        if (up || closed) return resolve(up && !closed)
        const done = (): void => {
          clearTimeout(timer)
          upListeners.delete(done)
          resolve(up && !closed)
        }
        const timer = setTimeout(done, millis)
        upListeners.add(done)
      }),
    close: async () => {
      if (nats.isClosed()) return
      // Draining sends the buffered messages, but it waits for a server that may be down, and rejects if the connection breaks.
      let timer: NodeJS.Timeout | undefined
      const late = new Promise((resolve) => {
        timer = setTimeout(resolve, CLOSE_MILLIS_MAX)
      })
      await Promise.race([up ? nats.drain().catch(() => undefined) : nats.close(), late])
      clearTimeout(timer)
      if (!nats.isClosed()) await nats.close()
    },
  }
}

/** Connects, and from then on reconnects for ever. */
export const openConnection = async (options: NatsBusOptions): Promise<E.Either<NatsStartFailure, Connection>> => {
  const nats = await dial(options)
  return E.isLeft(nats) ? nats : E.right(watched(nats.right, options))
}
