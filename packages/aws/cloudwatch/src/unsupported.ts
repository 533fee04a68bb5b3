import type { UnsupportedMembers } from '@hsmlab/aws-front'
import type { Operations } from './model.ts'

/** Request members of CloudWatch that hsmlab refuses by name. */
export const UNSUPPORTED: UnsupportedMembers<keyof Operations> = {
  code: 'InvalidParameterValue',
  members: {
    DescribeAlarmHistory: { AlarmContributorId: 'alarms with contributors' },
    ListMetrics: { OwningAccount: 'cross-account observability' },
    PutMetricAlarm: {
      EvaluationWindow: 'configurable evaluation windows',
      WarmUpConfiguration: 'warm-up periods of alarms',
      ActionConfiguration: 'settings for the notifications of alarms',
    },
  },
}
