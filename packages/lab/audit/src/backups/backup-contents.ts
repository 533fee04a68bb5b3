import * as E from 'fp-ts/lib/Either.js'
import type { Base64 } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import { type HsmFact, type HsmState, quorumPolicyOf } from '@hsmlab/domain/hsm'
import { agreed, keyItem, mergedKeys, settingFields, userItems } from '../diff/cluster-items.ts'
import type { Item } from '../diff/item.ts'
import { labelText } from '../keys/hsm-key.ts'
import { isOfHsms } from '../logs/log-names.ts'
import type { Logs, LogSource } from '../logs/log-source.ts'
import type { BrokenLog } from '../replay/departures.ts'
import { foldLog, hsmFold } from '../replay/fold.ts'

const certificateItems = (hsms: ReadonlyArray<HsmState>): ReadonlyArray<Item> =>
  [...new Map(hsms.flatMap(({ certificates }) => [...certificates])).values()]
    .filter(
      ({ handle, generation }) =>
        !hsms.some(({ tombstones }) => (tombstones.get(handle)?.generation ?? -1) >= generation),
    )
    .map(({ handle, certificate }) => {
      const label = labelText(certificate.CKA_LABEL ?? ('' as Base64))
      return { kind: 'key', id: handleText(handle), within: '', name: label, fields: { label, class: 'certificate' } }
    })

/** The policies, users, keys and certificates of some HSMs. The items name no cluster, so that clones can be compared. */
export const contentItems = (hsms: ReadonlyArray<HsmState>): ReadonlyArray<Item> => [
  {
    kind: 'cluster',
    id: 'policies',
    fields: {
      ...settingFields(hsms),
      'generated-token-timeout': agreed(hsms, (hsm) => quorumPolicyOf(hsm).timeouts.generated),
      'approved-token-timeout': agreed(hsms, (hsm) => quorumPolicyOf(hsm).timeouts.approved),
    },
  },
  // With only the newest password, an HSM that has missed the change does not hide the return of an old one.
  ...userItems('', hsms).map(
    ({ fields: { 'cluster-coverage': _coverage, ...fields }, passwordTimes = [], ...user }) => ({
      ...user,
      fields,
      passwordTimes: [Math.max(...passwordTimes)],
    }),
  ),
  ...mergedKeys(hsms).map((record) => keyItem('', record)),
  ...certificateItems(hsms),
]

/** The state of an HSM after `length` records. A replay that begins there changes it. */
export type HsmBase = Readonly<{ length: number; state: HsmState }>

/**
 * Replays the HSMs' logs, and returns those that cannot be read. A backup is encrypted, but its content is the state of an HSM that has just
 * created or restored it. `onBackup` gets that state, which changes afterwards. `onEnd` gets the last state of each HSM.
 * A log in `bases` is replayed only from there.
 */
export const replayHsms = async (
  { sources }: Logs,
  onBackup: (backupId: string, state: HsmState) => void,
  onEnd?: (hsmId: string, state: HsmState) => void,
  onFact?: (state: HsmState, fact: HsmFact) => void,
  bases?: ReadonlyMap<string, HsmBase>,
): Promise<ReadonlyArray<BrokenLog>> => {
  const evolve: typeof hsmFold.evolve = (before, fact) => {
    const [state, { event }] = [hsmFold.evolve(before, fact), fact]
    if (event.type === 'BackupTaken' || event.type === 'BackupRestoreFinished') onBackup(event.backupId, state)
    onFact?.(state, fact)
    return state
  }
  const broken: BrokenLog[] = []
  for (const source of sources.filter(({ log }) => isOfHsms(log))) {
    const { length: from = 0, state = hsmFold.empty() } = bases?.get(source.log) ?? {}
    const rest: LogSource = { ...source, read: (length, visit) => source.read(length, visit, from) }
    const folded = await foldLog({ ...hsmFold, empty: () => state, evolve }, from === 0 ? source : rest)
    if (E.isLeft(folded)) broken.push({ log: source.log, ...folded.left })
    else onEnd?.(source.log, folded.right.state)
  }
  return broken
}
