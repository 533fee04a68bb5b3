/**
 * Aims a fault at one of the user's clients.
 *
 * hsmlab holds the next call that reaches an HSM, whoever makes it. The busiest client would thus take every fault. So all other clients
 * pause while a fault waits for its call, and the user's clients take turns from one fault to the next.
 */

import type { LoadClient } from '../file/scenario.ts'
import { isBackgroundClient, isOwnClient } from '../file/uses.ts'
import { type LoadGate, loadGate } from './gate.ts'

/** `paused` resolves when the calls of the other clients have ended. */
export type Turn = Readonly<{ paused: Promise<unknown>; end: () => void }>

export type ClientTurns = Readonly<{
  /** The gate of one client. It is closed while the whole load is paused, and during the turn of another client. */
  gateOf: (client: number) => LoadGate
  /** Pauses all clients but the user's client that is next. */
  begin: () => Turn
  /** For each client, the times in which it waited for another one. */
  pauses: () => ReadonlyArray<ReturnType<LoadGate['pauses']>>
}>

export const clientTurns = (load: ReadonlyArray<LoadClient>, whole: LoadGate, now: () => number): ClientTurns => {
  const clients = load.map((client) => ({ client, gate: loadGate(now), turns: 0 }))
  const isRunning = ({ start = 0, stop = Infinity }: LoadClient): boolean => start <= now() && now() < stop
  return {
    pauses: () => clients.map(({ gate }) => gate.pauses()),
    gateOf: (client) => {
      const own = clients[client]?.gate
      if (own === undefined) return whole
      return {
        ...own,
        isClosed: () => whole.isClosed() || own.isClosed(),
        opened: () => whole.opened().then(own.opened),
        track: (call) => whole.track(own.track(call)),
      }
    },
    begin: () => {
      const [next] = clients
        .filter(({ client }) => isOwnClient(client) && isRunning(client))
        .toSorted((a, b) => a.turns - b.turns)
      if (next === undefined) return { paused: Promise.resolve(), end: () => undefined }
      next.turns += 1
      const others = clients.filter(
        (each) => each !== next && (isOwnClient(each.client) || isBackgroundClient(each.client)),
      )
      return {
        paused: Promise.all(others.map(({ gate }) => gate.close())),
        end: () => others.forEach(({ gate }) => gate.open()),
      }
    },
  }
}
