import { closest } from '@hsmlab/base'
import { AWS_METRICS, type AwsMetric, CLOUDHSM_NAMESPACE, KMS_NAMESPACE, matchesUnit } from '../metrics/aws-metrics.ts'
import { type Dimension, MINUTE } from '../metrics/metric.ts'
import type { MetricStat } from '../model.ts'
import { metricsOf, queriesOf, ruleText } from './rule.ts'
import type { Alarm } from './state.ts'
import { type HsmDimensions, reportsUnder, type Trial, tryAlarm } from './try-alarm.ts'

/**
 * Why an alarm that AWS accepts will not work, and what its author probably meant.
 * - `no-metric`: AWS publishes no metric with this name and these dimensions.
 * - `no-data`: AWS may publish the metric, but hsmlab does not.
 * - `wrong-rule`: the alarm fires while all HSMs are healthy, or misses the loss of one.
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

const valuesOf = (dimensions: ReadonlyArray<Dimension> = []): Partial<HsmDimensions> =>
  Object.fromEntries(dimensions.map(({ Name, Value }) => [Name, Value]))

const resourceDefect = (
  alarm: Alarm,
  dimensions: ReadonlyArray<Dimension>,
  own: ReadonlyArray<ClusterHsms>,
): AlarmDefect | undefined => {
  const { Region: region = alarm.region, ClusterId: clusterId, HsmId: hsmId } = valuesOf(dimensions)
  if (region !== alarm.region)
    return {
      kind: 'no-metric',
      message: `${alarm.region} has no metrics of ${region}.`,
      cure: `Did you mean ${alarm.region}?`,
    }
  if (clusterId === undefined) return undefined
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

/** The counts of keys, sessions and users are not known, so a rule on them is wrong only if it fails with each of these usages. */
const USAGES = Array.from({ length: 10 }, (_, usage) => usage)

/** The trials of an alarm on a healthy cluster. Where a metric has no HSM yet, the trials assume one, two and three. */
const trialsOf = ({ region: Region, settings }: Alarm, clusters: ReadonlyArray<ClusterHsms>): ReadonlyArray<Trial> => {
  const metrics = metricsOf(settings)
  const real = clusters.flatMap(({ clusterId: ClusterId, hsmIds }) =>
    hsmIds.map((HsmId) => ({ Region, ClusterId, HsmId })),
  )
  const empty = metrics.filter(({ Dimensions = [] }) => !real.some((hsm) => reportsUnder(Dimensions, hsm)))
  const isExact = empty.length === 0 && metrics.every(({ MetricName }) => MetricName === 'HsmUnhealthy')
  return (isExact ? [0] : USAGES).map((usage) => {
    const assumed = empty.flatMap(({ Dimensions }) =>
      USAGES.slice(0, 1 + (usage % 3)).map((place) => ({
        Region,
        ClusterId: '',
        HsmId: String(place),
        ...valuesOf(Dimensions),
      })),
    )
    return { usage, hsms: [...real, ...new Map(assumed.map((hsm) => [hsm.ClusterId + hsm.HsmId, hsm])).values()] }
  })
}

/** Whether the alarm stays quiet after the loss of some HSM whose `HsmUnhealthy` it reads. */
const missesLoss = (alarm: Alarm, trial: Trial): boolean => {
  const metrics = metricsOf(alarm.settings)
  // HSMs that report under the same metrics have the same result.
  const kinds = new Map<string, HsmDimensions>()
  for (const hsm of trial.hsms) {
    const reported = metrics.filter(({ Dimensions = [] }) => reportsUnder(Dimensions, hsm))
    if (reported.some(({ MetricName }) => MetricName === 'HsmUnhealthy')) kinds.set(JSON.stringify(reported), hsm)
  }
  return [...kinds.values()].some((lost) => tryAlarm(alarm, { ...trial, lost }) === 'never')
}

const RULE_HINTS: ReadonlyMap<string | undefined, string> = new Map([
  ['HsmUnhealthy', 'HsmUnhealthy is 0 for a healthy HSM, and 1 for an unhealthy one. Did you mean Maximum >= 1?'],
  ['HsmUsersAvailable', 'HsmUsersAvailable falls as users are created. Alarm when its Minimum is below a few users.'],
])

/** Evaluates an alarm on the metrics of `RULE_HINTS`, unless it also reads a metric for which no history can be made up. */
const ruleDefect = (alarm: Alarm, clusters: ReadonlyArray<ClusterHsms>): AlarmDefect | undefined => {
  const metrics = metricsOf(alarm.settings)
  const [, cure] = [...RULE_HINTS].find(([name]) => metrics.some(({ MetricName }) => MetricName === name)) ?? []
  const known = AWS_METRICS.get(CLOUDHSM_NAMESPACE)
  const isForeign = metrics.some(
    ({ Namespace, MetricName = '' }) => Namespace !== CLOUDHSM_NAMESPACE || known?.get(MetricName)?.absent,
  )
  if (cure === undefined || isForeign) return undefined
  const trials = trialsOf(alarm, clusters)
  const firesEarly = (trial: Trial): boolean => tryAlarm(alarm, trial) === 'while-healthy'
  if (!trials.every((trial) => firesEarly(trial) || missesLoss(alarm, trial))) return undefined
  const fault = trials.every(firesEarly) ? 'holds while all HSMs are healthy' : 'does not hold when one HSM is lost'
  return { kind: 'wrong-rule', message: `${ruleText(alarm.settings)} ${fault}.`, cure }
}

const unitHint = ({ settings }: Alarm): string | undefined => {
  const units = queriesOf(settings).flatMap(({ MetricStat }) => MetricStat?.Unit ?? [])
  const wrong = units.find((unit) => !matchesUnit({ namespace: CLOUDHSM_NAMESPACE, unit: 'None' }, unit))
  return wrong && `CloudHSM has no data with the unit ${wrong}. Leave the unit out.`
}

/** The defects of an alarm on CloudHSM or KMS metrics. Without `clusters`, the ids in its dimensions are not checked. */
export const alarmDefectsOf = (alarm: Alarm, clusters?: ReadonlyArray<ClusterHsms>): ReadonlyArray<AlarmDefect> => {
  const own = clusters?.filter(({ account, region }) => account === alarm.account && region === alarm.region)
  const defects = queriesOf(alarm.settings).flatMap(
    ({ MetricStat }) => (MetricStat && metricDefect(alarm, MetricStat, own)) ?? [],
  )
  const found = defects.some(({ kind }) => kind === 'no-metric') ? undefined : ruleDefect(alarm, own ?? [])
  // A rule without data fails for that reason first.
  const ofRule = found && { ...found, cure: defects[0]?.cure ?? unitHint(alarm) ?? found.cure }
  return [...new Map([...defects, ...(ofRule ? [ofRule] : [])].map((defect) => [defect.message, defect])).values()]
}
