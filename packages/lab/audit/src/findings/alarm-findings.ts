import { type Alarm, type AlarmDefect, ruleText } from '@hsmlab/aws-cloudwatch'
import { type Finding, finding } from './finding.ts'
import type { RuleName } from './rules.ts'

const RULE_OF: Readonly<Record<AlarmDefect['kind'], RuleName>> = {
  'no-metric': 'alarm-without-metric',
  'wrong-rule': 'alarm-with-wrong-rule',
  'no-data': 'alarm-without-data',
}

/** One finding for each kind of defect in an alarm. */
export const alarmFindings = (alarm: Alarm, defects: ReadonlyArray<AlarmDefect>): ReadonlyArray<Finding> => {
  const { arn, settings, putAt } = alarm
  return [...new Set(defects.map(({ kind }) => kind))].map((kind) => {
    const own = defects.filter((defect) => defect.kind === kind)
    const hints = [...new Set(own.map(({ cure }) => cure))]
    return finding(
      RULE_OF[kind],
      { kind: 'alarm', id: arn, name: settings.AlarmName },
      {
        message: `The alarm ${settings.AlarmName} is unreliable. ${own.map(({ message }) => message).join(' ')}`,
        who: 'whoever relies on the alarm',
        evidence: [{ text: `the alarm was put: ${ruleText(settings)}`, atMicros: putAt }],
        mend: { text: `${hints.join(' ')} Correct the alarm where you define it.`, commands: [] },
      },
    )
  })
}
