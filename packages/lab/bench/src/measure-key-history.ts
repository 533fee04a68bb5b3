import { randomUUID } from 'node:crypto'
import { gzipSync } from 'node:zlib'
import { levelDisk } from '@hsmlab/adapter-leveldb'
import { opensslEngine } from '@hsmlab/adapter-node'
import { instancePaths } from '@hsmlab/adapter-node/local'
import { eventFold, EVENTS_LOG } from '@hsmlab/aws-cloudtrail'
import { openEventStore } from '@hsmlab/event-store'
import { type KeyHistory, serviceMacKey } from '@hsmlab/audit'
import type { KeyHistorySpeed } from './figures.ts'
import { askKms } from './kms-load.ts'
import { got } from './replay-speed.ts'
import { BenchFailure, runTool } from './run-tool.ts'
import { HSMLAB, type BenchInstance, startInstance } from './targets.ts'

/** The typical size of a CloudTrail batch under load. */
const BATCH_EVENTS = 200
/** One in this many events is about the measured key. */
const OWN_SHARE = 100
const KEY = 'alias/hsmlab'
export const PRINT_PEAK_MEMORY = `data:text/javascript,process.on('exit',()=>console.log(process.resourceUsage().maxRSS))`

/** Encrypts with a key, and returns the resulting CloudTrail event. */
const eventOfUse = async ({ endpoint, data }: BenchInstance, KeyId: string): Promise<string> => {
  const port = Number(new URL(endpoint).port)
  await askKms(port, { operation: 'Encrypt', input: { KeyId, Plaintext: 'AA==' } })
  // A change is acknowledged only after all earlier events are written.
  await askKms(port, { operation: 'CreateKey', input: {} })
  const audit = (...args: ReadonlyArray<string>) =>
    runTool(process.execPath, [HSMLAB, 'audit', ...args, '--data', data])
  const { totals } = JSON.parse(await audit('key', KeyId, '--json')) as KeyHistory
  const proof = await audit('prove', totals[0]?.reference ?? '')
  return Buffer.from(/^extra (.*)$/m.exec(proof)?.[1] ?? '', 'base64').toString()
}

/** Each copy gets new ids, so that the events take as much space as real events. */
const repeated = (event: string): string =>
  event.replace(/"requestID":"[^"]*","eventID":"[^"]*"/, `"requestID":"${randomUUID()}","eventID":"${randomUUID()}"`)

const appendEvents = async (data: string, events: number, own: string, other: string): Promise<void> => {
  const macKey = await serviceMacKey(data, EVENTS_LOG)
  if (macKey === undefined) throw new BenchFailure(`the key of ${EVENTS_LOG} cannot be read`)
  const env = { disk: levelDisk(instancePaths(data).regionLog(EVENTS_LOG)), primitives: opensslEngine() }
  const store = got('opening a log', await openEventStore(env, { macKey, identity: EVENTS_LOG, create: false }))
  for (let done = 0; done < events; done += BATCH_EVENTS) {
    const batch = Array.from({ length: BATCH_EVENTS }, (_, i) => repeated(i % OWN_SHARE === 0 ? own : other))
    const payload = eventFold.facts.encode({ at: Date.now() * 1000, event: { lines: gzipSync(batch.join('\n')) } })
    got('writing a log', await got('writing a log', store.append(store.durableHead().revision, [payload])).durable())
  }
  got('closing a log', await store.close())
}

/** Times `hsmlab audit key` on a running instance whose CloudTrail has `events` copies of two real events. */
export const measureKeyHistory = async (folder: string, events: number): Promise<KeyHistorySpeed> => {
  let instance = await startInstance(folder)
  try {
    const { KeyMetadata } = await askKms(Number(new URL(instance.endpoint).port), { operation: 'CreateKey', input: {} })
    const other = await eventOfUse(instance, (KeyMetadata as Readonly<{ KeyId: string }>).KeyId)
    const own = await eventOfUse(instance, KEY)
    await instance.stop()
    await appendEvents(folder, events, own, other)
    instance = await startInstance(folder)
    const begun = performance.now()
    const output = await runTool(process.execPath, [
      '--import',
      PRINT_PEAK_MEMORY,
      HSMLAB,
      'audit',
      'key',
      KEY,
      '--data',
      folder,
    ])
    const millis = performance.now() - begun
    const uses = Number(/ Encrypt +(\d+) /.exec(output)?.[1])
    if (uses !== events / OWN_SHARE + 1) throw new BenchFailure(`hsmlab audit key found ${uses} uses`)
    return { events, uses, millis, peakBytes: Number(output.trimEnd().split('\n').at(-1)) * 1024 }
  } finally {
    await instance.stop()
  }
}
