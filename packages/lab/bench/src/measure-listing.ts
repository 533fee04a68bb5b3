import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdir } from 'node:fs/promises'
import * as E from 'fp-ts/lib/Either.js'
import { levelStorage } from '@hsmlab/adapter-leveldb'
import { opensslEngine } from '@hsmlab/adapter-node'
import { instancePaths, withControl } from '@hsmlab/adapter-node/local'
import { fromBase64 } from '@hsmlab/base'
import { HsmIdCodec } from '@hsmlab/domain'
import { type EventStore, openEventStore } from '@hsmlab/event-store'
import type { ListingSpeed } from './figures.ts'
import { PRINT_PEAK_MEMORY } from './measure-key-history.ts'
import { appendEvents, EVENTS, got, type SampleEvents } from './replay-speed.ts'
import { BenchFailure, runTool } from './run-tool.ts'
import { HSMLAB, startInstance } from './targets.ts'

/** Creates a stopped instance in `folder`. Returns a function that opens the log of one of its HSMs. */
export const hsmLogIn = async (folder: string): Promise<() => Promise<EventStore>> => {
  await using _instance = await startInstance(folder)
  const paths = instancePaths(folder)
  const storage = levelStorage(paths.hsmsIn((await readdir(paths.hsms))[0] ?? ''))
  const log = (await storage.list()).find(HsmIdCodec.is)
  if (log === undefined) throw new BenchFailure('the instance has no HSM')
  const key = await withControl(folder, ({ call }) => call('logKey', { log }))
  if (E.isLeft(key)) throw new BenchFailure(key.left.message)
  const env = { disk: storage.home(log).disk, primitives: opensslEngine() }
  const owner = { macKey: fromBase64(key.right.macKey), identity: log, create: false }
  return async () => got('opening a log', await openEventStore(env, owner))
}

const timed = async (
  data: string,
  ...args: ReadonlyArray<string>
): Promise<Record<'millis' | 'lines' | 'bytes', number>> => {
  const begun = performance.now()
  const output = await runTool(process.execPath, ['--import', PRINT_PEAK_MEMORY, HSMLAB, ...args, '--data', data])
  const millis = performance.now() - begun
  const lines = output.trimEnd().split('\n')
  return { millis, lines: lines.length, bytes: Number(lines.at(-1)) * 1024 }
}

/** Closes the pipe after the first output, as `head` does. */
const headMillisOf = async (data: string): Promise<number> => {
  const begun = performance.now()
  const child = spawn(process.execPath, [HSMLAB, 'events', '--all', '--data', data])
  child.stdout.once('data', () => child.stdout.destroy())
  await once(child, 'exit')
  return performance.now() - begun
}

/** Times `hsmlab events` beside `hsmlab replay`. For the memory, routine events then make the log `growth` times as long. */
export const measureListing = async (
  { mixed, sessions }: SampleEvents,
  folder: string,
  growth: number,
): Promise<ListingSpeed> => {
  const open = await hsmLogIn(folder)
  await appendEvents(await open(), mixed, EVENTS)
  const [replay, list, all] = [
    await timed(folder, 'replay'),
    await timed(folder, 'events'),
    await timed(folder, 'events', '--all'),
  ]
  if (all.lines < EVENTS) throw new BenchFailure(`hsmlab events printed only ${all.lines} lines`)
  const headMillis = await headMillisOf(folder)
  await appendEvents(await open(), sessions, (growth - 1) * EVENTS)
  return {
    events: EVENTS,
    replayMillis: replay.millis,
    listMillis: list.millis,
    allMillis: all.millis,
    headMillis,
    peakBytes: list.bytes,
    largeEvents: growth * EVENTS,
    largePeakBytes: (await timed(folder, 'events')).bytes,
  }
}
