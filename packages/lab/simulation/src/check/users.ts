import type { HsmId } from '@hsmlab/domain'
import type { Hsm } from '@hsmlab/hsm-node'
import { type Cluster, placementsOf } from '../cluster/cluster.ts'
import { passwordOf, usernameOf } from '../history/perform-users.ts'
import type { Journal, WorkRecord } from '../history/record.ts'
import { follows, type UserChanges, userChangesOf } from './user-changes.ts'
import type { Violation } from './violation.ts'

/** Whether the change was acknowledged for this HSM, or for all HSMs before this one was restored from a backup. */
const isDueOn =
  ({ reaches }: Journal, hsmId: HsmId) =>
  ({ step }: WorkRecord): boolean => {
    const reach = reaches.get(step.id)
    return reach !== undefined && (reach.isComplete || reach.hsmIds.includes(hsmId))
  }

/** Describes how the user's account on the HSM contradicts the changes that the HSM must have. */
const defectOf = async (
  hsm: Hsm,
  { creation, passwords, deletions }: UserChanges,
  isDue: (change: WorkRecord) => boolean,
): Promise<string | undefined> => {
  const username = usernameOf(creation.step.id)
  const latest = passwords.filter((password) => !passwords.filter(isDue).some(follows(password)))
  const states = await Promise.all(
    latest.map(({ step }) => hsm.loginState({ username, role: 'crypto-user', password: passwordOf(step.id) })),
  )
  if (states.includes('missing')) {
    return passwords.some(isDue) && deletions.length === 0
      ? `lacks ${username}, whose creation was acknowledged`
      : undefined
  }
  if (deletions.filter(isDue).some(follows(creation))) return `has ${username}, whose deletion was acknowledged`
  return states.every((state) => state === 'changed') ? `does not have the last password of ${username}` : undefined
}

/**
 * P1 for users: each HSM has the creations, passwords and deletions that were acknowledged for it. HSMs do not repair users, so an HSM
 * may lack a change that failed, came with a warning, or happened while the HSM was being created.
 */
export const checkUsers = async (cluster: Cluster, journal: Journal): Promise<ReadonlyArray<Violation>> => {
  const violations: Violation[] = []
  const users = [...userChangesOf(journal).values()]
  for (const hsm of placementsOf(cluster).flatMap((placement) => placement.hsm() ?? [])) {
    for (const changes of users) {
      const defect = await defectOf(hsm, changes, isDueOn(journal, hsm.hsmId))
      if (defect !== undefined) violations.push({ promise: 'P1', what: `${hsm.hsmId} ${defect}` })
    }
  }
  return violations
}
