import { countText, groupedCountText } from '@hsmlab/event-sourcing'
import type { ReplayReport, ReplayVerdict } from '../replay/verify.ts'
import { isShown, lossLines, verdictText } from '../replay/verify-text.ts'
import { countRows, evidenceParagraphs, evidenceVerdict } from './evidence-text.ts'
import type { AuditReport } from './verify.ts'

const isReplayed = ({ state }: ReplayVerdict): boolean => state === 'same' || state === 'unchecked'

const replayedRows = (logs: ReadonlyArray<ReplayVerdict>): ReadonlyArray<readonly [string, string]> =>
  [true, false].flatMap((isOfHsms) => {
    const own = logs.filter((each) => isReplayed(each) && each.log.startsWith('hsm-') === isOfHsms)
    const events = own.reduce((sum, each) => sum + ('records' in each ? each.records : 0), 0)
    const counts = `${groupedCountText(events, 'event')} in ${countText(own.length, 'log')}`
    return own.length === 0 ? [] : [[isOfHsms ? 'HSMs' : 'Services', counts]]
  })

/** Like `replayReportText`, but the logs without a problem are only counted. */
export const briefReplayText = (report: ReplayReport, audit: AuditReport, hasResets: boolean): string => {
  const logs = report.logs.filter(isShown)
  return [
    ...countRows('Replayed', replayedRows(logs)),
    logs.flatMap((each) => (isReplayed(each) ? [] : verdictText(each))).join('\n'),
    ...evidenceParagraphs(audit),
    ...(audit.sound ? [evidenceVerdict(audit, hasResets)] : lossLines(report)),
  ]
    .filter((paragraph) => paragraph !== '')
    .join('\n\n')
}
