import type { JSX } from 'preact'
import { groupedCountText } from '@hsmlab/base'
import { type Diagnosis, effectsOf } from '@hsmlab/operator-api'
import { rulesOffText } from '@hsmlab/ports'
import { answeringText, causesText, mayHoldUpCalls } from '../diagnosis-texts.ts'
import { connection, isProxyUnchecked, outage, status } from '../live.ts'
import { type DrawnCluster, clustersInView } from '../clusters-in-view.ts'
import { programSeconds } from '../programs-in-view.ts'
import { isFuture, isLive } from '../time.ts'
import { historyProblem } from '../history/past.ts'
import { isMeasured } from '../rates.ts'

/** Several seconds are counted, so that occasional calls do not make the summary flicker. */
const SECONDS_COUNTED = 5
const CAUSES_MAX = 2

/** The results as programs saw them. A call that failed with its HSM counts, even if the program has repeated it. */
const Outcome = (): JSX.Element | undefined => {
  if (!isMeasured.value) return <b>Measuring the calls …</b>
  const seconds = programSeconds.value.slice(-SECONDS_COUNTED)
  const failed = seconds.reduce((sum, second) => sum + second.failed, 0)
  if (failed > 0)
    return <b class="bad">{`${groupedCountText(failed, 'call')} failed in the last ${seconds.length} s.`}</b>
  if (outage.value && mayHoldUpCalls(outage.value)) return undefined
  if (isProxyUnchecked.value) return <b>The calls through a client proxy could not be counted.</b>
  if (status.value?.awsPrograms === undefined) return <b>The AWS calls could not be counted.</b>
  return <b>{seconds.some(({ calls }) => calls > 0) ? 'No call fails.' : 'No calls at the moment.'}</b>
}

const Restarts = (): JSX.Element | null => {
  const blocked = (status.value?.namedPrograms ?? []).filter(({ restart }) => restart.verdict === 'no')
  const who = blocked.length === 1 ? blocked[0]?.name : groupedCountText(blocked.length, 'program')
  return blocked.length === 0 ? null : <b class="bad">{`A restart of ${who} would fail. `}</b>
}

const Locks = (): JSX.Element | null => {
  const locked = (status.value?.clusters ?? []).flatMap(({ lockedUsers = [] }) => lockedUsers)
  const who = locked.length === 1 ? `${locked[0]?.username} is` : `${locked.length} users are`
  return locked.length === 0 ? null : <b class="bad" title={locked[0]?.fix}>{`${who} locked. `}</b>
}

const Warnings = (): JSX.Element => (
  <>
    {status.value?.warnings?.map(({ kind, subject, summary, text, fix }) => (
      <b key={`${kind} ${subject}`} class="bad" title={`${text} ${fix}`}>{`${summary}. `}</b>
    ))}
  </>
)

const hsmsText = (clusters: ReadonlyArray<DrawnCluster>): string => {
  const hsms = clusters.flatMap((cluster) => cluster.hsms)
  if (hsms.length === 0) return 'There is no HSM.'
  const answering = hsms.filter(({ isAnswering }) => isAnswering).length
  if (!isLive.value)
    return `${answering} of ${groupedCountText(hsms.length, 'HSM')} ${answering === 1 ? 'was' : 'were'} ACTIVE.`
  const part = answeringText(hsms)
  // Several causes leave no room for the comparison of keys.
  if (answering < 2 || (outage.value?.causes.length ?? 0) > 1) return `${part}.`
  const differ = clusters.some((each) => new Set(each.hsms.flatMap(({ digest }) => digest ?? [])).size > 1)
  if (differ) return `${part}, and do not hold the same keys yet.`
  return `${part} and hold the same keys${clusters.length > 1 ? ' within each cluster' : ''}.`
}

/** A count of HSMs is left out if it would distract from the cause, or include HSMs whose state is open. */
const isCountUseful = (clusters: ReadonlyArray<DrawnCluster>): boolean => {
  const tones = new Set(clusters.flatMap(({ hsms }) => hsms.map(({ tone }) => tone)))
  if (tones.has('low')) return false
  return outage.value === undefined || tones.has('bad')
}

const Effects = ({ diagnosis }: Readonly<{ diagnosis: Diagnosis }>): JSX.Element => (
  <span class="effects">
    {effectsOf(diagnosis.capabilities).map(({ label, text }) => (
      <span key={label}>
        <b>{label}:</b> {text}{' '}
      </span>
    ))}
  </span>
)

/** The state of the Region in a few sentences. An outage comes first, and its effect on programs gets a second line. */
export const Summary = (): JSX.Element => {
  const clusters = clustersInView.value
  if (isFuture.value) return <>This is the last state in the logs. Return to Live to inject a fault.</>
  if (!isLive.value) {
    if (clusters === undefined)
      return (
        <>
          {historyProblem.value === undefined ? 'Reading the logs …' : `Cannot read the logs. ${historyProblem.value}`}
        </>
      )
    return <>The cluster as it was. {hsmsText(clusters)} Return to Live to inject a fault.</>
  }
  if (connection.value !== 'live') return <>{status.value && 'This is the last known state.'}</>
  const diagnosis = outage.value
  if (clusters?.length === 0 && diagnosis === undefined) return <>There is no cluster yet.</>
  return (
    <>
      {diagnosis && <b class="bad">{`Outage: ${causesText(diagnosis, CAUSES_MAX)}. `}</b>}
      <Outcome /> <Restarts />
      <Locks />
      <Warnings />
      {clusters && isCountUseful(clusters) && hsmsText(clusters)}
      {diagnosis && <Effects diagnosis={diagnosis} />}
      {status.value?.rulesOff && <b>{` ${rulesOffText(status.value.rulesOff)}`}</b>}
    </>
  )
}
