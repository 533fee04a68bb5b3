import { inspect, isDeepStrictEqual } from 'node:util'
import type { ExecutionContext } from 'ava'
import type { FeedProblem } from '@hsmlab/operator-api'
import type { Bus } from '@hsmlab/ports'
import { memoryLogger } from '@hsmlab/ports/memory'
import { requireProgram } from '@hsmlab/ports/programs'
import * as E from 'fp-ts/lib/Either.js'
import { delay } from '../../src/connection.ts'
import { describeStartFailure, natsBus } from '../../src/index.ts'
import type { NatsBus } from '../../src/nats-bus.ts'
import type { NatsBusOptions } from '../../src/options.ts'
import { findNatsServer, type NatsServer, startNatsServer } from '../../src/testing/index.ts'
import type { NatsServerOptions } from '../../src/testing/nats-server.ts'

const binary = findNatsServer()

/** Wraps the body of a test that needs a real server. If no server is installed, the test is reported as skipped. */
export const withNats =
  (body: (t: ExecutionContext, binary: string) => Promise<void>) =>
  async (t: ExecutionContext): Promise<void> => {
    const found = requireProgram(t, 'nats-server of 2.10.23 or newer', () => binary)
    if (found !== undefined) await body(t, found)
  }

/** Starts a server for one test. */
export const serverFor = async (
  t: ExecutionContext,
  options: Omit<NatsServerOptions, 'binary'> = {},
): Promise<NatsServer> => {
  if (binary === undefined) throw new Error('wrap a test that starts a server in withNats')
  const server = await startNatsServer({ binary, ...options })
  t.teardown(server.stop)
  return server
}

export const optionsFor = (server: NatsServer): NatsBusOptions => ({
  servers: [server.url],
  monitors: [server.monitor],
  name: 'test',
  logger: memoryLogger(),
  connectWithinMillis: 2000,
})

export const openBus = async (server: NatsServer, options: Partial<NatsBusOptions> = {}): Promise<NatsBus> => {
  const opened = await natsBus({ ...optionsFor(server), ...options })
  if (E.isLeft(opened)) throw new Error(`the bus did not start: ${describeStartFailure(opened.left)}`)
  return opened.right
}

export const busFor = async (
  t: ExecutionContext,
  server: NatsServer,
  options: Partial<NatsBusOptions> = {},
): Promise<NatsBus> => {
  const bus = await openBus(server, options)
  t.teardown(bus.close)
  return bus
}

export const tagOf = <F extends { readonly _tag: string }>(result: E.Either<F, unknown>): string =>
  E.isLeft(result) ? result.left._tag : 'right'

/** Publishes, and returns the outcome as text: `right`, or the failure with its cause. */
export const publish = async (bus: Bus, ...args: Parameters<Bus['publish']>): Promise<string> => {
  const result = await bus.publish(...args)
  return E.isRight(result) ? 'right' : `${result.left._tag}: ${inspect(result.left.cause)}`
}

/** Follows a log up to the run that ends at `last`, and returns the end positions of the delivered runs. */
export const followUntil = (
  bus: Bus,
  log: Parameters<Bus['follow']>[0],
  from: number,
  last: number,
): Promise<ReadonlyArray<number>> =>
  new Promise((resolve) => {
    const got: number[] = []
    const stop = bus.follow(log, from, ({ to }) => {
      got.push(to)
      if (to === last) {
        stop()
        resolve(got)
      }
      return Promise.resolve()
    })
  })

const PROBLEMS_WITHIN_MILLIS = 60_000

/** Waits until the bus reports exactly these problems. */
export const untilProblems = async (bus: NatsBus, expected: ReadonlyArray<FeedProblem>): Promise<void> => {
  const deadline = performance.now() + PROBLEMS_WITHIN_MILLIS
  while (!isDeepStrictEqual(bus.feedProblems(), expected)) {
    if (performance.now() > deadline) throw new Error(`the bus reports ${JSON.stringify(bus.feedProblems())}`)
    await delay(50)
  }
}
