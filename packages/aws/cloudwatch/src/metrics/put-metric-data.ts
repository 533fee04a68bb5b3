import * as E from 'fp-ts/lib/Either.js'
import { awsError, type Outcome, refuse, type Table } from '@hsmlab/aws-front'
import type { CloudWatch } from '../cloudwatch.ts'
import type { MetricDatum, Operations } from '../model.ts'
import { AHEAD_SECONDS_MAX, MINUTE, roundDown, secondsOf } from './metric.ts'
import { nameFault } from './name-rules.ts'
import { type Samples, samplesOf } from './statistics.ts'

/** The limits of PutMetricData in the API reference. */
const DATA_MAX = 1000
const VALUES_MAX = 150
const VALUE_MAX = 2 ** 360
const PAST_MICROS = 14 * 86_400e6

const NOT_STORED = awsError(
  'InternalServiceError',
  'CloudWatch cannot write its data points. They count, but a stop may lose them. For the cause: hsmlab logs',
)

const samplesIn = ({ Value, Values, Counts, StatisticValues }: MetricDatum, at: string): Outcome<Samples> => {
  const given = [Value, Values?.[0], StatisticValues].filter((each) => each !== undefined)
  if (given.length !== 1) {
    return refuse('InvalidParameterCombination', `${at} needs exactly one of Value, Values and StatisticValues.`)
  }
  const values = Value === undefined ? (Values ?? []) : [Value]
  if ([...values, ...(Counts ?? []), ...Object.values(StatisticValues ?? {})].some((n) => Math.abs(n) > VALUE_MAX)) {
    return refuse('InvalidParameterValue', `The values of ${at} must be in the range of -2^360 to 2^360.`)
  }
  if (StatisticValues !== undefined) {
    const { SampleCount: count, Sum: sum, Minimum: min, Maximum: max } = StatisticValues
    return count > 0 && min <= max
      ? E.right({ count, sum, min, max, values: min === max ? [[min, count] as const] : undefined })
      : refuse('InvalidParameterValue', `${at}.StatisticValues needs a SampleCount above 0, and Minimum <= Maximum.`)
  }
  if (values.length > VALUES_MAX)
    return refuse('InvalidParameterValue', `${at}.Values must not have more than ${VALUES_MAX} members.`)
  if (Counts !== undefined && Counts.length > 0 && Counts.length !== Values?.length)
    return refuse('InvalidParameterValue', `The parameters ${at}.Values and ${at}.Counts must be of the same size.`)
  if (Counts?.some((count) => count < 0) === true)
    return refuse('InvalidParameterValue', `${at}.Counts must not be negative.`)
  const counted = values.map((value, place) => [value, Counts?.[place] ?? 1] as const)
  return E.right(samplesOf(counted.filter(([, count]) => count > 0)))
}

const faultOf = (datum: MetricDatum, at: string, now: number): string | undefined => {
  const { Timestamp = now, StorageResolution = MINUTE, Dimensions = [] } = datum
  if (Timestamp < now - PAST_MICROS || Timestamp > now + AHEAD_SECONDS_MAX * 1e6) {
    const when = Timestamp < now ? 'within the past two weeks' : 'no more than two hours in the future'
    return `The parameter ${at}.Timestamp must specify a time ${when}. The Region's time counts: see hsmlab clock.`
  }
  if (StorageResolution !== 1 && StorageResolution !== MINUTE) return `${at}.StorageResolution must be 1 or 60.`
  const isTwice = new Set(Dimensions.map(({ Name }) => Name)).size < Dimensions.length
  return isTwice ? `${at}.Dimensions has a name twice.` : undefined
}

export const putMetricData = ({ now, store }: CloudWatch): Table<Operations> => ({
  PutMetricData: {
    asks: ({ Namespace }) => [
      { action: 'cloudwatch:PutMetricData', resource: '*', context: { 'cloudwatch:namespace': Namespace } },
    ],
    run: async ({ Namespace: namespace, MetricData = [], EntityMetricData = [] }, { caller }) => {
      const data = [...MetricData, ...EntityMetricData.flatMap((entity) => entity.MetricData ?? [])]
      if (namespace.startsWith('AWS/'))
        return refuse('InvalidParameterValue', 'The value AWS/ for parameter Namespace is invalid.')
      if (data.length === 0) return refuse('MissingParameter', 'The parameter MetricData is required.')
      if (data.length > DATA_MAX)
        return refuse('InvalidParameterValue', `The collection MetricData must not have more than ${DATA_MAX} members.`)
      const received = now()
      const checked = E.traverseArrayWithIndex((place, datum: MetricDatum) => {
        const at = `MetricData.member.${place + 1}`
        const fault = nameFault({ ...datum, Namespace: namespace }, `${at}.`) ?? faultOf(datum, at, received)
        if (fault !== undefined) return refuse('InvalidParameterValue', fault)
        return E.map((samples: Samples) => ({ ...datum, samples }))(samplesIn(datum, at))
      })(data)
      if (E.isLeft(checked)) return checked
      const isStored = await store((history) => {
        for (const { samples, MetricName: name, Dimensions = [], Unit: unit = 'None', ...datum } of checked.right) {
          const at = roundDown(secondsOf(datum.Timestamp ?? received), datum.StorageResolution ?? MINUTE)
          const id = { ...caller.accountRegion, namespace, name, dimensions: Dimensions, unit }
          if (samples.count > 0) history.add(id, at, samples)
        }
      })
      return isStored ? E.right({}) : E.left(NOT_STORED)
    },
  },
})
