import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { type Bus, type Clock, type HasBus, inTime, type Subject } from '@hsmlab/ports'

const PROBE = utf8Bytes('probe')

const STEP_MILLIS = 250
/** A probe is repeated in each step, because the bus may lose it. */
const PROBE_STEPS = 4
/** An answer may arrive this late, which is as long as a program's call waits. */
const REQUEST_MILLIS = 10_000
/** A late answer counts for this long, so that a slow network is not taken for a broken one. */
const LATE_ANSWER_MILLIS = 2500

const isProbe = (message: Uint8Array): boolean =>
  message.length === PROBE.length && PROBE.every((byte, at) => message[at] === byte)

/** Makes every subject that is served through these ports answer probes. Probes thus need no NATS permissions of their own. */
export const answeringProbes = <Ports extends HasBus>(ports: Ports): Ports => {
  const serve: Bus['serve'] = (at, answer) =>
    ports.bus.serve(at, (message) => (isProbe(message) ? Promise.resolve(PROBE) : answer(message)))
  return { ...ports, bus: { ...ports.bus, serve } }
}

/**
 * Like `inTime`, but counts quarters of a second, so that a stall of this process is not blamed on another one. `onStep` runs at the
 * start of each.
 */
export const inSteps = async <A>(
  clock: Clock,
  steps: number,
  work: Promise<A>,
  onStep?: () => void,
): Promise<A | undefined> => {
  for (let step = 0; step < steps; step += 1) {
    onStep?.()
    const result = await inTime(clock, STEP_MILLIS, work)
    if (result !== undefined) return result
  }
  return undefined
}

/**
 * Returns a function that finds out within a second whether a subject is answered. `isLocal`: the bus is in memory, so a missing
 * responder is not about to reconnect.
 */
export const prober = (clock: Clock, bus: Bus, isLocal: boolean): ((at: Subject) => Promise<boolean>) => {
  const lateAnswers = new Map<Subject, number>()
  return async (at) => {
    let settle = (_isAnswered: boolean): void => undefined
    const settled = new Promise<boolean>((resolve) => (settle = resolve))
    let isLate = false
    const send = async (): Promise<void> => {
      const reply = await bus.request(at, PROBE, REQUEST_MILLIS)
      if (E.isRight(reply) && isLate) lateAnswers.set(at, clock.monotonicMillis())
      if (E.isRight(reply) || (isLocal && reply.left._tag === 'NoResponder')) settle(E.isRight(reply))
    }
    const isAnswered = await inSteps(clock, PROBE_STEPS, settled, () => void send())
    isLate = isAnswered === undefined
    if (!isLate) lateAnswers.delete(at)
    return isAnswered ?? clock.monotonicMillis() - (lateAnswers.get(at) ?? -Infinity) < LATE_ANSWER_MILLIS
  }
}
