import { runService } from '@hsmlab/adapter-node/service'
import { controller } from '@hsmlab/instance/services/controller'
import { startService } from '@hsmlab/instance/start-service'

export const exitCode = runService('controller', () => startService(controller, process.env))
