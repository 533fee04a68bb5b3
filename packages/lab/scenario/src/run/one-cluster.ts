/*
 * A run tests one cluster: the one that PKCS#11 programs get in their first slot. Beside a clone, that need not be the oldest, and a
 * restore changes it during the run. So a run sees only a status without the other clusters, and is refused if some of its clients would
 * use one of those, where no fault could reach them. If only one of PKCS#11 and `cloudhsm-cli` was moved to a clone, it is unknown which
 * cluster the user means, so that is refused too.
 */
import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult, InstanceStatus } from '@hsmlab/operator-api'
import type { Scenario } from '../file/scenario.ts'
import { testsOwnProgram, usesAlias, usesCli, usesKms } from '../file/uses.ts'
import { keyStore, READY_MADE_ALIAS } from '../load/key-store.ts'
import type { RunningInstance } from '../ports/instance.ts'

const refused = (message: string) => E.left({ code: 'ScenarioNotRun', message })

const pkcs11ClusterOf = ({ clientClusters }: InstanceStatus): string | undefined =>
  clientClusters?.find(({ tool }) => tool === 'pkcs11')?.clusterIds[0]

/** Leaves out all clusters but the first of `preferred` that exists. Without one, the oldest that is not being deleted stays. */
export const withOneCluster = (
  status: InstanceStatus,
  preferred: ReadonlyArray<string | undefined> = [pkcs11ClusterOf(status)],
): InstanceStatus => {
  const named = preferred.flatMap((id) => status.clusters.filter(({ clusterId }) => clusterId === id))
  const living = status.clusters.filter(({ state }) => !state.startsWith('DELETE'))
  return { ...status, clusters: [...named, ...living, ...status.clusters].slice(0, 1) }
}

/** Follows the cluster that clients use. While the client proxy does not answer, the run keeps the `latest` one. */
export const followCluster = () => {
  let latest: string | undefined
  const narrow = async (answer: AsyncResult<InstanceStatus>): AsyncResult<InstanceStatus> => {
    const status = await answer
    if (E.isLeft(status)) return status
    if (latest === undefined && status.right.clusters.length > 1 && status.right.clientClusters === undefined)
      return refused('The client proxy does not say which of the clusters its clients use. See: hsmlab status')
    const narrowed = withOneCluster(status.right, [pkcs11ClusterOf(status.right), latest])
    latest = narrowed.clusters[0]?.clusterId ?? latest
    return E.right(narrowed)
  }
  return { narrow, latest: () => latest }
}

/** Resolves to the status. Left: the scenario's clients would use different clusters. */
export const requireOneCluster = async (
  scenario: Scenario,
  instance: Pick<RunningInstance, 'status' | 'aws' | 'cluster'>,
  isFresh: boolean,
): AsyncResult<InstanceStatus> => {
  const status = await instance.status()
  if (E.isLeft(status) || status.right.clientClusters === undefined) return status
  const used = pkcs11ClusterOf(status.right)
  const apart = (other: string, fix: string) =>
    refused(`${scenario.name} needs one cluster, but PKCS#11 programs use ${used ?? 'none'}, and ${other}. ${fix}`)
  if (used === undefined) return apart('there are several', 'Choose one with: configure-pkcs11 --cluster-id ID')
  for (const { tool, clusterIds } of status.right.clientClusters) {
    const [other] = clusterIds.filter((id) => id !== used)
    const uses = `${tool === 'cli' ? 'cloudhsm-cli' : `the ${tool} client`} uses ${clusterIds.join(' and ') || 'none'}`
    if (
      !clusterIds.includes(used) &&
      (tool === 'cli' ? other !== undefined || usesCli(scenario) : other !== undefined && testsOwnProgram(scenario))
    )
      return apart(uses, `Change that with: configure-${tool} --cluster-id ${used}`)
    if (tool === 'cli' && usesCli(scenario) && other !== undefined)
      return apart(uses, `Change that with: configure-cli remove-cluster --cluster-id ${other}`)
  }
  const own: ReadonlyArray<string> = status.right.clusters.flatMap(({ hsms }) => hsms.map(({ hsmId }) => hsmId))
  const foreign = JSON.stringify(scenario.timeline ?? [])
    .match(/(?<=")hsm-[2-7a-z]{11,16}(?=")/g)
    ?.find((id) => !own.includes(id))
  if (foreign !== undefined) return apart(`${foreign} is none of its HSMs`, 'Name one of those, such as hsm-1.')
  // A key store of the run's own is created in the run's cluster. The setup or the load reports a key that does not work.
  const ofStore =
    usesKms(scenario) && usesAlias(scenario, isFresh) ? await keyStore(instance).aliasCluster() : undefined
  return ofStore === undefined || ofStore === used
    ? status
    : apart(
        `the key store of ${READY_MADE_ALIAS} uses ${ofStore}`,
        `Move the key store, or change the programs' cluster with: configure-pkcs11 --cluster-id ${ofStore}`,
      )
}
