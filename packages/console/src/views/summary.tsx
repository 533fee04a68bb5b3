import type { JSX } from 'preact'
import { groupedCountText } from '@hsmlab/event-sourcing'
import { connection, status } from '../live.ts'
import { type DrawnCluster, clustersInView } from '../clusters-in-view.ts'
import { programSeconds } from '../programs-in-view.ts'
import { isLive } from '../time.ts'
import { historyProblem } from '../history/past.ts'
import { isMeasured } from '../rates.ts'

/** Several seconds are counted, so that occasional calls do not make the summary flicker. */
const SECONDS_COUNTED = 5

/** The results as programs saw them. A request that the client proxy retried on another HSM does not count as failed. */
const Outcome = (): JSX.Element => {
  if (!isMeasured.value) return <b>Measuring the calls …</b>
  const seconds = programSeconds.value.slice(-SECONDS_COUNTED)
  const failed = seconds.reduce((sum, second) => sum + second.failed, 0)
  if (failed > 0)
    return <b class="bad">{`${groupedCountText(failed, 'call')} failed in the last ${seconds.length} s.`}</b>
  if (status.value?.unchecked?.some(({ service }) => service.startsWith('client-proxy')) === true)
    return <b class="bad">A client proxy does not answer, so its programs are unknown.</b>
  if (status.value?.awsPrograms === undefined)
    return <b class="bad">The AWS endpoint does not answer, so its programs are unknown.</b>
  return <b>{seconds.some(({ calls }) => calls > 0) ? 'No call fails.' : 'No calls at the moment.'}</b>
}

const Restarts = (): JSX.Element | null => {
  const blocked = (status.value?.namedPrograms ?? []).filter(({ restart }) => restart.verdict === 'no')
  const who = blocked.length === 1 ? blocked[0]?.name : groupedCountText(blocked.length, 'program')
  return blocked.length === 0 ? null : <b class="bad">{`${who} would not start again. `}</b>
}

const answeringText = (clusters: ReadonlyArray<DrawnCluster>): string => {
  const hsms = clusters.flatMap((cluster) => cluster.hsms)
  if (hsms.length === 0) return 'There is no HSM.'
  const answering = hsms.filter(({ isAnswering }) => isAnswering).length
  const part = `${answering} of ${groupedCountText(hsms.length, 'HSM')}`
  if (!isLive.value) return `${part} ${answering === 1 ? 'was' : 'were'} ACTIVE.`
  if (answering < 2) return `${part} ${answering === 1 ? 'answers' : 'answer'}.`
  const differ = clusters.some((each) => new Set(each.hsms.flatMap(({ digest }) => digest ?? [])).size > 1)
  if (differ) return `${part} answer, and do not hold the same keys yet.`
  return `${part} answer and hold the same keys${clusters.length > 1 ? ' within each cluster' : ''}.`
}

/** The state of the Region in one or two sentences. */
export const Summary = (): JSX.Element => {
  const clusters = clustersInView.value
  if (!isLive.value) {
    if (clusters === undefined)
      return (
        <>
          {historyProblem.value === undefined ? 'Reading the logs …' : `Cannot read the logs. ${historyProblem.value}`}
        </>
      )
    return <>The cluster as it was. {answeringText(clusters)} Nothing can be broken in the past.</>
  }
  if (connection.value !== 'live') return <>{status.value && 'This is the last known state.'}</>
  if (clusters?.length === 0) return <>There is no cluster yet.</>
  return (
    <>
      <Outcome /> <Restarts />
      {clusters === undefined
        ? 'The controller does not answer, so the clusters are unknown.'
        : answeringText(clusters)}
    </>
  )
}
