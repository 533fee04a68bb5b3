import type { Interval } from '../methods/profile-methods.ts'

export const emptyInterval = (atMicros: number): Interval => ({
  atMicros,
  operations: 0,
  searches: 0,
  logins: 0,
  otherPkcs11: 0,
  aws: 0,
  failed: 0,
  sessions: 0,
  sessionKeys: 0,
})

/** Merges the intervals of a profile into longer ones, which begin at multiples of `lengthMicros`. The result is sorted. */
export const widerIntervals = (intervals: Iterable<Interval>, lengthMicros: number): ReadonlyArray<Interval> => {
  const merged = new Map<number, Interval>()
  for (const each of intervals) {
    const atMicros = each.atMicros - (each.atMicros % lengthMicros)
    const sum = merged.get(atMicros) ?? emptyInterval(atMicros)
    merged.set(atMicros, {
      atMicros,
      operations: sum.operations + each.operations,
      searches: sum.searches + each.searches,
      logins: sum.logins + each.logins,
      otherPkcs11: sum.otherPkcs11 + each.otherPkcs11,
      aws: sum.aws + each.aws,
      failed: sum.failed + each.failed,
      sessions: Math.max(sum.sessions, each.sessions),
      sessionKeys: Math.max(sum.sessionKeys, each.sessionKeys),
    })
  }
  return [...merged.values()].sort((one, other) => one.atMicros - other.atMicros)
}
