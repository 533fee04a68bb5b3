import * as E from 'fp-ts/lib/Either.js'
import type { AvailabilityZone } from '@hsmlab/domain'
import { findAbove, withControl } from '@hsmlab/adapter-node/local'
import type { ManyKeys } from './figures.ts'
import { got, untilHealed } from './heal.ts'
import type { LoadGenerator } from './load.ts'
import { runTool } from './run-tool.ts'
import { type BenchInstance, startInstance } from './targets.ts'

const BIN = findAbove(import.meta.url, 'packages/cli/bin/hsmlab.mjs')
const ZONE = 'us-east-1c' as AvailabilityZone
/** Number of programs that create keys at the same time, so that their log writes share syncs. */
const MAKERS = 8
/** One record for the key's creation and one for its destruction. */
const RECORDS_PER_SESSION_KEY = 2
const FIND_MILLIS = 1000
const LIST_MILLIS = 5000

/** The number of keys in a cluster, and the minimum total of records in its HSM logs. */
export type ClusterSize = Readonly<{ keys: number; records: number }>

const sizeOf = (instance: BenchInstance): Promise<ClusterSize> =>
  withControl(instance.data, async (control) => {
    const hsms = got('status', await control.call('status', {})).clusters.flatMap((cluster) => cluster.hsms)
    const keys = Math.max(...hsms.map((hsm) => hsm.keys ?? 0))
    return E.right({ keys, records: hsms.reduce((sum, { position = 0 }) => sum + position, 0) })
  }).then((size) => got('status', size))

/** Distributes `count` jobs among the key-creating programs. */
export const byMakers = async (count: number, make: (share: number) => Promise<void>): Promise<void> => {
  const shares = Array.from({ length: MAKERS }, (_, maker) => Math.floor((count + maker) / MAKERS))
  await Promise.all(shares.filter((share) => share > 0).map(make))
}

/** Creates keys while a zone is down, and measures how long its HSM takes to replicate them after the zone returns. */
const healed = (load: LoadGenerator, instance: BenchInstance, more: number): Promise<number> =>
  withControl(instance.data, async (control) => {
    got('chaos', await control.call('chaosInject', { fault: { fault: 'kill-az', zone: ZONE } }))
    await byMakers(more, (share) => load.fill(instance, share))
    const begun = performance.now()
    got('chaos', await control.call('chaosHeal', {}))
    await untilHealed(control)
    return E.right(performance.now() - begun)
  }).then((measured) => got('keys that a zone has missed', measured))

const searches = async (load: LoadGenerator, instance: BenchInstance) => {
  const find = await load.run(instance, 'find', 'threads', 1, FIND_MILLIS)
  const [list, beside] = await Promise.all([
    load.run(instance, 'list', 'threads', 1, LIST_MILLIS),
    load.run(instance, 'ecdsa', 'threads', 1, LIST_MILLIS),
  ])
  return { findMicros: find.p50Micros, listMillis: list.p50Micros / 1000, signMillis: beside.longestMicros / 1000 }
}

const replayed = async (data: string): Promise<number> => {
  const begun = performance.now()
  await runTool(process.execPath, [BIN, 'replay', '--json', '--data', data])
  return performance.now() - begun
}

/** Measures each of `sizes` in ascending order. The instance is restarted for each size. */
export const measureManyKeys = async (
  load: LoadGenerator,
  folder: string,
  sizes: ReadonlyArray<ClusterSize>,
): Promise<ReadonlyArray<ManyKeys>> => {
  let instance = await startInstance(folder)
  try {
    await load.makeKeys(instance)
    const rows: ManyKeys[] = []
    for (const wanted of sizes) {
      const before = await sizeOf(instance)
      // Session keys also count towards the quota, so they are created before the last token keys.
      const churned = Math.ceil((wanted.records - before.records) / RECORDS_PER_SESSION_KEY)
      await byMakers(churned, (share) => load.churn(instance, share))
      const healMillis = await healed(load, instance, wanted.keys - before.keys)
      const size = await sizeOf(instance)
      const figures = await searches(load, instance)
      await instance.stop()
      const replayMillis = await replayed(folder)
      instance = await startInstance(folder)
      const { readyMillis: startMillis } = instance
      rows.push({
        ...size,
        healMillis,
        ...figures,
        replayMillis,
        startMillis,
        residentBytes: await instance.residentBytes(),
      })
    }
    return rows
  } finally {
    await instance.stop()
  }
}
