import * as E from 'fp-ts/lib/Either.js'
import type { KeyRange, KeyValueStore, StoreEntry, StoreFailure } from '@hsmlab/ports'
import type { VisitRecord } from './event-store.ts'
import type { LogDamaged, LogDefect } from './failure.ts'
import { positionOfKey, recordKey } from './layout.ts'
import type { LogContext } from './log-context.ts'
import type { Head } from './record.ts'
import { type RecordVerifier, recordVerifier } from './verify.ts'

/** The defect, if any, of the entry that should contain the next record. */
const defectOf = ({ key, value }: StoreEntry, verifier: RecordVerifier): LogDefect | undefined => {
  const position = positionOfKey(key)
  if (position === undefined) return 'malformed'
  return position === verifier.revision() ? verifier.check(value) : 'gap'
}

export const damaged = (position: number, what: LogDefect): E.Either<LogDamaged, never> =>
  E.left({ _tag: 'LogDamaged', position, what })

/** Verifies and visits the stored records of `range`. Returns true at the end of the range, and false if `visit` stopped early. */
export const walk = async (
  store: KeyValueStore,
  range: KeyRange,
  verifier: RecordVerifier,
  visit: VisitRecord,
): Promise<E.Either<StoreFailure | LogDamaged, boolean>> => {
  let what: LogDefect | undefined
  let satisfied = false
  const visitRun = (entries: ReadonlyArray<StoreEntry>): boolean => {
    for (const entry of entries) {
      const position = verifier.revision()
      what = defectOf(entry, verifier)
      if (what !== undefined) return false
      satisfied = visit(position, entry.value) === false
      if (satisfied) return false
    }
    return true
  }
  const walked = await store.iterate(range, visitRun)
  if (E.isLeft(walked)) return walked
  return what === undefined ? E.right(!satisfied) : damaged(verifier.revision(), what)
}

/** The head after the first `revision` records, computed from the last of them alone. */
export const headAt = async (
  context: LogContext,
  store: KeyValueStore,
  revision: number,
): Promise<E.Either<StoreFailure | LogDamaged, Head>> => {
  if (revision === 0) return E.right({ revision, hash: context.genesis })
  const verifier = recordVerifier(context, context.mac, { revision: revision - 1 })
  const record = await store.get(recordKey(revision - 1))
  if (E.isLeft(record)) return record
  if (record.right === undefined) return damaged(revision - 1, 'gap')
  const what = verifier.check(record.right)
  return what === undefined ? E.right(verifier.head()) : damaged(revision - 1, what)
}
