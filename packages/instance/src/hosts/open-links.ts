import { isIP } from 'node:net'
import * as E from 'fp-ts/lib/Either.js'
import { fingerprintOf } from '@hsmlab/adapter-node/link'
import { mutex } from '@hsmlab/event-sourcing'
import type { Hosts } from '@hsmlab/operator'
import type { OperatorAddress } from '@hsmlab/protocol/local'
import type { JoinAddress } from '../addresses/join-address.ts'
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

const latch = (): Readonly<{ opened: Promise<void>; open: () => void }> => {
  let open = (): void => undefined
  const opened = new Promise<void>((resolve) => (open = resolve))
  return { opened, open }
}

export type LinksOptions = Pick<HostsDeps, 'instance' | 'logger' | 'version' | 'settings' | 'shell' | 'home'> &
  Readonly<{
    /** The default is the loopback, at the port of the last start if it is free. */
    joinAt: JoinAddress | undefined
    /** Titles of services that have volumes of their own. */
    inContainers?: ReadonlyArray<string>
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
}>

/**
 * Opens the port that services dial. The keys of the instance must be on the disk. The callbacks of `options` may be called before this
 * resolves.
 */
export const openLinks = async (options: LinksOptions): Promise<E.Either<StartFailure, OpenLinks>> => {
  const { instance, joinAt, inContainers = [] } = options
  const read = await readRoster(instance.paths)
  if (E.isLeft(read)) return read
  const ledger = await openLedger(instance, options.logger).catch((cause: unknown) =>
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
  const [listening, started] = [latch(), latch()]
  const admission: Admission = {
    ...hosts,
    admit: async (caller) => {
      await (caller.hello.purpose === 'join' ? started : listening).opened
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
  listening.open()
  return E.right({
    hub,
    hosts,
    nearAddress: { ...operator(), host: isIP(host) === 0 ? LOOPBACK : host },
    roster: () => roster,
    members: () => membersOf(instance.services, roster),
    onChange: (listener) => void listeners.push(listener),
    acceptTokens: started.open,
  })
}
