import { actionsIn } from '@hsmlab/aws-front'
import { awsModels } from '@hsmlab/instance'

/** The names of all AWS calls that a limit can name, such as `kms:Decrypt`. */
export const awsActions = async (): Promise<ReadonlyArray<string>> => (await awsModels()).flatMap(actionsIn)
