import { CERTIFICATE_CONSTANTS, type ObjectAttributes } from '../certificate/certificate-attributes.ts'
import type { KeyHandle } from '../identifiers.ts'
import type { Tombstone } from '../key/key-record.ts'
import { isCertificate, isTombstone, type KeyEntry } from './entry.ts'

/** The attributes that programs usually search by. A search without any of them scans every object. */
const INDEXED = ['CKA_LABEL', 'CKA_ID', 'CKA_CLASS', 'CKA_KEY_TYPE'] as const
type IndexedAttribute = (typeof INDEXED)[number]

/** A mutable index of an HSM's token objects by attribute value. It excludes tombstones. */
export interface KeyIndex {
  /** Ascending handles that include every object matching the filter, and possibly others. */
  readonly candidates: (filter: ObjectAttributes) => ReadonlyArray<KeyHandle>
  /** Replaces `before` with `entry`, which has the same handle. */
  readonly replace: (before: KeyEntry | undefined, entry: KeyEntry) => void
  readonly clear: () => void
}

/** Binary search: the index of the first element that is not below `handle`, in an ascending list. */
export const placeOf = (handles: ReadonlyArray<number>, handle: number): number => {
  let [low, high] = [0, handles.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((handles[middle] ?? 0) < handle) low = middle + 1
    else high = middle
  }
  return low
}

const insert = (handles: KeyHandle[], handle: KeyHandle): void => {
  if ((handles[handles.length - 1] ?? 0) < handle) return void handles.push(handle)
  const place = placeOf(handles, handle)
  if (handles[place] !== handle) handles.splice(place, 0, handle)
}

const remove = (handles: KeyHandle[], handle: KeyHandle): void => {
  const place = placeOf(handles, handle)
  if (handles[place] === handle) handles.splice(place, 1)
}

type IndexedEntry = Exclude<KeyEntry, Tombstone>

const valueOf = (entry: IndexedEntry | undefined, name: IndexedAttribute): string | undefined => {
  if (entry === undefined) return undefined
  if (isCertificate(entry)) {
    if (name === 'CKA_CLASS') return CERTIFICATE_CONSTANTS.CKA_CLASS
    return name === 'CKA_KEY_TYPE' ? undefined : entry.certificate[name]
  }
  return name === 'CKA_CLASS' || name === 'CKA_KEY_TYPE' ? entry.fixed[name] : entry.mutable[name]
}

/** Searches never return tombstones. */
const indexed = (entry: KeyEntry | undefined): IndexedEntry | undefined =>
  entry === undefined || isTombstone(entry) ? undefined : entry

const NONE: ReadonlyArray<KeyHandle> = []

export const keyIndex = (): KeyIndex => {
  const all: KeyHandle[] = []
  const byValue: Readonly<Record<IndexedAttribute, Map<string, KeyHandle[]>>> = {
    CKA_LABEL: new Map(),
    CKA_ID: new Map(),
    CKA_CLASS: new Map(),
    CKA_KEY_TYPE: new Map(),
  }

  const move = (name: IndexedAttribute, handle: KeyHandle, from: string | undefined, to: string | undefined): void => {
    if (from === to) return
    const old = from === undefined ? undefined : byValue[name].get(from)
    if (from !== undefined && old !== undefined) {
      remove(old, handle)
      if (old.length === 0) byValue[name].delete(from)
    }
    if (to === undefined) return
    const handles = byValue[name].get(to)
    if (handles === undefined) byValue[name].set(to, [handle])
    else insert(handles, handle)
  }

  return {
    candidates: (filter) => {
      let fewest: ReadonlyArray<KeyHandle> = all
      for (const name of INDEXED) {
        const value = filter[name]
        if (value === undefined) continue
        const handles = byValue[name].get(value) ?? NONE
        if (handles.length < fewest.length) fewest = handles
      }
      return fewest
    },
    replace: (before, entry) => {
      const { handle } = entry
      const [old, now] = [indexed(before), indexed(entry)]
      if (old === undefined && now !== undefined) insert(all, handle)
      if (old !== undefined && now === undefined) remove(all, handle)
      for (const name of INDEXED) move(name, handle, valueOf(old, name), valueOf(now, name))
    },
    clear: () => {
      all.length = 0
      for (const name of INDEXED) byValue[name].clear()
    },
  }
}
