import * as E from 'fp-ts/lib/Either.js'
import type { KnownLogin } from '@hsmlab/hsm-node'
import type {
  CallResult,
  ClusterLogins,
  ClusterSummary,
  HsmNodeHandle,
  LoginState,
  ServiceApis,
} from '@hsmlab/operator-api'
import { callEach } from './call-each.ts'

/** HSMs may have different users. A login counts as valid only if it is valid on all HSMs that answer. */
const agreed = (states: ReadonlyArray<LoginState>): LoginState | undefined =>
  states.find((state) => state !== 'holds') ?? states[0]

const loginsOf = async (
  { clusterId, hsms }: ClusterSummary,
  hsmNodes: ReadonlyArray<HsmNodeHandle>,
  known: ReadonlyArray<KnownLogin>,
): Promise<ReadonlyArray<ClusterLogins>> => {
  const targets = hsms.flatMap(({ hsmId, availabilityZone }) =>
    hsmNodes.filter((node) => node.availabilityZone === availabilityZone).map((node) => ({ node, hsmId })),
  )
  const check = async (login: KnownLogin) => {
    // A login that no HSM could check is left out, so it is reported neither as valid nor as invalid.
    const { results } = await callEach(targets, ({ node, hsmId }) => node.loginState({ hsmId, ...login }))
    const state = agreed(results.flatMap((result) => result.state ?? []))
    return state === undefined ? [] : [{ username: login.username, state }]
  }
  const logins = (await Promise.all(known.map(check))).flat()
  return logins.length === 0 ? [] : [{ clusterId, logins }]
}

/** Checks the published logins of the ready-made cluster on each cluster with an HSM that answers. */
export const clusterLogins = async (
  { controller, hsmNodes }: Pick<ServiceApis, 'controller' | 'hsmNodes'>,
  known: ReadonlyArray<KnownLogin>,
): CallResult<Readonly<{ clusters: ReadonlyArray<ClusterLogins> }>> => {
  const listed = await controller.clusters()
  if (E.isLeft(listed)) return listed
  const clusters = await Promise.all(listed.right.clusters.map((cluster) => loginsOf(cluster, hsmNodes, known)))
  return E.right({ clusters: clusters.flat() })
}
