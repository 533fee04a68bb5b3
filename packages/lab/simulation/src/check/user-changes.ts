import type { Journal, WorkRecord } from '../history/record.ts'

/** The attempted changes of one user, whatever their outcome. */
export type UserChanges = Readonly<{
  creation: WorkRecord
  /** The creation and the password changes. The id of each step identifies its password. */
  passwords: ReadonlyArray<WorkRecord>
  deletions: ReadonlyArray<WorkRecord>
}>

/** The changes of each user, indexed by the id of the step that created the user. */
export const userChangesOf = ({ records }: Journal): ReadonlyMap<number, UserChanges> => {
  const attempted = records.filter(({ outcome }) => outcome._tag !== 'skipped')
  const changesOf = (creation: WorkRecord): UserChanges => {
    const ofType = (type: 'change-password' | 'delete-user'): ReadonlyArray<WorkRecord> =>
      attempted.filter(({ step: { operation } }) => operation.type === type && operation.user === creation.step.id)
    return { creation, passwords: [creation, ...ofType('change-password')], deletions: ofType('delete-user') }
  }
  const creations = attempted.filter(({ step }) => step.operation.type === 'create-user')
  return new Map(creations.map((creation) => [creation.step.id, changesOf(creation)]))
}

/** Whether `later` began after `earlier` was acknowledged. An unacknowledged change may take effect at any time. */
export const follows =
  ({ outcome, returnedAt = Infinity }: WorkRecord) =>
  (later: WorkRecord): boolean =>
    outcome._tag === 'ok' && later.invokedAt > returnedAt
