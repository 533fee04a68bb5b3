import {
  type ClusterLogins,
  clusterOfTool,
  type InstanceStatus,
  placesNamedBy,
  publishedLoginProblem,
} from '@hsmlab/operator-api'
import { AS_ADMIN, AS_USER, isOwnInstance } from './exercises/commands.ts'
import type { Exercise, Progress } from './progress.ts'

const LOGINS = [
  ['admin', AS_ADMIN],
  ['cryptoUser', AS_USER],
] as const

const causeOf = (
  { exercise, done }: Progress,
  status: InstanceStatus,
  logins: ReadonlyArray<ClusterLogins>,
): string | undefined => {
  const { name, own, kills = [], steps } = exercise
  const who = `The exercise ${name}`
  const cluster = clusterOfTool(status, 'cli')
  const hsms = cluster?.hsms ?? []
  const makesCluster = own?.options?.includes('--empty') === true
  if (own !== undefined && !isOwnInstance(exercise, status.dataDirectory) && done.length === 0) {
    // An HSM that does not answer may have keys.
    const isUsed = status.controllerAway === true || hsms.some(({ keys }) => makesCluster || keys !== 0)
    if (isUsed) return `${who} changes a whole cluster, and this instance has one that may be in use.`
  }
  const users = LOGINS.filter(([, login]) => !makesCluster && steps.some(({ command }) => command.includes(login)))
  const [refusal] = users.flatMap(
    ([user]) => publishedLoginProblem(logins, cluster?.clusterId ?? 'a cluster', user, who) ?? [],
  )
  if (refusal !== undefined || own !== undefined) return refusal
  const [zone] = kills
  if (zone === undefined) return undefined
  const others = hsms.filter(({ availabilityZone }) => availabilityZone !== zone)
  if (others.length < 2 || others.length === hsms.length)
    return `${who} needs an HSM in ${zone}, and two in other zones.`
  const isKilling = done.length > steps.findIndex(({ command }) => command.includes('kill-az'))
  const fault = status.faults.find((each) => !isKilling && placesNamedBy(each.fault).includes(zone))
  return fault && `${who} heals all faults of ${zone}, and would end yours: ${fault.text}.`
}

/** The commands that start an instance which suits the exercise, and the exercise on it. */
export const onNewInstance = ({ name, own }: Exercise): string =>
  `hsmlab up --data ${name}-lab --detach --no-config --port 0 --console-port 0${own?.options === undefined ? '' : ` ${own.options}`} && hsmlab learn ${name} --data ${name}-lab`

/** Says why the exercise's commands would fail on this instance, or change what belongs to its user. The way out is `onNewInstance`. */
export const exerciseProblem: typeof causeOf = (progress, status, logins) => {
  const cause = causeOf(progress, status, logins)
  return cause && `${cause} Do it on a new instance:`
}
