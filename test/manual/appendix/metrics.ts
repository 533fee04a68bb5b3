import type { Metric } from '@hsmlab/ports'
import { FUNCTIONS } from '../../../packages/aws/cloudwatch/src/math/functions.ts'
import { AWS_METRICS } from '../../../packages/aws/cloudwatch/src/metrics/aws-metrics.ts'
import { processMetrics } from '../../../packages/platform/adapter-node/src/process-metrics.ts'
import { diskMetrics } from '../../../packages/platform/operator-api/src/metrics/disk-metrics.ts'
import { auditMetrics } from '../../../services/audit-sink/src/operator-api/audit-metrics.ts'
import { proxyMetrics } from '../../../services/client-proxy/src/operator-api/proxy-metrics.ts'
import { controllerMetrics } from '../../../services/controller/src/operator-api/controller-metrics.ts'
import { hsmNodeMetrics } from '../../../services/hsm-node/src/operator-api/hsm-node-metrics.ts'
import { awsCallMetrics } from '../../../services/region/src/metrics/aws-call-metrics.ts'
import { markdownTable } from '../markdown.ts'

const codeList = (names: Iterable<string>): string => [...new Set(names)].map((name) => `\`${name}\``).join(', ')

const cloudWatchRows = (): ReadonlyArray<ReadonlyArray<string>> =>
  [...AWS_METRICS].flatMap(([namespace, metrics]) =>
    [...metrics].map(([name, { dimensions, meaning, absent }]) => [
      `\`${namespace}\``,
      `\`${name}\``,
      dimensions.map((set) => codeList(set) || 'none').join('; '),
      meaning ?? `No data. ${absent}`,
    ]),
  )

/** Only samples have labels, so each source gets just enough state for one sample of every metric. */
const prometheusMetrics = async (): Promise<ReadonlyArray<Metric>> => {
  const counts = {
    position: 0,
    served: 0,
    users: 0,
    keys: 0,
    sessionKeys: 0,
    sessions: 0,
    handlesUsed: 0,
    deletedKeys: 0,
  }
  const hsm = { hsmId: 'hsm', condition: 'serving', state: 'ACTIVE', lag: {}, ...counts }
  const cluster = { clusterId: 'cluster', hsmType: 'hsm2m.medium', phase: 'ACTIVE', hsms: { hsm } }
  const controller = {
    state: () => ({ plane: { clusters: { cluster } }, position: 0 }),
    sighting: () => ({ description: hsm }),
    recentlyBroken: () => [],
  }
  const sink = { state: { logs: new Map([['hsm', { head: { length: 0 } }]]) }, gaps: () => 0, dropped: () => 0 }
  const awsCalls = awsCallMetrics()
  awsCalls.count({ service: { model: {} }, outcome: {} } as never)
  return [
    ...controllerMetrics(controller as never),
    ...hsmNodeMetrics('us-east-1a' as never, [hsm as never]),
    ...proxyMetrics([{ latencies: [] } as never], [{} as never]),
    ...(await awsCalls.metrics()),
    ...auditMetrics(sink as never),
    ...diskMetrics({ folderBytes: 0, freeBytes: 0 }, 'service'),
    ...(await processMetrics()()),
  ]
}

const prometheusRow = ({ name, type, help, samples: [sample] }: Metric): ReadonlyArray<string> => {
  if (sample === undefined) throw new Error(`${name} has no sample, so its labels are unknown`)
  return [`\`${name}\``, type, codeList(Object.keys(sample.labels)), help]
}

const prometheusRows = (await prometheusMetrics()).map(prometheusRow)

export default (): string => `# Metrics

## CloudWatch metrics

[CloudWatch](../aws/cloudwatch.md) describes the sampling and the alarms.

${markdownTable(['Namespace', 'Metric', 'Sets of dimensions', 'Value'], cloudWatchRows())}

## Metric math

GetMetricData and alarms support arithmetic, comparisons, \`AND\`, \`OR\`, arrays, and these functions: ${codeList(FUNCTIONS.keys())}.

## Prometheus metrics

The \`aws_cloudhsm_…\` metrics have the names of Prometheus' CloudWatch exporter, so the same dashboards work for a real cluster. An unhealthy
HSM reports only the first of them. A destroyed HSM reports it for 15 more seconds, with the label \`replaced\`. Only a service's own data folder
has the label \`folder\`.

${markdownTable(['Metric', 'Type', 'Labels', 'Value'], prometheusRows)}`
