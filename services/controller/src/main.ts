import { runService } from '@hsmlab/adapter-node/service'
import { controller } from '@hsmlab/product/services/controller'
import { startPart } from '@hsmlab/product/services/start-service'

process.exitCode = await runService('controller', () => startPart(controller, process.env))
