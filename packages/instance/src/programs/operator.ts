import { runService } from '@hsmlab/adapter-node/service'
import { acceptLossOnce } from './accept-loss-once.ts'
import { prepareOnce } from './prepare-once.ts'
import { startOperatorService } from './start-operator-service.ts'

const run = ([command, ...args]: ReadonlyArray<string>): Promise<number> => {
  if (command === 'prepare') return prepareOnce(process.env)
  if (command === 'accept-loss') return acceptLossOnce(process.env, args)
  return runService('operator', () => startOperatorService(process.env))
}

export const exitCode = run(process.argv.slice(2))
