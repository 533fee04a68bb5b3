import type { Clock } from '../clock.ts'

/** The queue yields to the event loop after this many deliveries or this much time. Otherwise timers and sockets would starve. */
const DELIVERIES_IN_A_ROW_MAX = 256
const MILLIS_BETWEEN_TURNS = 1

/** Runs tasks in order, never before `put` has returned. A task that throws does not affect the others. */
export type DeliveryQueue = Readonly<{ put: (deliver: () => void) => void }>

/**
 * One microtask drains all queued tasks, which is the earliest asynchronous delivery. `turn` yields to the event loop and then calls back
 * (`setImmediate`). Without `turn`, everything runs in microtasks.
 */
export const deliveryQueue = (clock: Clock, turn?: (run: () => void) => void): DeliveryQueue => {
  let waiting: Array<() => void> = []
  let draining = false
  let delivered = 0
  let turnedAt = 0

  const drain = (): void => {
    const batch = waiting
    waiting = []
    draining = false
    delivered += batch.length
    for (const deliver of batch) {
      try {
        deliver()
      } catch {
        // A receiver's exception must not affect the sender or later receivers.
      }
    }
  }

  const put = (deliver: () => void): void => {
    waiting.push(deliver)
    if (draining) return
    draining = true
    if (
      turn === undefined ||
      (delivered < DELIVERIES_IN_A_ROW_MAX && clock.monotonicMillis() - turnedAt < MILLIS_BETWEEN_TURNS)
    ) {
      void resolved.then(drain)
      return
    }
    delivered = 0
    turn(() => {
      turnedAt = clock.monotonicMillis()
      drain()
    })
  }
  return { put }
}

const resolved = Promise.resolve()
