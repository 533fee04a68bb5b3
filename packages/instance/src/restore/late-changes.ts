/** Programs keep working during a replacement. These rules say which of their changes the user has not agreed to lose. */
import { type BackupComparison, type Change, changesBetween, type Item } from '@hsmlab/audit'
import { visible } from '@hsmlab/base'
import { orFail, RestoreFailure, type Session } from './session.ts'

type Items = ReadonlyArray<Item>

/** A session key ends with its session anyway. KMS and the restore itself change `kmsuser`. */
const lasting = (items: Items, hasStore: boolean): Items =>
  items.filter(({ kind, id, material, fields }) =>
    kind === 'key' ? material !== undefined || fields['class'] === 'certificate' : !hasStore || id !== 'kmsuser',
  )

/** The changes from `confirmed` to `now` that a return to `saved` would undo. An item that was to be lost anyway may change or go. */
export const lateChanges = (
  confirmed: Items,
  now: Items,
  saved: Items | undefined,
  hasStore: boolean,
): ReadonlyArray<Change> => {
  const kept = new Set(saved?.map(({ kind, id }) => `${kind} ${id}`))
  return changesBetween(lasting(confirmed, hasStore), lasting(now, hasStore)).filter(
    ({ change, kind, id }) => change === 'added' || saved === undefined || kept.has(`${kind} ${id}`),
  )
}

/** The items of `last` that a backup with the items `saved` lacks, or has in another form. */
export const missingIn = (saved: Items, last: Items, hasStore: boolean): ReadonlyArray<Change> =>
  changesBetween(lasting(last, hasStore), lasting(saved, hasStore)).filter(({ change }) => change !== 'added')

const NAMED_MAX = 10

/** Fails if the original has changed since the user confirmed its replacement, or if that cannot be checked. */
export const checkUnchanged = async (
  session: Session,
  confirmed: BackupComparison,
  hasStore: boolean,
): Promise<void> => {
  const { backup, original, saved } = confirmed
  if (original === undefined || original.phase.startsWith('DELETE')) return
  const { now, effects, unchecked } = orFail(await session.compare(backup.backupId, original.clusterId))
  const unknown = unchecked.find((text) => !confirmed.unchecked.includes(text))
  if (unknown !== undefined)
    throw new RestoreFailure(
      'ClusterChanged',
      `${original.clusterId} cannot be compared again. ${unknown} See: hsmlab status`,
    )
  const changes = lateChanges(confirmed.now ?? [], now ?? [], saved, hasStore)
  // A replaced signing key or trust anchor changes no item.
  const known = new Set(confirmed.effects?.access.map((each) => JSON.stringify(each)))
  const isLooser = effects?.access.some(
    (each) => /^(?:signing-key|policy)$/.test(each.kind) && !known.has(JSON.stringify(each)),
  )
  if (changes.length === 0 && isLooser !== true) return
  const lines = changes
    .slice(0, NAMED_MAX)
    .map(({ change, kind, id, name }) => `  ${change}: ${kind} ${id}${name === undefined ? '' : ` "${visible(name)}"`}`)
  const more = changes.length > NAMED_MAX ? [`  and ${changes.length - NAMED_MAX} more`] : []
  const cause = `${original.clusterId} has changed since the comparison, and the replacement would undo that${changes.length === 0 ? '.' : ':'}`
  throw new RestoreFailure(
    'ClusterChanged',
    [cause, ...lines, ...more, 'Stop the programs that change it, and run the command again.'].join('\n'),
  )
}
