import { countText, groupedCountText } from '@hsmlab/base'
import type { ReplayReport, ReplayVerdict } from '../replay/verify.ts'
import { shownLogs, verdictText } from '../replay/verify-text.ts'
import { countRows, listedTexts } from './evidence-text.ts'
import type { AuditReport } from './verify.ts'

const isReplayed = ({ state }: ReplayVerdict): boolean => state === 'same' || state === 'unchecked'

const replayedRows = (logs: ReadonlyArray<ReplayVerdict>): ReadonlyArray<readonly [string, string]> =>
  [true, false].flatMap((isOfHsms) => {
    const own = logs.filter((each) => isReplayed(each) && each.log.startsWith('hsm-') === isOfHsms)
    const events = own.reduce((sum, each) => sum + ('records' in each ? each.records : 0), 0)
    const counts = `${groupedCountText(events, 'event')} in ${countText(own.length, 'log')}`
    return own.length === 0 ? [] : [[isOfHsms ? 'HSMs' : 'Services', counts]]
  })

/** Like `replayReportText`, but the logs without a problem are only counted. A log that fails its replay fails the audit too, and is listed once. */
export const briefReplayText = (report: ReplayReport, audit: AuditReport): string => {
  const logs = shownLogs(report)
  const failed = logs.flatMap((each) => (isReplayed(each) ? [] : verdictText(each)))
  const problems = failed.length > 0 || audit.sound ? failed : listedTexts(audit)
  return [...countRows('Replayed', replayedRows(logs)), ...(problems.length === 0 ? [] : [problems.join('\n')])].join(
    '\n\n',
  )
}
