import { awsCommand } from '@hsmlab/base'
import type { Rejection } from '@hsmlab/pkcs11'

/** Messages that explain why a program finds no cluster and how to fix it. PKCS#11 return values cannot express this. */

/** A configuration error, worded for the user. */
export type ConfigurationProblem = string | Pick<Rejection, 'message' | 'reasonCode'>

/** Why a program cannot use a cluster. */
export type NoCluster = Pick<Rejection, 'message' | 'reasonCode' | 'component'>

const named = (clusterId: string | undefined): string =>
  clusterId === undefined ? 'the configured addresses' : `cluster ${clusterId}`

/** `isOwn` means that the program sent its own settings file. */
export const damagedSettings = (
  problem: ConfigurationProblem,
  isOwn = false,
): Pick<Rejection, 'message' | 'reasonCode'> => {
  const cause = typeof problem === 'string' ? { message: problem } : problem
  const where = isOwn ? '' : ' They lie in the folder etc of the data folder.'
  return { ...cause, message: `The settings of the client cannot be used: ${cause.message}.${where}` }
}

/** The cluster is configured, but none of its HSMs responds. */
export const notReached = (clusterId: string | undefined, why: string): NoCluster => ({
  message: `No HSM of ${named(clusterId)} can be used: ${why} See: hsmlab status`,
  component: 'hsm',
})

export const notActivated = (clusterId: string | undefined): NoCluster => ({
  message: `${clusterId === undefined ? 'The cluster' : `Cluster ${clusterId}`} is not active yet. Set its first password with: cloudhsm-cli cluster activate`,
})

/** Nothing is configured, and there is no default cluster. `clusters` has only the initialized ones. */
export const noCluster = (clusters: ReadonlyArray<string> | undefined): NoCluster => {
  if (clusters === undefined)
    return {
      message: 'The controller does not answer, so no cluster is known. To see why: hsmlab status',
      component: 'controller',
    }
  const [known] = clusters
  return known === undefined
    ? {
        message: `No cluster is initialized yet. If none exists, run: ${awsCommand('cloudhsmv2 create-cluster')}, and create-hsm. Then run: ${awsCommand('cloudhsmv2 initialize-cluster')}`,
      }
    : notReached(known, 'the client has not connected to it.')
}
