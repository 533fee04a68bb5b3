import type { Cluster } from '../cluster/cluster.ts'
import { isClosing } from '../history/closing-steps.ts'
import { usernameOf } from '../history/perform-users.ts'
import type { Journal, WorkRecord } from '../history/record.ts'
import { follows, type UserChanges, userChangesOf } from './user-changes.ts'
import type { Violation } from './violation.ts'

/** Describes how the outcome of a login contradicts the user's changes. `isSeen`: the login must take this change into account. */
const defectOf = (
  { outcome, returnedAt = Infinity }: WorkRecord,
  password: number,
  { passwords, deletions }: UserChanges,
  isSeen: (change: WorkRecord) => boolean,
): string | undefined => {
  const begun = [...passwords, ...deletions].filter(({ invokedAt }) => invokedAt <= returnedAt)
  const own = begun.find(({ step }) => step.id === password)
  if (own === undefined) return outcome._tag === 'ok' ? 'succeeds, although nobody has set that password' : undefined
  if (outcome._tag === 'ok') {
    const later = begun.filter(isSeen).find(follows(own))
    return later && `succeeds after the acknowledged ${later.step.operation.type} of step ${later.step.id}`
  }
  const isLatest = isSeen(own) && begun.every((change) => change === own || follows(change)(own))
  const isRefused = outcome._tag === 'failed' && outcome.ckr === 'CKR_PIN_INCORRECT'
  return isLatest && isRefused ? 'is refused, although that is the last password' : undefined
}

/**
 * P1 for logins: the last password works, and older passwords and deleted users do not. A change that reached all HSMs applies at once.
 * A change that missed an HSM applies when the client reaches all HSMs again, unless the HSMs that had it may have left the cluster.
 */
export const checkLogins = ({ controller }: Cluster, journal: Journal): ReadonlyArray<Violation> => {
  const users = userChangesOf(journal)
  const hasAllHsms = Object.keys(controller.cluster()?.gone ?? {}).length === 0
  return journal.records.flatMap((login): ReadonlyArray<Violation> => {
    const { step, invokedAt } = login
    if (step.operation.type !== 'log-in') return []
    const { user, password } = step.operation
    const isSeen = (change: WorkRecord): boolean =>
      follows(change)(login) &&
      (journal.reaches.get(change.step.id)?.isComplete === true || (isClosing(step) && hasAllHsms))
    const changes = users.get(user)
    const defect = changes && defectOf(login, password, changes, isSeen)
    if (defect === undefined) return []
    const what = `at ${invokedAt.toFixed(0)} ms a login of ${usernameOf(user)} with password #${password} ${defect}`
    return [{ promise: 'P1', what }]
  })
}
