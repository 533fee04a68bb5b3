/**
 * The leniencies and extensions about clusters. They wrap the AWS operations here, because the controller has no profile, and because the
 * rules of the service-linked role need the state of both the controller and IAM.
 */

import * as E from 'fp-ts/lib/Either.js'
import { CLOUDHSM_NAMESPACE, MONITORING_SESSIONS } from '@hsmlab/aws-cloudwatch'
import { awsError, type Call, explained, type Input, type Outcome, type Service } from '@hsmlab/aws-front'
import { invariant } from '@hsmlab/base'
import type { Controller } from '@hsmlab/controller'
import type { HsmId } from '@hsmlab/domain'
import { DEFAULT_LIMITS } from '@hsmlab/domain/cluster'
import { type ControlPlaneView, type KnownCluster, OWN_USER_AGENT } from '@hsmlab/operator-api'
import { ruleNote, type Strictness } from '@hsmlab/ports'

type Run = Service['rows'][string]['run']
type Wrappers = Readonly<Record<string, (run: Run) => Run>>
type RulesEnv = Readonly<{
  strictness: Strictness
  clustersOf: (call: Call) => Promise<Outcome<ReadonlyArray<KnownCluster>>>
  hasRole: (call: Call) => Promise<Outcome<boolean>>
}>

const ROLE = 'AWSServiceRoleForCloudHSM'
/** IAM stores no deletion tasks, so the id says that the task has failed. */
const FAILED_TASK = `task/aws-service-role/cloudhsm.amazonaws.com/${ROLE}/00000000-0000-4000-8000-000000000000`
const ROLE_IN_USE =
  'The account still has CloudHSM clusters. Delete all of them first, including the ready-made cluster.'

/** AWS publishes neither a code nor a message. */
const FEDERATED = awsError(
  'CloudHsmAccessDeniedException',
  `A federated user cannot create the service-linked role ${ROLE}. Let an IAM user create that role, or the account's first cluster. ${ruleNote('federated-cluster')}`,
)
const WAIT_FOR_ACTIVE = `If you have just activated the cluster, wait until it is ACTIVE. ${ruleNote('early-hsm')}`

const wrapped = (service: Service, wrappers: Wrappers): Service => {
  const rows = { ...service.rows }
  for (const [operation, wrap] of Object.entries(wrappers)) {
    const row = rows[operation]
    if (row !== undefined) rows[operation] = { ...row, run: wrap(row.run) }
  }
  return { ...service, rows }
}

const afterSuccess =
  (then: (call: Call, output: Input) => unknown) =>
  (run: Run): Run =>
  async (input, call) => {
    const outcome = await run(input, call)
    if (E.isRight(outcome)) await then(call, outcome.right)
    return outcome
  }

/** "Resolving AWS CloudHSM cluster creation failures". On AWS, the account's first cluster creates the role, which outlives it. */
const createsRole = async ({ clustersOf, hasRole }: RulesEnv, call: Call): Promise<Outcome<boolean>> => {
  const [clusters, exists] = [await clustersOf(call), await hasRole(call)]
  if (E.isLeft(clusters)) return clusters
  return E.isLeft(exists) ? exists : E.right(clusters.right.length === 0 && !exists.right)
}

const cloudhsmRules = (env: RulesEnv): Wrappers => ({
  CreateCluster: (run) => async (input, call) => {
    const { strictness } = env
    if (call.caller.identity.kind === 'federated' && strictness.isChecked()) {
      const isFirst = await createsRole(env, call)
      if (E.isLeft(isFirst) && strictness.enforces('federated-cluster')) return isFirst
      if (E.isRight(isFirst) && isFirst.right && strictness.refuses('federated-cluster')) return E.left(FEDERATED)
    }
    const outcome = await run(input, call)
    if (E.isRight(outcome) && input['HsmType'] === 'hsm1.medium') strictness.noteExtension('hsm1-cluster')
    return outcome
  },
  CreateHsm: (run) => async (input, call) => {
    const outcome = await run(input, call)
    if (!env.strictness.isChecked()) return outcome
    const clusters = await env.clustersOf(call)
    const own = E.isLeft(clusters)
      ? []
      : clusters.right.filter(({ region }) => region === call.caller.accountRegion.region)
    if (E.isLeft(outcome)) {
      const isEarly = own.some(
        ({ clusterId, state, hsms }) => clusterId === input['ClusterId'] && state === 'INITIALIZED' && hsms > 0,
      )
      return isEarly && env.strictness.enforces('early-hsm')
        ? E.left(explained(outcome.left, outcome.left.message, WAIT_FOR_ACTIVE))
        : outcome
    }
    if (own.reduce((sum, { hsms }) => sum + hsms, 0) > DEFAULT_LIMITS.hsmsPerRegion)
      env.strictness.noteExtension('hsm-quota')
    return outcome
  },
})

/** "Service-linked roles for AWS CloudHSM". IAM accepts the deletion of a role in use, and then fails its task. */
const iamRules = ({ strictness, clustersOf, hasRole }: RulesEnv): Wrappers => ({
  DeleteServiceLinkedRole: (run) => async (input, call) => {
    if (String(input['RoleName']).toLowerCase() !== ROLE.toLowerCase() || !strictness.isChecked())
      return run(input, call)
    const [clusters, exists] = [await clustersOf(call), await hasRole(call)]
    if (E.isLeft(clusters)) return strictness.enforces('linked-role-in-use') ? clusters : run(input, call)
    const isInUse = E.isRight(exists) && exists.right && clusters.right.some(({ state }) => state !== 'DELETED')
    return isInUse && strictness.refuses('linked-role-in-use')
      ? E.right({ DeletionTaskId: FAILED_TASK })
      : run(input, call)
  },
  GetServiceLinkedRoleDeletionStatus: (run) => (input, call) =>
    input['DeletionTaskId'] === FAILED_TASK
      ? E.right({ Status: 'FAILED', Reason: { Reason: `${ROLE_IN_USE} ${ruleNote('linked-role-in-use')}` } })
      : run(input, call),
})

/** An alarm for an idle HSM. Strict mode accepts it too, and `hsmGauges` then counts the sessions that keep it from working. */
const alarmRules = ({ strictness }: RulesEnv): Wrappers => ({
  PutMetricAlarm: (run) => (input, call) => {
    const isOnSessions = input['Namespace'] === CLOUDHSM_NAMESPACE && input['MetricName'] === 'HsmSessionCount'
    if (isOnSessions && Number(input['Threshold']) < MONITORING_SESSIONS) strictness.refuses('idle-sessions')
    return run(input, call)
  },
})

/** Tells the controller which new HSMs a user has requested. This runs in the controller's process. */
export const delayingJoins = (cloudhsm: Service, controller: Controller): Service =>
  wrapped(cloudhsm, {
    CreateHsm: afterSuccess(({ userAgent }, output) => {
      const hsm = output['Hsm'] as Readonly<{ HsmId: HsmId }> | undefined
      if (hsm !== undefined && userAgent !== OWN_USER_AGENT) controller.delayJoin(hsm.HsmId)
    }),
  })

export const withClusterRules = (
  apis: ReadonlyArray<Service>,
  view: () => Promise<Outcome<ControlPlaneView>>,
  strictness: Strictness,
): ReadonlyArray<Service> => {
  const env: RulesEnv = {
    strictness,
    clustersOf: async ({ caller }) => {
      const seen = await view()
      return E.isLeft(seen)
        ? seen
        : E.right(seen.right.clusters.filter(({ account }) => account === caller.accountRegion.account))
    },
    hasRole: async ({ caller, requestId }) => {
      const row = apis.find(({ model }) => model.serviceId === 'IAM')?.rows['GetRole']
      invariant(row !== undefined, 'the list has IAM')
      const found = await row.run({ RoleName: ROLE }, { caller, requestId })
      return E.isLeft(found) && found.left.code !== 'NoSuchEntity' ? found : E.right(E.isRight(found))
    },
  }
  const rules: Readonly<Record<string, Wrappers>> = {
    'CloudHSM V2': cloudhsmRules(env),
    IAM: iamRules(env),
    CloudWatch: alarmRules(env),
  }
  return apis.map((api) => {
    const wrappers = rules[api.model.serviceId]
    return wrappers === undefined ? api : wrapped(api, wrappers)
  })
}
