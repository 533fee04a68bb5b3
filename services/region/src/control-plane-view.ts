import type { Controller } from '@hsmlab/controller'
import { allClusters, cidrOf, type Cluster, hsmsOf, hsmSubnets, stateOf } from '@hsmlab/domain/cluster'
import type { ControlPlaneView, KnownCluster, KnownVpc } from '@hsmlab/operator-api'

/** The account of access keys that do not identify an account. */
export const DEFAULT_ACCOUNT = '000000000000'

const clusterIn =
  ({ sighting, showsTransitions }: Controller) =>
  (cluster: Cluster): KnownCluster => {
    const hsms = hsmsOf(cluster)
    const serving = hsms.filter(({ hsmId, state }) => {
      const seen = sighting(hsmId)
      return state === 'ACTIVE' && seen?.isSilent === false && seen.description?.condition === 'serving'
    })
    const { clusterId, account, region, trustAnchor } = cluster
    const state = stateOf(cluster, showsTransitions)
    return {
      clusterId,
      account,
      region,
      state,
      hsmsServing: serving.length,
      hsms: hsms.length,
      hsmIds: hsms.map(({ hsmId }) => hsmId),
      ...(trustAnchor !== undefined && { trustAnchor }),
    }
  }

const vpcIn =
  (controller: Controller) =>
  (region: string): KnownVpc => {
    const { vpcId, subnets } = controller.vpc({ account: DEFAULT_ACCOUNT, region })
    return {
      region,
      vpcId,
      subnets: subnets.map((subnet) => ({
        subnetId: subnet.subnetId,
        availabilityZone: subnet.availabilityZone,
        cidr: cidrOf(subnet),
      })),
    }
  }

/** Clusters and networks as the endpoint's pages and CloudWatch Logs need them. */
export const controlPlaneView = (controller: Controller): ControlPlaneView => ({
  clusters: allClusters(controller.state().plane).map(controller.viewOf).map(clusterIn(controller)),
  vpcs: controller.regions().map(vpcIn(controller)),
  hsmSubnets: hsmSubnets(controller.state().plane),
  problems: controller.problems(),
})
