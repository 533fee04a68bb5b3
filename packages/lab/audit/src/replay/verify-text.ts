import { countText } from '@hsmlab/base'
import { isUnusedAwsLog } from '../logs/log-identity.ts'
import { brokenText, readFromFolderText } from './broken-text.ts'
import type { ReplayedState, ReplayReport, ReplayVerdict } from './verify.ts'

const stateText = ({ log, records, stateBytes, digest }: ReplayedState): string =>
  `${log}  ${countText(records, 'record')}, ${stateBytes} bytes of state, sha256 ${digest.slice(0, 16)}`

export const verdictText = (verdict: ReplayVerdict): string => {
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

/**
 * Only the JSON has the intact logs of a restore's temporary clone, and of AWS services that were never used. While hsmlab runs,
 * `unchecked` means that a service did not answer, so its log is shown even if it is empty.
 */
export const shownLogs = ({ logs, compared }: ReplayReport): ReadonlyArray<ReplayVerdict> =>
  logs.filter((verdict) => {
    if (verdict.state !== 'same' && verdict.state !== 'unchecked') return true
    const hasPassed = verdict.state === 'same' || !compared
    return verdict.isOfRemovedClone !== true && !(hasPassed && isUnusedAwsLog(verdict.log, verdict.records))
  })

/** The result of `replay --verify` for all logs together, in one line. */
export const replaySummary = (report: ReplayReport): string => {
  const { compared, evidence } = report
  const logs = shownLogs(report)
  const count = (state: ReplayVerdict['state']): number => logs.filter((verdict) => verdict.state === state).length
  const [different, broken, gone] = [count('different'), count('broken'), count('gone')]
  const unchecked = logs.filter(({ state, log }) => state === 'unchecked' && log.startsWith('hsm-')).length
  if (broken > 0) return `${broken} of ${countText(logs.length, 'log')} cannot be replayed.`
  if (different > 0)
    return `${different} of ${countText(logs.length, 'live state')} ${different === 1 ? 'differs' : 'differ'} from what replay gives.`
  if (evidence?.state === 'damaged') return 'The evidence is NOT INTACT. See: hsmlab audit verify'
  if (evidence?.state === 'unchecked') return 'Some of the evidence was NOT CHECKED. See: hsmlab audit verify'
  const left =
    ['', ' One damaged log is that of an HSM that is gone.'][gone] ??
    ` ${gone} damaged logs are those of HSMs that are gone.`
  if (!compared)
    return `hsmlab is not running, so there is no live state to compare with. The logs can be replayed.${left}`
  const away =
    ['', ' One HSM does not run, so its log was only replayed.'][unchecked] ??
    ` ${unchecked} HSMs do not run, so their logs were only replayed.`
  const others = logs.flatMap(({ state, log }) => (state === 'unchecked' && !log.startsWith('hsm-') ? log : []))
  const ofServices =
    others.length === 0
      ? ''
      : ` Not compared: ${countText(others.length, 'intact log')} whose service does not answer (${others.join(', ')}).`
  return `Replay and live state are the same, byte for byte.${away}${ofServices}${left}`
}

/** The last lines of `replay --verify`. A recorded loss does not fail the command, so it comes after the summary. */
export const replayVerdict = (report: ReplayReport): string =>
  [
    replaySummary(report),
    ...(report.evidence?.state === 'lost'
      ? ['INCOMPLETE: The history has recorded losses. See: hsmlab audit verify']
      : []),
  ].join('\n')

/** One line for each log, and then the evidence. `replayVerdict` follows it. */
export const replayReportText = (report: ReplayReport): string =>
  [
    ...shownLogs(report).map(verdictText),
    ...(report.readFromFolder ?? []).map(readFromFolderText),
    ...(report.evidence?.lines ?? []),
  ].join('\n')
