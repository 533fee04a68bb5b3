import { randomUUID } from 'node:crypto'
import { Resolver, TIMEOUT } from 'node:dns/promises'
import * as E from 'fp-ts/lib/Either.js'
import { type ServiceLink, dialLink, type LinkServers, servingLines } from '@hsmlab/adapter-node/link'
import {
  LINK_METHODS,
  type LinkHello,
  type LinkMethods,
  type LocalError,
  type LocalHandlers,
  type OperatorAddress,
  serveLocal,
} from '@hsmlab/operator-api'
import { addressText } from '../addresses/join-address.ts'

/** The names of the streams on a link. Streams to a service's sockets use the socket's file name. */
export const STREAMS = { greeting: 'greeting', methods: 'methods' } as const

export type GreetedLink = ServiceLink & Readonly<{ operatorStartMicros: number }>

export type GreetingOptions = Readonly<{
  operator: OperatorAddress
  hello: Omit<LinkHello, 'run'>
  /** Handlers for the credentials, files and records that the operator sends. */
  takes?: Partial<Pick<LocalHandlers<LinkMethods>, 'takeCredentials' | 'takeFile' | 'keep' | 'checkpoint'>>
  servers?: LinkServers
}>

/** docker-compose.yml gives the operator this name, on a network without NATS servers. */
export const COMPOSE_OPERATOR_HOST = 'operator.control'
const LOOKUP_MILLIS_MAX = 1000

/**
 * Docker forwards the name of a stopped container to the host's name servers. Without a network, the system's lookup then takes ten
 * seconds, and later lookups wait behind it. This query has a limit, and its own queue. Resolves to the address, to the name if only the
 * system may know it, or to `undefined` after a timeout.
 */
const lookUp = (host: string): Promise<string | undefined> =>
  new Resolver({ timeout: LOOKUP_MILLIS_MAX, tries: 1 }).resolve4(host).then(
    ([address = host]) => address,
    ({ code }: NodeJS.ErrnoException) => (code === TIMEOUT ? undefined : host),
  )

const RUN = randomUUID()

const unasked = async () => E.left({ code: 'NotAskedFor', message: 'This was not asked for.' })

/**
 * Connects to the operator and identifies this service. Right: the accepted link. Left: use `isRefusal` to distinguish a refusal from a
 * failure.
 */
export const greetOperator = async ({
  operator,
  hello,
  takes,
  servers,
}: GreetingOptions): Promise<E.Either<LocalError, GreetedLink>> => {
  const at = addressText(operator)
  const unreachable = (why: string) =>
    E.left({ code: 'OperatorUnreachable', message: `The operator at ${at} cannot be reached: ${why}.` })
  const host = operator.host === COMPOSE_OPERATOR_HOST ? await lookUp(operator.host) : operator.host
  if (host === undefined) return unreachable('its host name cannot be resolved')
  const { promise: decided, resolve: decide } = Promise.withResolvers<E.Either<LocalError, number>>()
  const handlers: LocalHandlers<LinkMethods> = {
    hello: async () => E.right({ ...hello, run: RUN }),
    takeCredentials: unasked,
    takeFile: unasked,
    keep: unasked,
    checkpoint: unasked,
    ...takes,
    refuse: async (why) => {
      decide(E.left(why))
      return E.right({})
    },
    welcome: async ({ startMicros = Number.MAX_SAFE_INTEGER }) => {
      decide(E.right(startMicros))
      return E.right({})
    },
  }
  const greeting = servingLines((lines) => serveLocal(LINK_METHODS, { handlers, ended: () => undefined }, lines))
  const dialed = await dialLink({ ...operator, host }, { ...servers, [STREAMS.greeting]: greeting })
  if (E.isLeft(dialed)) {
    if (dialed.left._tag === 'OperatorUnreachable') return unreachable(dialed.left.why)
    const message = `What answers at ${at} is not the operator of this instance. It may have been reset since.`
    return E.left({ code: 'OtherOperator', message })
  }
  const verdict = await Promise.race([decided, dialed.right.closed.then(() => unreachable('the connection broke'))])
  if (E.isRight(verdict)) return E.right({ ...dialed.right, operatorStartMicros: verdict.right })
  dialed.right.close()
  return verdict
}
