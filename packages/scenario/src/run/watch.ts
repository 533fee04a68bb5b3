import * as E from 'fp-ts/lib/Either.js'
import type { HsmStatus, HsmTraffic, ProductStatus } from '@hsmlab/protocol/local'
import { pause } from './clock.ts'
import type { RunEvent } from './events.ts'
import type { Product } from './product.ts'

const LOOK_MILLIS = 200

/**
 * The state of all HSMs at one moment. `served`: the client requests that an HSM answered since its start. `traffic`:
 * the requests that the client proxy sent to it.
 */
export type Sight = Readonly<{
  at: number
  pid: number
  hsms: ReadonlyArray<
    Readonly<{
      hsmId: string
      availabilityZone: string
      state: string
      answers: boolean
      served: number | undefined
      traffic?: HsmTraffic | undefined
    }>
  >
}>

const sightOf = (at: number, { pid, clusters }: ProductStatus): Sight => ({
  at,
  pid,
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

/** The differences between two moments, in words. */
export const changes = (before: Sight | undefined, { at, hsms }: Sight): ReadonlyArray<RunEvent> => {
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

export type Watch = Readonly<{ sights: () => ReadonlyArray<Sight>; done: Promise<void> }>

/** Polls the status of the product until the signal is aborted, and once more then: assertions judge the last sight. */
export const watch = (
  product: Product,
  now: () => number,
  tell: (event: RunEvent) => void,
  seen: (status: ProductStatus) => void,
  signal: AbortSignal,
): Watch => {
  const sights: Sight[] = []
  const look = async (): Promise<void> => {
    const at = now()
    const status = await product.status()
    if (E.isLeft(status)) return
    seen(status.right)
    const sight = sightOf(at, status.right)
    for (const event of changes(sights.at(-1), sight)) tell({ ...event, at: now() })
    sights.push(sight)
  }
  const loop = async (): Promise<void> => {
    while (!signal.aborted) {
      await look()
      await pause(LOOK_MILLIS, signal)
    }
    await look()
  }
  return { sights: () => sights, done: loop() }
}
