export {
  type ControllerIdentity,
  type ControllerSettings,
  DEFAULT_CONTROLLER_SETTINGS,
  REAL_TIME_CONTROLLER_SETTINGS,
  withAllowances,
  withBackupDay,
  withOpenWindows,
} from './controller-env.ts'
export { CONTROLLER_LOG, controllerFold, VAULT_DAMAGED } from './controller-fold.ts'
export type { ControllerOpenFailure } from './controller-log.ts'
export type { Controller } from './controller.ts'
export { openController } from './open-controller.ts'
export { CLOUDWATCH_NAMES, controllerMetrics } from './operator-api/controller-metrics.ts'
export { dueWorkHandlers } from './operator-api/due-work-handlers.ts'
export { controllerLog, localController, stoppedController } from './operator-api/local-controller.ts'
export { backupSource } from './plan.ts'
export type { ControllerRefusal } from './refusal.ts'
export { damagedBackups, vaultProblem } from './vault.ts'
export { SILENT, ZEROIZED } from './watch.ts'
