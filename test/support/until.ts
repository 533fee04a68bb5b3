import { setTimeout as after } from 'node:timers/promises'

/** Generous, because a step of milliseconds can take seconds on a busy machine. */
export const TIMEOUT_MILLIS = 90_000
const POLL_MILLIS = 50

/** Polls `ask` until `holds` accepts the result, and resolves to that result. */
export const until = async <A>(ask: () => Promise<A>, holds: (answer: A) => boolean): Promise<A> => {
  const end = Date.now() + TIMEOUT_MILLIS
  for (;;) {
    const answer = await ask()
    if (holds(answer)) return answer
    if (Date.now() > end) throw new Error(`waited in vain; the last answer was ${JSON.stringify(answer)}`)
    await after(POLL_MILLIS)
  }
}
