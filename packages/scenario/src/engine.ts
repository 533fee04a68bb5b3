/** The parts of a scenario's run that the search uses too. */
export {
  type ExploreStep,
  FAILURE_MODES,
  type FailureMode,
  type Phase,
  PHASES,
  type Subject,
} from './file/explore-step.ts'
export { NO_ANSWER, OK, type Result } from './load/samples.ts'
export { freePort, READY_MILLIS, whyNotReady } from './command/readiness.ts'
export { commandsOn, withoutInjected } from './command/masked-commands.ts'
export { commandText, PORT, type ReadyConditions, withPort } from './file/own-programs.ts'
export { plainLine } from './command/output.ts'
export { request } from './command/request.ts'
export { pause, poll } from './ports/clock.ts'
export { loadTarget } from './run/run-scenario.ts'
export { type JunitCase, junitDocument } from './report/junit.ts'
export { actions } from './run/actions.ts'
export { clusterPlaces } from './run/cluster-places.ts'
export { makeKeysAndUsers, prepareInstance } from './run/prepare.ts'
export { runningInstance } from './run/running-instance.ts'
export { withReached } from './run/reach.ts'
export type { Action } from './file/steps.ts'
export { actionsOf, isOwnClient } from './file/uses.ts'
export { isAtTerminal } from './command/group.ts'
