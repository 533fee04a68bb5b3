import * as E from 'fp-ts/lib/Either.js'
import type { HsmStatus, InstanceStatus } from '@hsmlab/operator-api'
import { pause } from '../ports/clock.ts'
import type { Observation, RunEvent } from '../ports/events.ts'
import type { RunningInstance } from '../ports/instance.ts'

const POLL_MILLIS = 200
/** A run keeps about this many observations, and those next to a change. */
const OBSERVATIONS_KEPT = 600

const observationOf = (at: number, { pid, clusters, controllerAway }: InstanceStatus): Observation => ({
  at,
  pid,
  ...(controllerAway === true && { isControllerAway: true }),
  hsms: clusters.flatMap(({ hsms }) =>
    hsms.map((hsm: HsmStatus) => ({
      hsmId: hsm.hsmId,
      availabilityZone: hsm.availabilityZone,
      state: hsm.state,
      answers: hsm.digest !== undefined,
      served: hsm.served,
      traffic: hsm.traffic,
    })),
  ),
})

/** Describes the differences between two observations as events. */
export const changes = (before: Observation | undefined, { at, hsms }: Observation): ReadonlyArray<RunEvent> => {
  if (before === undefined) return []
  const event = (text: string): RunEvent => ({ at, kind: 'hsm', text })
  const gone = before.hsms
    .filter(({ hsmId }) => !hsms.some((hsm) => hsm.hsmId === hsmId))
    .map(({ hsmId }) => event(`${hsmId} left the cluster`))
  return [
    ...gone,
    ...hsms.flatMap(({ hsmId, availabilityZone, state, answers }) => {
      const was = before.hsms.find((hsm) => hsm.hsmId === hsmId)
      if (was === undefined) return [event(`${hsmId} joined in ${availabilityZone}, ${state}`)]
      const moved = was.state === state ? [] : [event(`${hsmId} is ${state}, no longer ${was.state}`)]
      if (was.answers === answers) return moved
      return [...moved, event(answers ? `${hsmId} answers again` : `${hsmId} does not answer`)]
    }),
  ]
}

const isSameState = (a: Observation, b: Observation): boolean =>
  a.isControllerAway === b.isControllerAway && changes(a, b).length === 0

export type Watch = Readonly<{ observations: () => ReadonlyArray<Observation>; done: Promise<void> }>

/** Polls the instance's status until the signal is aborted. A final poll follows, because assertions evaluate the last observation. */
export const watch = (
  instance: RunningInstance,
  now: () => number,
  emit: (event: RunEvent) => void,
  seen: (status: InstanceStatus) => void,
  signal: AbortSignal,
  durationMillis = 0,
): Watch => {
  const observations: Observation[] = []
  let lastComplete: Observation | undefined
  const look = async (): Promise<void> => {
    const status = await instance.status()
    if (E.isLeft(status)) return
    seen(status.right)
    const observation = observationOf(now(), status.right)
    const [before, last] = [observations.at(-2), observations.at(-1)]
    const isClose =
      before !== undefined && last !== undefined && last.at - before.at < durationMillis / OBSERVATIONS_KEPT
    if (isClose && isSameState(before, last) && isSameState(last, observation)) observations.pop()
    observations.push(observation)
    // Without the controller, the status lists no HSMs. That does not mean that they have left.
    if (status.right.controllerAway === true) return
    for (const event of changes(lastComplete, observation)) emit(event)
    lastComplete = observation
  }
  const loop = async (): Promise<void> => {
    while (!signal.aborted) {
      await look()
      await pause(POLL_MILLIS, signal)
    }
    await look()
  }
  return { observations: () => observations, done: loop() }
}
