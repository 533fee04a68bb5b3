import { type Datagrams, MESSAGE_BYTES_MAX, type Subject } from '@hsmlab/ports'
import { happenIn, type Participant, type Wire } from './wire.ts'

type Listener = Readonly<{ participant: Participant; receive: (message: Uint8Array) => void }>

/** One-way messages. Each copy has its own delay, or is lost. */
export const seededDatagrams = (wire: Wire): ((participant: Participant) => Datagrams) => {
  const listenersAt = new Map<Subject, Set<Listener>>()

  const deliver = (from: Participant, to: Subject, listeners: Set<Listener>, listener: Listener, bytes: Uint8Array) => {
    if (!listeners.has(listener) || !listener.participant.alive) return
    wire.delivered({ kind: 'datagram', from: from.name, to: listener.participant.name, subject: to, message: bytes })
    try {
      listener.receive(bytes)
    } catch {
      // An exception in one receiver must reach neither the sender nor the next receiver.
    }
  }

  return (participant) => ({
    send: (to, message) => {
      const listeners = listenersAt.get(to)
      if (listeners === undefined || !participant.alive || message.length > MESSAGE_BYTES_MAX) return
      for (const listener of listeners) {
        for (const delay of wire.network.transit(participant.zone, listener.participant.zone, message.length)) {
          const bytes = wire.network.deliverable(participant.zone, listener.participant.zone, message)
          wire.clock.after(delay, () =>
            happenIn(listener.participant, () => deliver(participant, to, listeners, listener, bytes)),
          )
        }
      }
    },
    listen: (at, receive) => {
      const listener = { participant, receive }
      const listeners = listenersAt.getOrInsert(at, new Set()).add(listener)
      return () => {
        listeners.delete(listener)
        if (listeners.size === 0 && listenersAt.get(at) === listeners) listenersAt.delete(at)
      }
    },
  })
}
