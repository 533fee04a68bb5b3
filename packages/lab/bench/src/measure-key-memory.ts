import type { LoadGenerator } from './load.ts'
import { byMakers } from './measure-many-keys.ts'
import { startServer, stopServer } from './run-tool.ts'
import { HSMLAB, startInstance } from './targets.ts'

/** Resident memory depends on when garbage was last collected. This measurement collects it first, and counts only what is left. */

/** Loaded into the instance. Once a second it prints the bytes of its live objects and buffers. */
const PROBE = `import { Session } from 'node:inspector'
import { isMainThread } from 'node:worker_threads'
const session = new Session()
session.connect()
const print = ({ heapUsed, arrayBuffers }) => console.log('live', heapUsed + arrayBuffers)
const measure = () => session.post('HeapProfiler.collectGarbage', () => print(process.memoryUsage()))
if (isMainThread) setInterval(measure, 1000).unref()`

/** The second figure after the ready message, because buffers are freed one collection later. */
const FIGURE = /^\}\nlive \d+\nlive (\d+)\n/m
/** With this many keys, the first measurement starts from snapshots as the second does. */
const BASE_KEYS = 1200

/** Adds keys to a data folder, and measures a new process on it. */
const liveBytesWith = async (load: LoadGenerator, data: string, keys: number): Promise<number> => {
  const instance = await startInstance(data)
  try {
    await byMakers(keys, (share) => load.fill(instance, share))
  } finally {
    await instance.stop()
  }
  const probe = `--import=data:text/javascript,${encodeURIComponent(PROBE)}`
  const args = [probe, HSMLAB, 'up', '--no-config', '--json', '--data', data, '--port', '0']
  // Cached code would differ between the two measurements.
  const env = { NODE_DISABLE_COMPILE_CACHE: '1', HSMLAB_REGION: '' }
  const { child, output } = await startServer(process.execPath, args, env, (text) => FIGURE.test(text))
  await stopServer(child)
  return Number(FIGURE.exec(output)?.[1])
}

/** The live bytes that 1,000 keys need on three HSMs, measured over `keys` keys. Throws a `BenchFailure` if a program fails. */
export const measureKeyMemory = async (load: LoadGenerator, data: string, keys: number): Promise<number> => {
  const before = await liveBytesWith(load, data, BASE_KEYS)
  return (((await liveBytesWith(load, data, keys)) - before) / keys) * 1000
}
