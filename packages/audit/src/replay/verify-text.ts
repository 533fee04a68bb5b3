import { countText } from '@hsmlab/event-sourcing'
import { brokenText, readFromFolderText } from './broken-text.ts'
import type { ReplayedState, ReplayReport, ReplayVerdict } from './verify.ts'

const stateText = ({ log, records, stateBytes, digest }: ReplayedState): string =>
  `${log}  ${countText(records, 'record')}, ${stateBytes} bytes of state, sha256 ${digest.slice(0, 16)}`

const verdictText = (verdict: ReplayVerdict): string => {
  switch (verdict.state) {
    case 'same':
      return `${stateText(verdict)}: byte for byte the live state`
    case 'different':
      return `${stateText(verdict)}: DIFFERS from the live state at byte ${verdict.differsAt}`
    case 'unchecked':
      return `${stateText(verdict)}: log intact`
    case 'broken':
    case 'gone':
      return brokenText(verdict)
  }
}

/** The intact log of a restore's temporary clone is only in the JSON. */
const isShown = (verdict: ReplayVerdict): boolean => !('isOfRemovedClone' in verdict)

/** The result of `replay --verify` for all logs together, in one line. */
export const replaySummary = ({ compared, logs: all, evidence }: ReplayReport): string => {
  const logs = all.filter(isShown)
  const count = (state: ReplayVerdict['state']): number => logs.filter((verdict) => verdict.state === state).length
  const [different, broken, gone] = [count('different'), count('broken'), count('gone')]
  const unchecked = logs.filter(({ state, log }) => state === 'unchecked' && log.startsWith('hsm-')).length
  if (broken > 0) return `${broken} of ${logs.length} logs cannot be replayed.`
  if (different > 0) return `${different} of ${logs.length} states differ from what replay gives.`
  if (evidence?.state === 'damaged') return 'The evidence is NOT INTACT. See: hsmlab audit verify'
  if (evidence?.state === 'unchecked') return 'Some of the evidence was NOT CHECKED. See: hsmlab audit verify'
  const left =
    ['', ' One damaged log is that of an HSM that is gone.'][gone] ??
    ` ${gone} damaged logs are those of HSMs that are gone.`
  if (!compared)
    return `hsmlab is not running, so there is no live state to compare with; chains, MACs and heads hold.${left}`
  const away =
    ['', ' One HSM does not run; its log is intact.'][unchecked] ??
    ` ${unchecked} HSMs do not run; their logs are intact.`
  const others = count('unchecked') - unchecked
  const ofServices = others === 0 ? '' : ` Not compared: ${countText(others, 'intact log')} without a live state.`
  return `Replay and live state are the same, byte for byte.${away}${ofServices}${left}`
}

/** One line for each log, then the summary. */
export const replayReportText = (report: ReplayReport): string =>
  [
    ...report.logs.filter(isShown).map(verdictText),
    ...(report.readFromFolder ?? []).map(readFromFolderText),
    ...(report.evidence?.lines ?? []),
    ...(report.evidence?.state === 'lost'
      ? ['INCOMPLETE: The history has recorded losses. See: hsmlab audit verify']
      : []),
    replaySummary(report),
  ].join('\n')
