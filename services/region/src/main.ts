import { runService } from '@hsmlab/adapter-node/service'
import { region } from '@hsmlab/instance/services/region'
import { startService } from '@hsmlab/instance/start-service'

export const exitCode = runService('region', () => startService(region, process.env))
