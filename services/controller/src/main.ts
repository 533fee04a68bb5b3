import { runService } from '@hsmlab/adapter-node/service'
import { controller } from '@hsmlab/product/services/controller'
import { startService } from '@hsmlab/product/services/start-service'

process.exitCode = await runService('controller', () => startService(controller, process.env))
