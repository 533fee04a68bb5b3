import type { Miss } from '@hsmlab/client-proxy/key-uses'
import { handleText } from '@hsmlab/domain'
import { type KeyRecord, visibility } from '@hsmlab/domain/hsm'
import { type HsmKey, keyAt } from '../keys/hsm-key.ts'
import type { KeyIndex } from '../keys/key-index.ts'
import type { Reference } from '../keys/reference.ts'
import { momentAtMachineTime } from '../replay/moment.ts'
import { type Action, throughOf } from './action.ts'

const matches = ({ handle, label, id, keyClass }: Miss, record: KeyRecord): boolean =>
  (handle ?? record.handle) === record.handle &&
  (label ?? record.mutable.CKA_LABEL) === record.mutable.CKA_LABEL &&
  (id ?? record.mutable.CKA_ID) === record.mutable.CKA_ID &&
  (keyClass ?? record.fixed.CKA_CLASS) === record.fixed.CKA_CLASS

/** Whether the key existed at that time, had the sought names, and was neither owned by the user nor shared with them. */
const wasHidden = (key: HsmKey, miss: Miss, atMicros: number): boolean => {
  const record = keyAt(key, atMicros)
  const user = { username: miss.user, role: 'crypto-user' }
  return record !== undefined && matches(miss, record) && visibility(record, user) === 'none'
}

/** Indexes the keys by every label and id that they ever had. */
const keysByName = ({ hsmKeys }: KeyIndex): ReadonlyMap<string, ReadonlySet<HsmKey>> => {
  const keys = new Map<string, Set<HsmKey>>()
  for (const key of hsmKeys) {
    for (const { record } of key.versions) {
      for (const name of record === undefined ? [] : [record.mutable.CKA_LABEL, record.mutable.CKA_ID]) {
        const entry = `${key.clusterId} ${name}`
        keys.set(entry, (keys.get(entry) ?? new Set<HsmKey>()).add(key))
      }
    }
  }
  return keys
}

const soughtText = ({ handle, label }: Miss): string => {
  if (handle !== undefined) return 'handle'
  return label === undefined || label === '' ? 'id' : 'label'
}

/** Returns a function that lists the refusals behind a miss: one for each matching key that was hidden from the user at that time. */
export const missedActions = (index: KeyIndex): ((miss: Miss, reference: Reference) => ReadonlyArray<Action>) => {
  let named: ReturnType<typeof keysByName> | undefined
  const candidatesOf = (miss: Miss): ReadonlyArray<HsmKey> => {
    const { clusterId, handle, label, id } = miss
    if (handle !== undefined) return [index.hsmKey(clusterId, handle) ?? []].flat()
    named ??= keysByName(index)
    return [...(named.get(`${clusterId} ${soughtText(miss) === 'id' ? id : label}`) ?? [])]
  }
  return (miss, reference) => {
    const { clusterId, user, operation, firstMicros, lastMicros } = miss
    const ends = [firstMicros, lastMicros].map((micros) => momentAtMachineTime(index.moves, micros).regionMicros)
    return candidatesOf(miss).flatMap((key): ReadonlyArray<Action> => {
      const hidden = ends.filter((micros) => wasHidden(key, miss, micros))
      const [atMicros] = hidden
      if (atMicros === undefined) return []
      return [
        {
          atMicros,
          lastMicros: hidden.at(-1) ?? atMicros,
          reference,
          kind: 'refusal',
          key: handleText(key.handle),
          clusterId,
          by: user,
          ...throughOf(miss),
          what: operation,
          detail: `The key was not shared with ${user}, so its ${soughtText(miss)} matched no key.`,
          // If the key changed between the first and the last attempt, only one of them is known to be a refusal.
          count: hidden.length === ends.length ? miss.count : 1,
        },
      ]
    })
  }
}
