import type { PermanentInstance } from '../support/instance.ts'
import type { Enter } from '../support/own-network.ts'
import { until } from '../support/until.ts'

/** Resident memory includes garbage, so it varies by 100 MiB with the time of the last collection. Live memory does not. */

/** On SIGUSR2, the instance collects its garbage and prints its memory. Buffers are freed one collection after their objects. */
const PROBE = `import { Session } from 'node:inspector/promises'
import { setImmediate } from 'node:timers/promises'
process.on('SIGUSR2', async () => {
  const session = new Session()
  session.connect()
  for (let pass = 0; pass < 2; pass += 1) {
    await session.post('HeapProfiler.collectGarbage')
    await setImmediate()
  }
  session.disconnect()
  console.error('memory', JSON.stringify(process.memoryUsage()))
})`

/** Loads the probe into the process of `hsmlab up`. */
export const withMemoryProbe: Enter = (node, args) => [
  node,
  [`--import=data:text/javascript,${encodeURIComponent(PROBE)}`, ...args],
]

/** The memory of an instance with the probe, in bytes, after a full garbage collection. */
export const liveMemory = async (instance: PermanentInstance): Promise<NodeJS.MemoryUsage> => {
  const from = instance.said().errors.length
  const printed = () => /^memory (.+)\n/m.exec(instance.said().errors.slice(from))?.[1] ?? ''
  instance.process.kill('SIGUSR2')
  return JSON.parse(
    await until(
      async () => printed(),
      (text) => text !== '',
    ),
  ) as NodeJS.MemoryUsage
}
