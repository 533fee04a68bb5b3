import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { type ControlClient, homeRegionAt, withControl } from '@hsmlab/adapter-node/local'
import type { AvailabilityZone } from '@hsmlab/domain'
import { homeZonesOf } from '@hsmlab/domain/cluster'
import type { Fault } from '@hsmlab/operator-api'
import { got, untilHealed } from './heal.ts'
import { type Measurements, sumSetbacks, type ZoneLoss } from './figures.ts'
import type { Load, LoadGenerator, Target } from './load.ts'
import { type BenchInstance, startInstance } from './targets.ts'

/** Starts instances in new folders, and then restarts in the last folder. That instance keeps running. */
export const measureStarts = async (
  folder: string,
  times: number,
): Promise<Readonly<{ instance: BenchInstance; readyMillis: Measurements['readyMillis'] }>> => {
  const first: number[] = []
  let data = ''
  for (let i = 0; i < times; i += 1) {
    data = join(folder, `data-${i}`)
    const instance = await startInstance(data)
    first.push(instance.readyMillis)
    await instance.stop()
  }
  const again: number[] = []
  for (;;) {
    const instance = await startInstance(data)
    again.push(instance.readyMillis)
    if (again.length === times) return { instance, readyMillis: { first, again } }
    await instance.stop()
  }
}

const LOOP_MILLIS = 2000
const KILLED_AFTER_MILLIS = 700

const zonesInTurn = (region: string, count: number): ReadonlyArray<AvailabilityZone> =>
  Array.from({ length: count }, () => homeZonesOf(region))
    .flat()
    .slice(0, count)

/** How a zone fails: it loses power, or all its messages are silently dropped. */
export type Loss = 'kill-az' | 'cut'

/** Stops a zone. Returns a function that brings it back, and heals no other fault. */
export type ZoneBreaker = (zone: AvailabilityZone) => Promise<() => Promise<void>>

export const faultOf = (loss: Loss, zone: AvailabilityZone): Fault =>
  loss === 'cut' ? { fault: 'cut', places: [zone] } : { fault: 'kill-az', zone }

/** Breaks zones with hsmlab's injected faults. */
export const byChaos =
  (loss: Loss) =>
  (control: ControlClient): ZoneBreaker =>
  async (zone) => {
    const request = { fault: faultOf(loss, zone), by: 'bench', whileConnected: true } as const
    const { id } = got('chaos', await control.call('chaosInject', request))
    return async () => void got('chaos', await control.call('chaosHeal', { id, source: 'bench' }))
  }

/** Signs until `done` resolves, and for one more loop, because a returning zone is slower at first. */
const signMeanwhile = async (sign: () => Promise<Load>, done: Promise<void>): Promise<ReadonlyArray<Load>> => {
  let isDone = false
  const finish = (): void => void (isDone = true)
  // A failure of `done` is thrown after the last loop. Without a handler now, it would end the process during that loop.
  done.then(finish, finish)
  const loops: Load[] = []
  for (let isLast = false; !isLast;) {
    isLast = isDone
    loops.push(await sign())
  }
  await done
  return loops
}

/** Stops one zone after the other while a thread signs. Each zone returns before the next one is stopped. */
export const measureZoneLoss = (
  load: LoadGenerator,
  instance: Target & Readonly<{ data: string }>,
  breakerOn: (control: ControlClient, region: string) => ZoneBreaker,
  times: number,
  loopMillis = LOOP_MILLIS,
): Promise<ZoneLoss> =>
  withControl(instance.data, async (control) => {
    const region = got('env', await homeRegionAt(instance.data))
    const { signal } = instance
    const take = breakerOn(control, region)
    const pausesMillis: number[] = []
    const returnsMillis: number[] = []
    const sign = () => load.run(instance, 'ecdsa', 'threads', 1, loopMillis)
    const all: Load[] = []
    for (const zone of zonesInTurn(region, times)) {
      const signing = sign()
      // A failure is thrown where the loop is awaited. Without a handler now, it would end the process before the zone is back.
      signing.catch(() => undefined)
      await after(KILLED_AFTER_MILLIS, undefined, { signal })
      const giveBack = await take(zone)
      let givenBack: Promise<void> | undefined
      const giveBackOnce = (): Promise<void> => (givenBack ??= giveBack())
      try {
        const loop = await signing
        pausesMillis.push(loop.longestMicros / 1000)
        const healed = after(KILLED_AFTER_MILLIS, undefined, { signal })
          .then(giveBackOnce)
          .then(() => untilHealed(control, signal))
        const loops = await signMeanwhile(sign, healed)
        returnsMillis.push(Math.max(...loops.map(({ longestMicros }) => longestMicros / 1000)))
        all.push(loop, ...loops)
      } finally {
        // Ctrl-C also ends a docker command that is bringing the zone back.
        await giveBackOnce().catch(giveBack)
      }
    }
    return E.right({ pausesMillis, returnsMillis, ...sumSetbacks(all) })
  }).then((measured) => got('chaos', measured))
