import * as E from 'fp-ts/lib/Either.js'
import {
  type AlarmsState,
  type ClusterHsms,
  alarmDefectsOf,
  metricsOf,
  periodOf,
  ruleText,
} from '@hsmlab/aws-cloudwatch'
import type { AlarmView } from '@hsmlab/operator-api'
import type { ControllerSide } from '../controller-side.ts'

const CHANGES_MAX = 100

/** Resolves to `undefined` if the controller is unreachable. */
export const clusterHsms = async ({ view }: ControllerSide): Promise<ReadonlyArray<ClusterHsms> | undefined> => {
  const seen = await view()
  if (E.isLeft(seen) || seen.right.problems.some(({ kind }) => kind !== 'history-damaged')) return undefined
  return seen.right.clusters.filter(({ state }) => state !== 'DELETED')
}

/** All alarms, as the console and scenarios need them. */
export const alarmViews = (
  { alarms, changes }: AlarmsState,
  clusters?: ReadonlyArray<ClusterHsms>,
): ReadonlyArray<AlarmView> => {
  const changesOf = new Map<string, Array<AlarmView['changes'][number]>>()
  for (const change of changes.values()) {
    const known = change.kind === 'Create' ? [] : (changesOf.get(change.arn) ?? [])
    if (change.kind === 'State')
      known.push({ atMicros: change.at, from: change.from, to: change.to, reason: change.reason })
    changesOf.set(change.arn, known)
  }
  return alarms.valuesArray().map((alarm) => {
    const { arn, account, region, settings, state, reason, stateAt } = alarm
    return {
      arn,
      account,
      region,
      name: settings.AlarmName,
      description: settings.AlarmDescription ?? '',
      rule: ruleText(settings),
      threshold: settings.Threshold,
      periodSeconds: periodOf(settings),
      evaluationPeriods: settings.EvaluationPeriods,
      metrics: metricsOf(settings).map(({ Namespace: namespace = '', MetricName: name = '', Dimensions = [] }) => ({
        namespace,
        name,
        dimensions: Object.fromEntries(Dimensions.map(({ Name, Value }) => [Name, Value])),
      })),
      state,
      reason,
      sinceMicros: stateAt,
      flaws: alarmDefectsOf(alarm, clusters),
      changes: (changesOf.get(arn) ?? []).slice(-CHANGES_MAX),
    }
  })
}
