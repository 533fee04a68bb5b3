export { awsModels } from './aws-models.ts'
export {
  type ControllerSide,
  controllerSide,
  controllerSideHandlers,
  remoteControllerSide,
  stoppedControllerSide,
  switchedControllerSide,
} from './controller-side.ts'
export { openRegion, type Region } from './open-region.ts'
export type { StateLogFailed } from './open-services.ts'
export { isForEveryUser } from './health/pages.ts'
