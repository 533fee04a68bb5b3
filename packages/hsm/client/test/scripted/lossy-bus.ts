import type { Bus, Clock, Random } from '@hsmlab/ports'

/** Rates are probabilities between 0 and 1. Random delays, in milliseconds, reorder the datagrams. */
export type LossRates = Readonly<{ loss: number; duplication: number; delayMillisMax: number }>

/**
 * Wraps a bus so that it drops, duplicates and delays datagrams, reproducibly for a seed. Requests are unaffected, because they have their
 * own timeouts.
 */
export const lossyBus = (bus: Bus, clock: Clock, random: Random, rates: LossRates): Bus => {
  const chance = (): number => (random.bytes(1)[0] ?? 0) / 256
  const sendLate: Bus['send'] = (to, message) => {
    const copy = message.slice()
    clock.after(chance() * rates.delayMillisMax, () => bus.send(to, copy))
  }
  return {
    ...bus,
    send: (to, message) => {
      if (chance() < rates.loss) return
      sendLate(to, message)
      if (chance() < rates.duplication) sendLate(to, message)
    },
  }
}
