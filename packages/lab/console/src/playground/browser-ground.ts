import type { Clock } from '@hsmlab/ports'
import { type RealRuntime, pureEngine } from '@hsmlab/simulation/cluster'

/** Resolves after all pending microtasks. It uses a message, because browser timers have a delay of several milliseconds. */
const turnByMessage = (): (() => Promise<void>) => {
  const { port1, port2 } = new MessageChannel()
  const waiting: Array<() => void> = []
  port1.addEventListener('message', () => waiting.shift()?.())
  port1.start()
  return () =>
    new Promise((resolve) => {
      waiting.push(resolve)
      port2.postMessage(undefined)
    })
}

/** The browser's event loop, and the noble cryptography engine. */
export const browserGround = (): RealRuntime => ({
  turn: turnByMessage(),
  strays: () => async () => undefined,
  engines: { real: () => pureEngine, 'stand-in': () => pureEngine },
})

export const browserClock: Clock = {
  wallMicros: () => Date.now() * 1000,
  monotonicMillis: () => performance.now(),
  after: (delayMillis, run) => {
    const timer = setTimeout(run, delayMillis)
    return () => clearTimeout(timer)
  },
}
