import { runService } from '@hsmlab/adapter-node/service'
import { region } from '@hsmlab/product/services/region'
import { startPart } from '@hsmlab/product/services/start-service'

process.exitCode = await runService('region', () => startPart(region, process.env))
