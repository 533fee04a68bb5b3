/** The parts of a scenario's run that the search and the table of incidents use. */
export {
  type ExploreStep,
  FAILURE_MODES,
  type FailureMode,
  type Phase,
  PHASES,
  type Subject,
} from './file/explore-step.ts'
export type { ExitEvidence } from './command/last-output.ts'
export { NO_ANSWER, OK, type Result } from './load/samples.ts'
export { freePort, READY_MILLIS, whyNotReady } from './command/readiness.ts'
export { commandsOn, withoutInjected } from './command/masked-commands.ts'
export { withoutSecrets } from './file/secrets.ts'
export { commandText, PORT, type ReadyConditions, TIMEOUT_MILLIS, withPort } from './file/own-programs.ts'
export { plainLine } from './command/output.ts'
export { request } from './command/request.ts'
export { pause, poll } from './ports/clock.ts'
export { loadTarget, loginProblemOf } from './run/load-target.ts'
export { type JunitCase, junitDocument } from './report/junit.ts'
export { actions } from './run/actions.ts'
export { clusterPlaces } from './run/cluster-places.ts'
export { makeKeysAndUsers, prepareInstance, STEADY_MILLIS_MAX } from './run/prepare.ts'
export { runningInstance } from './run/running-instance.ts'
export { withOneCluster } from './run/one-cluster.ts'
export { withReached } from './run/reach.ts'
export type { Action } from './file/steps.ts'
export { actionsOf, isOwnClient } from './file/uses.ts'
export { isAtTerminal } from './command/group.ts'
export {
  type CheckOutput,
  LONG_TIMEOUT_MILLIS,
  runCheck,
  runConfigure,
  setClusterVariables,
} from './command/user-commands.ts'
export { isAgreed, untilAgreed } from './run/agreement.ts'
export type { SeenCall } from './evaluate/evidence.ts'
export { callText as failedCallText, firstSentence } from './evaluate/format.ts'
export {
  harmedCalls,
  hasMissedItsCall,
  hitCalls,
  type HitEvidence,
  hitsOf,
  isOutageError,
  reachesHsm,
  SLACK_MILLIS,
} from './evaluate/hits.ts'
export type { RepeatResult } from './ports/instance.ts'
export { isProgramFailure } from './ports/events.ts'
export type { Fix, IncidentEvaluation, IncidentFinding, IncidentResult } from './report/incident.ts'
export { reportSections } from './report/page.ts'
export { openShippedScenarios, type ScenarioFile } from './run/open-scenario.ts'
export { NEEDS_SERVER, runOpened } from './run/run-opened.ts'
export type { IncidentObserver, IncidentStage } from './run/search-port.ts'
export { type ClientRun, runsOf } from './run/runs-of.ts'
export { withSetup } from './run/with-setup.ts'
export { prepareReports, writeReport } from './run/write-report.ts'
