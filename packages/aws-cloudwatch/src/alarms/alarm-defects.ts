import { closest } from '@hsmlab/event-sourcing'
import { AWS_METRICS, type AwsMetric, CLOUDHSM_NAMESPACE, KMS_NAMESPACE } from '../metrics/aws-metrics.ts'
import { type Dimension, MINUTE } from '../metrics/metric.ts'
import type { MetricStat } from '../model.ts'
import { COMPARISONS, queriesOf, watchedOf } from './rule.ts'
import type { Alarm } from './state.ts'

/**
 * Why an alarm that AWS accepts will not work, and what its author probably meant.
 * - `no-metric`: AWS publishes no metric with this name and these dimensions.
 * - `no-data`: AWS may publish the metric, but hsmlab does not.
 * - `wrong-rule`: the alarm fires on a healthy system, or never fires.
 */
export type AlarmDefect = Readonly<{ kind: 'no-metric' | 'no-data' | 'wrong-rule'; message: string; cure: string }>

/** An existing cluster and its current HSMs. */
export type ClusterHsms = Readonly<{
  clusterId: string
  account: string
  region: string
  hsmIds: ReadonlyArray<string>
}>

const near = (word: string, candidates: ReadonlyArray<string>): string | undefined => {
  const plain = candidates.map((each) => each.toLowerCase())
  return candidates[plain.indexOf(closest(word.toLowerCase(), plain) ?? '')]
}

/** Maps patterns of invented metric names to the real metric. The first match wins. */
const MEANT: ReadonlyArray<readonly [RegExp, name: string, note?: string]> = [
  [/user/i, 'HsmUsersAvailable'],
  [/session.*key|key.*session/i, 'HsmKeysSessionOccupied'],
  [/expir/i, 'SecondsUntilKeyMaterialExpiration'],
  [/throttl/i, 'CloudHSMKeyStoreThrottle'],
  [/key/i, 'HsmKeysTokenOccupied'],
  [/session|connection/i, 'HsmSessionCount'],
  [
    /stat(?:e|us)|health|availab|count|active/i,
    'HsmUnhealthy',
    ' It is 1 for an unhealthy HSM: alarm on Maximum >= 1.',
  ],
  [/request|usage|call/i, 'SuccessfulRequest'],
]

const nameDefect = (namespace: string, name: string, metrics: ReadonlyMap<string, AwsMetric>): AlarmDefect => {
  const names = [...metrics].flatMap(([each, { absent }]) => (absent === undefined ? [each] : []))
  const [, guess, note = ''] = MEANT.find(([pattern, meant]) => names.includes(meant) && pattern.test(name)) ?? []
  const meant = guess ?? near(name, [...metrics.keys()])
  const fix = meant === undefined ? `It has ${names.join(', ')}.` : `Did you mean ${meant}?${note}`
  return { kind: 'no-metric', message: `${namespace} has no metric ${name}.`, cure: fix }
}

const setText = (names: ReadonlyArray<string>): string => (names.length === 0 ? 'no dimensions' : names.join(' and '))

const dimensionsDefect = (
  name: string,
  given: ReadonlyArray<string>,
  { dimensions }: AwsMetric,
): AlarmDefect | undefined => {
  if (dimensions.some((set) => set.length === given.length && set.every((each) => given.includes(each))))
    return undefined
  const known = [...new Set(dimensions.flat())]
  const unknown = given.find((each) => !known.includes(each))
  const stem = (text: string): string => text.slice(0, 3).toLowerCase()
  const meant = unknown && (near(unknown, known) ?? known.find((each) => stem(each) === stem(unknown)))
  const sets = `It is published with ${dimensions.map(setText).join('; or with ')}.`
  return {
    kind: 'no-metric',
    message:
      unknown === undefined ? `${name} does not exist with ${setText(given)}.` : `${name} has no dimension ${unknown}.`,
    cure: meant === undefined ? sets : `Did you mean ${meant}? ${sets}`,
  }
}

const resourceDefect = (
  alarm: Alarm,
  dimensions: ReadonlyArray<Dimension>,
  all: ReadonlyArray<ClusterHsms>,
): AlarmDefect | undefined => {
  const [clusterId, hsmId] = ['ClusterId', 'HsmId'].map((name) => dimensions.find(({ Name }) => Name === name)?.Value)
  if (clusterId === undefined) return undefined
  const own = all.filter(({ account, region }) => account === alarm.account && region === alarm.region)
  const cluster = own.find((each) => each.clusterId === clusterId)
  if (cluster === undefined) {
    const ids = own.map((each) => each.clusterId).join(', ')
    const fix = ids === '' ? "Put the alarm into the cluster's account and Region." : `Did you mean ${ids}?`
    return { kind: 'no-metric', message: `The account has no cluster ${clusterId} in ${alarm.region}.`, cure: fix }
  }
  if (hsmId === undefined || cluster.hsmIds.includes(hsmId)) return undefined
  const hint = 'An HSM that is replaced gets a new id. Leave HsmId out, and the alarm watches all HSMs of the cluster.'
  return { kind: 'no-metric', message: `${clusterId} has no HSM ${hsmId}.`, cure: hint }
}

const metricDefect = (
  alarm: Alarm,
  { Metric, Period }: MetricStat,
  clusters?: ReadonlyArray<ClusterHsms>,
): AlarmDefect | undefined => {
  const { Namespace: namespace = '', MetricName: name = '', Dimensions: dimensions = [] } = Metric
  const metrics = AWS_METRICS.get(namespace)
  if (metrics === undefined) {
    const meant = /^aws\W?kms$/i.test(namespace) ? KMS_NAMESPACE : CLOUDHSM_NAMESPACE
    const isMistyped =
      /^aws\W?(?:kms|(?:cloud\W?)?hsm\W?(?:v?2)?)$/i.test(namespace) ||
      (/^cloudhsm(?:v2)?$/i.test(namespace) && AWS_METRICS.get(CLOUDHSM_NAMESPACE)?.has(name) === true)
    if (!isMistyped) return undefined
    return { kind: 'no-metric', message: `AWS has no namespace ${namespace}.`, cure: `Did you mean ${meant}?` }
  }
  const metric = metrics.get(name)
  if (metric === undefined) return nameDefect(namespace, name, metrics)
  const names = dimensions.map(({ Name }) => Name)
  const defect = dimensionsDefect(name, names, metric) ?? (clusters && resourceDefect(alarm, dimensions, clusters))
  if (defect !== undefined) return defect
  if (metric.absent !== undefined)
    return {
      kind: 'no-data',
      message: `${name} has no data. ${metric.absent}.`,
      cure: 'Delete the alarm, or accept this.',
    }
  if (Period >= MINUTE) return undefined
  const message = `${name} has one value a minute, so most periods of ${Period} s have no data.`
  return { kind: 'no-data', message, cure: 'Use a period of 60 s.' }
}

const ruleDefect = ({ settings }: Alarm): AlarmDefect | undefined => {
  const { Metric, Stat = '' } = watchedOf(settings)?.MetricStat ?? {}
  if (Metric?.Namespace !== CLOUDHSM_NAMESPACE || Stat === 'SampleCount') return undefined
  const { sign, holds } = COMPARISONS[settings.ComparisonOperator]
  const { Threshold: threshold } = settings
  const rule = `${Stat} of ${Metric.MetricName} ${sign} ${threshold}`
  if (Metric.MetricName === 'HsmUsersAvailable' && sign.startsWith('>')) {
    const message = `${rule} holds while there is room for users, and not when the room runs out.`
    return { kind: 'wrong-rule', message, cure: `Did you mean Minimum <= ${threshold}?` }
  }
  if (Metric.MetricName !== 'HsmUnhealthy') return undefined
  const fix = 'HsmUnhealthy is 0 for a healthy HSM, and 1 for an unhealthy one. Did you mean Maximum >= 1?'
  if (holds(0, threshold))
    return { kind: 'wrong-rule', message: `${rule} holds while all HSMs are healthy.`, cure: fix }
  if (Stat === 'Sum') return undefined
  if (!holds(1, threshold)) return { kind: 'wrong-rule', message: `${rule} never holds.`, cure: fix }
  const isOfOne = Metric.Dimensions?.some(({ Name }) => Name === 'HsmId') === true
  if (isOfOne || Stat !== 'Minimum') return undefined
  return { kind: 'wrong-rule', message: `${rule} holds only when all HSMs are unhealthy.`, cure: fix }
}

/** The defects of an alarm on CloudHSM or KMS metrics. Without `clusters`, the ids in its dimensions are not checked. */
export const alarmDefectsOf = (alarm: Alarm, clusters?: ReadonlyArray<ClusterHsms>): ReadonlyArray<AlarmDefect> => {
  const defects = queriesOf(alarm.settings).map(
    ({ MetricStat }) => MetricStat && metricDefect(alarm, MetricStat, clusters),
  )
  const all = [...defects, ruleDefect(alarm)].filter((defect) => defect !== undefined)
  return [...new Map(all.map((defect) => [defect.message, defect])).values()]
}
