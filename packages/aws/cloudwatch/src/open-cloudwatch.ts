import * as E from 'fp-ts/lib/Either.js'
import { service, type ServiceModel } from '@hsmlab/aws-front'
import { type Opening, type RunningService, type ServiceEnv, serviceOn } from '@hsmlab/aws-kit'
import { coalesced, mutex } from '@hsmlab/base'
import { alarmRows } from './alarms/alarm-rows.ts'
import { describeRows } from './alarms/describe-rows.ts'
import { evaluateAlarms } from './alarms/evaluate-alarms.ts'
import type { CloudWatch } from './cloudwatch.ts'
import { collector, type MetricSources } from './metrics/collector.ts'
import type { History } from './metrics/history.ts'
import { MINUTE, roundDown, secondsOf } from './metrics/metric.ts'
import { putMetricData } from './metrics/put-metric-data.ts'
import { readRows } from './metrics/read-rows.ts'
import { type HistoryDisk, storedHistories } from './metrics/stored-histories.ts'
import { MODEL, type Operations } from './model.ts'
import { UNSUPPORTED } from './unsupported.ts'

export type CloudWatchEnv = ServiceEnv &
  Readonly<{
    historyDisk: HistoryDisk
    metricSources: MetricSources
    /** Rejects if the bytes are not valid gzip, or expand to more than `sizeMax` bytes. */
    gunzip: (bytes: Uint8Array, sizeMax: number) => Promise<Uint8Array>
  }>

export type RunningCloudWatch = RunningService &
  Readonly<{
    /** The data points that the API returns. */
    history: () => Promise<History>
    /** The data points of the console's charts. Changes reach the disk within a minute. */
    charts: () => Promise<History>
  }>

export const models: ReadonlyArray<ServiceModel> = [MODEL]

/** The collection interval. A fault that lasts at least this long appears in the metrics. */
const COLLECT_SECONDS = 5
/** The request size limit of PutMetricData. */
const BODY_SIZE_MAX = 1_048_576

/** "Logging Amazon CloudWatch API calls with AWS CloudTrail". */
const DATA_EVENTS = new Set(['PutMetricData', 'GetMetricData', 'GetMetricStatistics', 'ListMetrics'])

export const open = async (env: CloudWatchEnv, log: CloudWatch['log']): Opening<RunningCloudWatch> => {
  const { now, gunzip } = env
  const stored = storedHistories(env, env.historyDisk)
  const sources = collector(env)
  const inTurn = mutex()
  const kept = async (): Promise<History> => (await stored.get()).aws
  let evaluatedAt = secondsOf(now())

  const collect = coalesced(async () => sources.collect(await kept()), inTurn)
  const history = async (): Promise<History> => {
    await collect()
    return kept()
  }
  const run = async (): Promise<ReadonlyArray<string>> => {
    const [since, at] = [evaluatedAt, await collect()]
    evaluatedAt = at
    const histories = await stored.get()
    const changes = await evaluateAlarms(log, histories.aws, since, at)
    if (roundDown(at, MINUTE) !== roundDown(since, MINUTE)) {
      for (const each of Object.values(histories)) each.expire(at)
      await stored.flush()
    }
    return changes
  }
  const store: CloudWatch['store'] = async (change) => {
    change(await kept())
    return stored.flush()
  }

  const api = serviceOn({ log, now, history, store }, (cloudwatch: CloudWatch) =>
    service<Operations>(
      MODEL,
      { ...putMetricData(cloudwatch), ...readRows(cloudwatch), ...alarmRows(cloudwatch), ...describeRows(cloudwatch) },
      { bodySizeMax: BODY_SIZE_MAX, gunzip, trail: { data: DATA_EVENTS }, unsupported: UNSUPPORTED },
    ),
  )
  return E.right({
    services: [api],
    history,
    charts: async () => (await stored.get()).charts,
    // `hsmlab clock forward` need not stop at each evaluation, because `run` catches up on them.
    due: {
      nextDue: () => undefined,
      // The skipped time needs the gauges from before the tasks at its end, such as the expiry of key material.
      runsFirst: true,
      wakeAt: () => (roundDown(secondsOf(now()), COLLECT_SECONDS) + COLLECT_SECONDS) * 1e6,
      run,
    },
    close: async () => {
      await inTurn(() => sources.finish(kept))
      await stored.close()
    },
  })
}
