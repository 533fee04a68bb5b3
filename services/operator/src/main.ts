import { runService } from '@hsmlab/adapter-node/service'
import { prepareOnce } from './prepare-once.ts'
import { startOperatorService } from './start-operator-service.ts'

export const exitCode = process.argv.includes('prepare')
  ? prepareOnce(process.env)
  : runService('operator', () => startOperatorService(process.env))
