import { CLOUDHSM_MODEL } from '@hsmlab/aws-cloudhsm'
import { EC2_MODEL, RAM_MODEL } from '@hsmlab/aws-ec2'
import type { ServiceModel } from '@hsmlab/aws-front'
import { STS_MODEL } from '@hsmlab/aws-identity'
import { ANY_SERVICES } from './services.ts'

/** AWS's model of each service of the endpoint, with the operations that hsmlab has. */
export const awsModels = async (): Promise<ReadonlyArray<ServiceModel>> => {
  const loaded = await Promise.all(ANY_SERVICES.map(({ load }) => load()))
  const withoutLog = [CLOUDHSM_MODEL, EC2_MODEL, RAM_MODEL, STS_MODEL]
  return [...withoutLog, ...loaded.flatMap(({ models }) => models)]
}
