export { startComposeOperator } from './compose-operator.ts'
export { acceptLoss, prepareVolumes } from './prepare-volumes.ts'
export { serveHealth } from '../runtime/health-sockets.ts'
