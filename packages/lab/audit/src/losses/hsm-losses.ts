/**
 * Forecasts the content of a cluster after some of its HSMs are destroyed or replaced.
 *
 * A count of copies is not enough. HSMs synchronize keys, but not users, and a new HSM gets both from a backup. So:
 *
 * - A key survives on any HSM that is not destroyed, even one that is off now. A retired HSM hands its keys over, unless
 *   `kill-hsm` keeps it off: the controller then gives up on it, and no heal starts it again.
 * - A user survives on an HSM that stays, or on the HSM from whose backup the successor of a retired HSM is restored.
 * - A deletion or a tightened protection survives in the same way as its key or user.
 * - An HSM that is already being replaced or deleted counts as retired.
 * - If no HSM with content is left, the controller restores the newest backup.
 */

import { backupSource } from '@hsmlab/controller'
import { type Cluster, hasContent, hsmsOf, successorOf } from '@hsmlab/domain/cluster'
import type { HsmState } from '@hsmlab/domain/hsm'
import { type Fault, harmedHsms, type Loss } from '@hsmlab/operator-api'
import { contentItems } from '../backups/backup-contents.ts'
import { hasContents } from '../diff/cluster-items.ts'
import type { Item } from '../diff/item.ts'

export type ContentLoss = Extract<Loss, Readonly<{ handle: string } | { username: string }>>

/** The HSMs whose keys a cluster keeps, and those whose users and policies it keeps. */
export type Holders<Hsm = string> = Readonly<Record<'keys' | 'users', ReadonlyArray<Hsm>>>

/** `isIntact` is false for an HSM that has lost its content. */
type Conditions = Readonly<{
  isIntact: (hsmId: string) => boolean
  running: ReadonlySet<string>
  active: ReadonlyArray<Fault>
}>

export const holdersAfter = (
  cluster: Cluster,
  faults: ReadonlyArray<Fault>,
  { isIntact, running, active }: Conditions,
): Holders => {
  const deletedOrReplaced = hsmsOf(cluster).flatMap(({ hsmId, state }) =>
    state === 'DELETE_IN_PROGRESS' || successorOf(cluster, hsmId) !== undefined ? hsmId : [],
  )
  const [destroyed, retired] = [
    harmedHsms(faults, 'destroys'),
    [...deletedOrReplaced, ...harmedHsms(faults, 'retires')],
  ]
  const left: ReadonlyArray<string> = hsmsOf(cluster).flatMap((hsm) =>
    hasContent(hsm) && isIntact(hsm.hsmId) && !destroyed.includes(hsm.hsmId) ? hsm.hsmId : [],
  )
  const sight = (hsmId: string) => ({ troubles: left.includes(hsmId) && running.has(hsmId) ? 0 : 1 })
  const source = backupSource(cluster, { sight })?.hsmId
  const users = left.filter((hsmId) => !retired.includes(hsmId) || (hsmId === source && running.has(hsmId)))
  // Without another source, the successor waits for the retired HSM.
  if (users.length === 0) return { keys: left, users: left }
  const isOff = (hsmId: string): boolean => active.some((each) => each.fault === 'kill-hsm' && each.hsm === hsmId)
  return { keys: left.filter((hsmId) => users.includes(hsmId) || !isOff(hsmId)), users }
}

export const itemsOf = (hsms: ReadonlyArray<HsmState | undefined>): ReadonlyArray<Item> =>
  contentItems(hsms.filter((hsm): hsm is HsmState => hsm !== undefined && hasContents(hsm)))

/** The keys, certificates and users that a cluster has from these HSMs. */
export const heldItems = ({ keys, users }: Holders<HsmState>): ReadonlyArray<Item> => [
  ...itemsOf(users).filter(({ kind }) => kind === 'user'),
  ...itemsOf(keys).filter(({ kind }) => kind === 'key'),
]

/** The users, passwords, keys and certificates of `before` that `after` lacks. */
export const missingFrom = (
  clusterId: string,
  before: ReadonlyArray<Item>,
  after: ReadonlyArray<Item>,
): ReadonlyArray<ContentLoss> => {
  const kept = new Map(after.map((item) => [`${item.kind} ${item.id}`, item]))
  return before.flatMap(({ kind, id, name: label = '', fields, passwordTimes }): ReadonlyArray<ContentLoss> => {
    const other = kept.get(`${kind} ${id}`)
    if (kind === 'key' && other === undefined)
      return [{ kind: fields['class'] === 'certificate' ? 'certificate' : 'key', clusterId, handle: id, label }]
    if (kind !== 'user' || fields['role'] === 'appliance-user') return []
    const user = { clusterId, username: id, role: String(fields['role']) }
    if (other === undefined) return [{ kind: 'user', ...user }]
    return String(other.passwordTimes) === String(passwordTimes) ? [] : [{ kind: 'password', ...user }]
  })
}
