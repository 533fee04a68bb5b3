import { runService } from '@hsmlab/adapter-node/service'
import { region } from '@hsmlab/product/services/region'
import { startService } from '@hsmlab/product/services/start-service'

export const exitCode = runService('region', () => startService(region, process.env))
