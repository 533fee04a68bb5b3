import type { Rng } from '../random/rng.ts'
import { stepList } from './step-list.ts'
import type { Operation, Step } from './steps.ts'

const USERS_MAX = 3
const PASSWORD_CHANGES_MAX = 2
/** Share of users that are deleted, and of those that a crypto user tries to change. */
const DELETED = 0.45
const CHANGED_WITHOUT_PERMISSION = 0.25
/** Share of changes after which a program logs in, with the new password or an older one, and the delay of that login. */
const LOGINS = 0.5
const LOGIN_MILLIS = [15, 600] as const

export type UserPlanOptions = Readonly<{ durationMillis: number; firstId: number }>

/** Draws users from their creation to their deletion, and logins in between. */
export const planUsers = (rng: Rng, { durationMillis, firstId }: UserPlanOptions): ReadonlyArray<Step> => {
  const { steps, work } = stepList(firstId, durationMillis)
  for (let users = 1 + rng.below(USERS_MAX); users > 0; users -= 1) {
    // Early users are on all HSMs, and their later changes meet the faults.
    let at = rng.between(0, durationMillis * rng.pick([0.05, 0.6]))
    const user = work(at, 'admin', { type: 'create-user' })
    const passwords: [number, ...number[]] = [user]
    const soon = (): number => at + rng.between(...LOGIN_MILLIS)
    const change = (operation: Operation): void => {
      at = rng.between(at, (at + 2 * durationMillis) / 3)
      const id = work(at, 'admin', operation)
      if (operation.type === 'change-password') passwords.push(id)
      if (rng.happens(LOGINS)) work(soon(), 'admin', { type: 'log-in', user, password: rng.pick(passwords) })
    }
    if (rng.happens(CHANGED_WITHOUT_PERMISSION)) {
      const attempt = rng.pick<Operation>([
        { type: 'create-user' },
        { type: 'change-password', user },
        { type: 'delete-user', user },
      ])
      work(soon(), 'app-1', { type: 'forbidden', attempt })
    }
    for (let i = rng.below(PASSWORD_CHANGES_MAX + 1); i > 0; i -= 1) change({ type: 'change-password', user })
    if (rng.happens(DELETED)) change({ type: 'delete-user', user })
  }
  return steps
}
