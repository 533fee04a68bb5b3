import { runService } from '@hsmlab/adapter-node/service'
import { controller } from '@hsmlab/product/services/controller'
import { startService } from '@hsmlab/product/services/start-service'

export const exitCode = runService('controller', () => startService(controller, process.env))
