import { canStart } from '@hsmlab/adapter-node/local'
import { actionsIn, errorsIn } from '@hsmlab/aws-front'
import { awsModels } from '@hsmlab/instance'
import type { CheckContext } from '../file/warnings.ts'

/** Collects the AWS actions and errors that hsmlab knows, and a check for the programs on this machine. */
export const surroundings = async (): Promise<CheckContext> => {
  const models = await awsModels()
  return {
    awsActions: models.flatMap(actionsIn),
    awsErrors: models.flatMap(errorsIn),
    canStart,
  }
}
