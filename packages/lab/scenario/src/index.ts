export type { Commands } from './command/commands.ts'
export { type Composition, type CompositionChoice, findComposition } from './docker/composition.ts'
export { type DockerFaults, dockerFaults } from './docker/docker-faults.ts'
export type { CheckContext } from './file/warnings.ts'
export type { Command } from './file/own-programs.ts'
export { warningsAbout, readScenario } from './file/read-scenario.ts'
export type { Inventory, ResourceKind } from './file/resources.ts'
export type { Scenario } from './file/scenario.ts'
export { scenarioSchema } from './file/schema.ts'
export { withCommand } from './file/with-command.ts'
export { incidentLines, isWaived } from './report/incident.ts'
export { quotaArguments } from './run/fresh-instance.ts'
export type { Report } from './report/report.ts'
export { briefParagraphs, clientRows } from './report/brief-text.ts'
export { headline, reportText } from './report/text.ts'
export type { RunEvent } from './ports/events.ts'
export type { HsmContent, RunningInstance, CheckResult } from './ports/instance.ts'
export { rdsClient, textIn } from './run/rds-client.ts'
export { meantComposition, operatorOf } from './run/with-composition.ts'
export {
  isShipped,
  warningsText,
  listShippedScenarios,
  openScenario,
  type ScenarioFile,
  TOPICS,
} from './run/open-scenario.ts'
export { type ScenarioResult, runScenarioFiles } from './run/run-files.ts'
export { removeReports, removeScenarioReports, type ReportPaths } from './run/remove-reports.ts'
export { junitOutputs } from './run/write-report.ts'
export type { Progress, RunIo, ScenarioOptions } from './run/run-opened.ts'
export { exploreStepOf, type Recipe } from './file/recipe.ts'
export { hasRandomStep } from './file/expand-random.ts'
export { KEPT_RUNS_MAX } from './run/keep-logs.ts'
export { isOwnClient, runsCommands } from './file/uses.ts'
