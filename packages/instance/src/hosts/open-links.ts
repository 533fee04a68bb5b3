import { isIP } from 'node:net'
import * as E from 'fp-ts/lib/Either.js'
import { systemClock } from '@hsmlab/adapter-node'
import { clientOver, fingerprintOf } from '@hsmlab/adapter-node/link'
import { mutex } from '@hsmlab/base'
import type { Hosts } from '@hsmlab/operator'
import { LINK_METHODS, type OperatorAddress } from '@hsmlab/operator-api'
import { inTime } from '@hsmlab/ports'
import type { JoinAddress } from '../addresses/join-address.ts'
import { STREAMS } from '../link/greet-operator.ts'
import { type Admission, type Hub, openHub } from '../link/hub.ts'
import { readRoster, type Roster, writeRoster } from '../link/roster.ts'
import type { StartFailure } from '../start-failure.ts'
import { type Ledger, openLedger } from '../watermarks/ledger.ts'
import type { HostsDeps } from './hosts-deps.ts'
import { openHosts } from './hosts.ts'
import { type Member, membersOf } from './members.ts'

/** The default port at which other hosts and containers reach the operator. */
export const JOIN_PORT = 4582
const LOOPBACK = '127.0.0.1'

export type LinksOptions = Pick<
  HostsDeps,
  'instance' | 'logger' | 'version' | 'settings' | 'shell' | 'home' | 'inContainers'
> &
  Readonly<{
    /** The default is the loopback, at the port of the last start if it is free. */
    joinAt: JoinAddress | undefined
  }>

/** The operator's view of services that run as separate processes. */
export type OpenLinks = Readonly<{
  hub: Hub
  hosts: Hosts
  /** The operator's address for services on this host. */
  nearAddress: OperatorAddress
  roster: () => Roster
  members: () => ReadonlyArray<Member>
  /** Calls back when a service has joined, moved or been forgotten. */
  onChange: (listener: () => void) => void
  /** Starts to accept tokens. Joining hosts wait for this call, which follows the start of the local services. */
  acceptTokens: () => void
  /** Compose stops the operator first, so it collects the last watermarks of the containers itself. */
  pollLast: () => Promise<void>
}>

/** The longest time that an unresponsive container can delay the operator's stop. */
const LAST_POLL_MILLIS_MAX = 3000

const pollLast = async (ledger: Ledger, hub: Hub, titles: ReadonlyArray<string>): Promise<void> => {
  if (titles.length === 0) return
  // On a full disk the current run goes on.
  await ledger.nextRun().catch(() => undefined)
  const polls = titles.map(async (title) => {
    const link = hub.of(title)
    const answer =
      link && (await clientOver(link.open(STREAMS.greeting), LINK_METHODS).call('checkpoint', await ledger.copies()))
    if (answer !== undefined && E.isRight(answer)) await ledger.advance(title, answer.right)
  })
  await inTime(systemClock, LAST_POLL_MILLIS_MAX, Promise.all(polls))
}

/**
 * Opens the port that services dial. The keys of the instance must be on the disk. The callbacks of `options` may be called before this
 * resolves.
 */
export const openLinks = async (options: LinksOptions): Promise<E.Either<StartFailure, OpenLinks>> => {
  const { instance, joinAt, inContainers = [] } = options
  const read = await readRoster(instance.paths)
  if (E.isLeft(read)) return read
  const ledger = await openLedger(instance, options.logger, inContainers.length > 0).catch((cause: unknown) =>
    E.left<StartFailure, Ledger>({ _tag: 'FolderUnavailable', path: instance.paths.root, cause }),
  )
  if (E.isLeft(ledger)) return ledger
  let roster = read.right
  const listeners: Array<() => void> = []
  const notify = (): void => {
    for (const listener of listeners) listener()
  }
  const keep = async (next: Roster): Promise<void> => {
    await writeRoster(instance.paths, next, inContainers)
    const hasChanged = next.joined !== roster.joined
    roster = next
    if (hasChanged) notify()
  }

  const host = joinAt?.host ?? LOOPBACK
  const operator = (): OperatorAddress => ({ host, port: hub.port, fingerprint: fingerprintOf(roster.certificate) })
  const inTurn = mutex()
  const hosts = openHosts({
    ...options,
    roster: () => roster,
    keep,
    notify,
    inTurn,
    ledger: ledger.right,
    links: () => hub,
    operator,
  })
  const [listening, started] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  const admission: Admission = {
    ...hosts,
    admit: async (caller) => {
      await (caller.hello.purpose === 'join' ? started : listening).promise
      return hosts.admit(caller)
    },
  }
  // A name may stand for several addresses, or for one that a router translates.
  const listenAt = (port: number) => openHub({ host: isIP(host) === 0 ? undefined : host, port }, roster, admission)
  const port = joinAt === undefined ? roster.port : (joinAt.port ?? JOIN_PORT)
  let opened = await listenAt(port)
  if (E.isLeft(opened) && joinAt === undefined) opened = await listenAt(0)
  if (E.isLeft(opened)) return E.left({ _tag: 'JoinPortUnavailable', host, port, cause: opened.left })
  const hub: Hub = opened.right
  try {
    await keep({ ...roster, port: hub.port })
  } catch (cause) {
    await hub.close()
    return E.left({ _tag: 'FolderUnavailable', path: instance.paths.root, cause })
  }
  listening.resolve()
  return E.right({
    hub,
    hosts,
    nearAddress: { ...operator(), host: isIP(host) === 0 ? LOOPBACK : host },
    roster: () => roster,
    members: () => membersOf(instance.services, roster),
    onChange: (listener) => void listeners.push(listener),
    acceptTokens: started.resolve,
    pollLast: () => pollLast(ledger.right, hub, inContainers),
  })
}
