import type { HsmKey } from '../keys/hsm-key.ts'
import type { KeyIndex } from '../keys/key-index.ts'
import type { Period } from '../replay/when.ts'
import type { Action } from './action.ts'

/** With `isWhole`, a history also has the routine actions of removed clones, and lists each session key. */
export type HistoryScope = Period & Readonly<{ isWhole?: boolean }>

/** Whether a removed clone has this key only because the backup had it. */
export const isCloneCopy = ({ removedClones }: KeyIndex, key: HsmKey | undefined): boolean =>
  key !== undefined && removedClones.has(key.clusterId) && key.steps[0]?.event._tag === 'Restored'

/** Whether the action is a login to a removed clone, or an automatic step that filled or emptied it. Incidents of its HSMs are not routine. */
export const isCloneRoutine = (
  index: KeyIndex,
  { clusterId = '', kind, by, credentials, hsmId, key }: Action,
): boolean => {
  if (!index.removedClones.has(clusterId)) return false
  const isAutomatic = kind === 'change' && by === '' && credentials === undefined && hsmId === undefined
  return kind === 'login' || (isAutomatic && (key === '' || isCloneCopy(index, index.hsmKey(clusterId, Number(key)))))
}
