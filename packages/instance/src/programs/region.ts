import { runService } from '@hsmlab/adapter-node/service'
import { startService } from '../runtime/start-service.ts'
import { region } from '../services/region.ts'

export const exitCode = runService('region', () => startService(region, process.env))
