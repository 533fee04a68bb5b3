import { runService } from '@hsmlab/adapter-node/service'
import { startService } from '../runtime/start-service.ts'
import { controller } from '../services/controller.ts'

export const exitCode = runService('controller', () => startService(controller, process.env))
