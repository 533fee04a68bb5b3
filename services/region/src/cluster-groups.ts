import * as E from 'fp-ts/lib/Either.js'
import { type ClusterGroups, clusterGroupsOf } from '@hsmlab/aws-cloudwatch'
import { isOf } from '@hsmlab/domain/cluster'
import type { AuditReader } from '@hsmlab/operator-api'
import type { ControllerSide } from './controller-side.ts'

/** The log groups of clusters. The controller provides their owners, and the audit sink provides their events. */
export const clusterGroups = (controller: ControllerSide, audit: AuditReader): ClusterGroups =>
  clusterGroupsOf(audit, async (accountRegion) => {
    const seen = await controller.view()
    return E.isLeft(seen)
      ? seen
      : E.right(seen.right.clusters.filter(isOf(accountRegion)).map(({ clusterId }) => clusterId))
  })
