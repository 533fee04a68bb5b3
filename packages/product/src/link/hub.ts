import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { clientOver, type Link, listenForLinks } from '@hsmlab/adapter-node/link'
import { inTime } from '@hsmlab/ports'
import {
  LINK_METHODS,
  type LinkHello,
  type LinkMethods,
  type LocalClient,
  type LocalError,
} from '@hsmlab/protocol/local'
import { STREAMS } from './greet-operator.ts'
import type { Roster } from './roster.ts'

/** Somebody who has dialed, and is not known yet. */
export type Caller = Readonly<{ hello: LinkHello; address: string; client: LocalClient<LinkMethods> }>

/** The links of the services to the operator, by their titles. */
export interface Links {
  readonly of: (title: string) => Link | undefined
  /** Milliseconds since a service lost its link; `Infinity` if it never had one. */
  readonly sinceLost: (title: string) => number
}

export type Hub = Links & Readonly<{ port: number; close: () => Promise<void> }>

/** Whoever does not say in this time who it is, is dropped. */
const HELLO_MILLIS_MAX = 10_000

/**
 * Listens for the services. `admit` decides on each caller; the link of one that has come to serve is then kept. Left: the
 * system's error.
 */
export const openHub = async (
  at: Readonly<{ host: string | undefined; port: number }>,
  { certificate, privateKey }: Roster,
  admit: (caller: Caller) => Promise<E.Either<LocalError, void>>,
): Promise<E.Either<unknown, Hub>> => {
  const links = new Map<string, Readonly<{ link: Link; run: string }>>()
  const lostAt = new Map<string, number>()

  /** A copy of a service's folder must not run beside the service. */
  const alone = async ({ purpose, title, run }: LinkHello): Promise<E.Either<LocalError, void>> => {
    const other = purpose === 'join' ? undefined : links.get(title)
    if (other === undefined || other.run === run || !(await other.link.answers())) return E.right(undefined)
    const message = `${title} runs already, on ${other.link.address}. Stop it there first: hsmlab down`
    return E.left({ code: 'AlreadyRunning', message })
  }

  const keep = async ({ title, run }: LinkHello, link: Link): Promise<void> => {
    links.get(title)?.link.close()
    links.set(title, { link, run })
    await link.closed
    if (links.get(title)?.link !== link) return
    links.delete(title)
    lostAt.set(title, performance.now())
  }

  const accept = async (link: Link): Promise<void> => {
    const client = clientOver(link.open(STREAMS.greeting), LINK_METHODS)
    const told = await inTime(systemClock, HELLO_MILLIS_MAX, client.call('hello', {}))
    if (told === undefined || E.isLeft(told)) return link.close()
    const hello = told.right
    const admitted = await admit({ hello, address: link.address, client })
    const verdict = E.isLeft(admitted) ? admitted : await alone(hello)
    const isKept = E.isRight(verdict) && hello.purpose === 'serve'
    if (isKept) void keep(hello, link)
    const last = E.isLeft(verdict) ? client.call('refuse', verdict.left) : client.call('welcome', {})
    await inTime(systemClock, HELLO_MILLIS_MAX, last)
    if (isKept) client.close()
    else link.close()
  }

  const listening = await listenForLinks(at, { privateKey, certificates: certificate }, (link) => void accept(link))
  if (E.isLeft(listening)) return listening
  return E.right({
    ...listening.right,
    of: (title) => links.get(title)?.link,
    sinceLost: (title) => performance.now() - (lostAt.get(title) ?? -Infinity),
  })
}
