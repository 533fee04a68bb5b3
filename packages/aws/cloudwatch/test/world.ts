import * as E from 'fp-ts/lib/Either.js'
import type { Call } from '@hsmlab/aws-front'
import { openService } from '@hsmlab/aws-kit'
import { nobleEngine } from '@hsmlab/crypto/noble'
import { memoryDisk, memoryLogger, seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { CLOUDWATCH, type Gauge } from '../src/index.ts'
import type { Operations } from '../src/model.ts'

export const OWNER = { account: '000000000000', region: 'us-east-1' }
const CALL = { caller: { accountRegion: OWNER } } as Call

/** CloudWatch on in-memory disks. The Region's clock is frozen 10 s after a full hour until a test advances it. */
export const cloudWatchWorld = async (afterReading = async () => {}) => {
  const random = seededRandom('cloudwatch')
  const clock = virtualClock({ settle: () => new Promise((resolve) => void setImmediate(resolve)) })
  const [disk, gauges] = [memoryDisk(), [] as Gauge[]]
  const points = { disk: memoryDisk(), isFull: false }
  let ahead = 3610e6 - (clock.wallMicros() % 3600e6)
  const now = () => clock.wallMicros() + ahead
  const env = {
    clock,
    random,
    logger: memoryLogger(),
    engine: nobleEngine({ random }),
    rootKey: new Uint8Array(32),
    now,
    gunzip: async (bytes: Uint8Array) => bytes,
    metricSources: {
      gauges: async () => {
        const read = [...gauges]
        await afterReading()
        return read
      },
      occurred: async () => [],
    },
    historyDisk: {
      open: async (create: boolean) => {
        const opened = await points.disk.open(create)
        if (E.isLeft(opened)) return opened
        const batch: typeof opened.right.batch = async (operations) =>
          points.isFull ? E.left({ _tag: 'StoreFull' }) : opened.right.batch(operations)
        return E.right({ ...opened.right, batch })
      },
      remove: async () => void (points.disk = memoryDisk()),
    },
  }
  const open = async (create: boolean) => {
    const opened = await openService(CLOUDWATCH, env, { disk, create })
    if (E.isLeft(opened)) throw new Error(opened.left._tag)
    return opened.right
  }
  let service = await open(true)
  const attempt = async <Name extends keyof Operations>(name: Name, input: Operations[Name]['input']) =>
    service.services[0]!.rows[name]!.run(input, CALL)
  const call = async <Name extends keyof Operations>(name: Name, input: Operations[Name]['input']) => {
    const outcome = await attempt(name, input)
    if (E.isLeft(outcome)) throw new Error(`${outcome.left.code}: ${outcome.left.message}`)
    return outcome.right as Operations[Name]['output']
  }
  return {
    clock,
    now,
    gauges,
    points,
    call,
    /** Advances the Region's clock, and returns the messages about alarm state changes. */
    forward: (seconds: number) => {
      ahead += seconds * 1e6
      return service.due!.run()
    },
    restart: async (meanwhile = async () => undefined, downSeconds = 0) => {
      await service.close()
      await meanwhile()
      ahead += downSeconds * 1e6
      service = await open(false)
    },
    stateOf: async (name: string) =>
      (await call('DescribeAlarms', { AlarmNames: [name] })).MetricAlarms?.[0]?.StateValue,
  }
}
