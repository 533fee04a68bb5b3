import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { clientOver, type Link, listenForLinks } from '@hsmlab/adapter-node/link'
import type { LinkState } from '@hsmlab/operator'
import type { SeenOperator } from '@hsmlab/operator'
import { LINK_METHODS, type LinkHello, type LinkMethods, type LocalClient, type LocalError } from '@hsmlab/operator-api'
import { inTime } from '@hsmlab/ports'
import { STREAMS } from './greet-operator.ts'
import { type Refusal, refusal } from './refusal.ts'
import type { Roster } from './roster.ts'

/** A peer that has connected, but is not admitted yet. */
export type Caller = Readonly<{
  hello: LinkHello
  address: string
  client: LocalClient<LinkMethods>
  /** Refuses the caller if another running process has the same title. */
  alone: () => Promise<E.Either<Refusal, void>>
}>

export type Admission = Readonly<{
  admit: (caller: Caller) => Promise<E.Either<LocalError, void>>
  /** Uses the greeting's stream after a service was welcomed. `drop` ends its link. */
  follow?: (caller: Caller, drop: () => void) => Promise<void>
}>

/** The links of the services to the operator, by their titles. */
export interface Links {
  readonly of: (title: string) => Link | undefined
  /** Milliseconds since a service lost its link; `Infinity` if it never had one. */
  readonly sinceLost: (title: string) => number
}

export type Hub = Links &
  Readonly<{
    port: number
    stateOf: (title: string) => LinkState
    /** The earlier operator to which a service had a link last. */
    predecessor: () => SeenOperator | undefined
    close: () => Promise<void>
  }>

/** A peer that does not identify itself within this time is disconnected. */
const HELLO_MILLIS_MAX = 10_000

/**
 * Listens for the services. `admit` accepts or refuses each caller. The link stays open for callers with the purpose `serve`. Left: the
 * system's error.
 */
export const openHub = async (
  at: Readonly<{ host: string | undefined; port: number }>,
  { certificate, privateKey }: Roster,
  { admit, follow }: Admission,
): Promise<E.Either<unknown, Hub>> => {
  const links = new Map<string, Readonly<{ link: Link; run: string }>>()
  const lostAt = new Map<string, number>()
  const states = new Map<string, LinkState>()
  const startMicros = systemClock.wallMicros()
  let predecessor: SeenOperator | undefined

  /** A process on a copy of a service's folder must not run while the original runs. */
  const alone = async ({ title, run }: LinkHello): Promise<E.Either<Refusal, void>> => {
    const other = links.get(title)
    if (other === undefined || other.run === run || !(await other.link.answers())) return E.right(undefined)
    const message = `${title} runs already, on ${other.link.address}. Stop it there first: hsmlab down`
    return refusal('AlreadyRunning', message)
  }

  const keep = async (
    { title, run, millisSincePing, operatorStartMicros = Infinity }: LinkHello,
    link: Link,
  ): Promise<void> => {
    const seenMicros = Math.round(systemClock.wallMicros() - (millisSincePing ?? Infinity) * 1000)
    if (seenMicros > (predecessor?.seenMicros ?? 0) && !states.has(title))
      predecessor = { startMicros: operatorStartMicros, seenMicros }
    links.get(title)?.link.close()
    links.set(title, { link, run })
    states.set(title, 'open')
    const ending = await link.closed
    if (links.get(title)?.link !== link) return
    links.delete(title)
    if (ending === 'closed') states.set(title, 'closed')
    lostAt.set(title, performance.now())
  }

  const accept = async (link: Link): Promise<void> => {
    const client = clientOver(link.open(STREAMS.greeting), LINK_METHODS)
    const greeting = await inTime(systemClock, HELLO_MILLIS_MAX, client.call('hello', {}))
    if (greeting === undefined || E.isLeft(greeting)) return link.close()
    const hello = greeting.right
    const caller = { hello, address: link.address, client, alone: () => alone(hello) }
    const verdict = await admit(caller)
    const isKept = E.isRight(verdict) && hello.purpose === 'serve'
    if (isKept) void keep(hello, link)
    const last = E.isLeft(verdict) ? client.call('refuse', verdict.left) : client.call('welcome', { startMicros })
    // The decision stands even if the caller does not confirm it. A broken link is removed when it closes.
    void (await inTime(systemClock, HELLO_MILLIS_MAX, last))
    if (!isKept) return link.close()
    await follow?.(caller, link.close)
    client.close()
  }

  const listening = await listenForLinks(at, { privateKey, certificates: certificate }, (link) => void accept(link))
  if (E.isLeft(listening)) return listening
  return E.right({
    ...listening.right,
    of: (title) => links.get(title)?.link,
    stateOf: (title) => states.get(title) ?? 'never-opened',
    predecessor: () => predecessor,
    sinceLost: (title) => performance.now() - (lostAt.get(title) ?? -Infinity),
  })
}
