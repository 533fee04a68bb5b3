import * as E from 'fp-ts/lib/Either.js'
import { alarmChart, type AlarmsState, holdFigures, readCharts, type RunningCloudWatch } from '@hsmlab/aws-cloudwatch'
import { type CloudWatchReader, FIGURE_SECONDS } from '@hsmlab/operator-api'

const STOPPED = E.left({ code: 'LogDamaged', message: "CloudWatch's log cannot be read. See: hsmlab status" })

/** The console's charts, from CloudWatch's histories. `aheadMicros`: how far the Region's time was moved. */
export const chartReader = (
  running: RunningCloudWatch | undefined,
  state: () => AlarmsState | undefined,
  aheadMicros: () => number,
): Omit<CloudWatchReader, 'alarms'> => ({
  keepFigures: async ({ atMicros, figures }) => {
    if (running?.charts === undefined) return STOPPED
    const at = Math.floor((atMicros + aheadMicros()) / 1e6)
    holdFigures(await running.charts(), at, FIGURE_SECONDS, figures)
    return E.right({})
  },
  charts: async (asked) => (running?.charts === undefined ? STOPPED : readCharts(await running.charts(), asked)),
  alarmChart: async ({ arn, at }) => {
    if (running?.history === undefined) return STOPPED
    const alarm = state()
      ?.alarms.valuesArray()
      .find((each) => each.arn === arn)
    if (alarm === undefined) return E.left({ code: 'AlarmUnknown', message: 'There is no alarm with this ARN.' })
    return E.right(alarmChart(await running.history(), alarm, at))
  },
})
