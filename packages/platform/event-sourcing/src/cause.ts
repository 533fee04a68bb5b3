import * as t from 'io-ts'
import type { Json } from '@hsmlab/base'

/**
 * The API call that caused a change. It is stored in the same record as the change, because the call's own record is written to another log
 * later, and a crash may occur in between.
 */
export const Cause = t.strict({
  /** Names the call in the other log. */
  id: t.string,
  /** The call's records for that log, as far as they are known when the change is decided. */
  records: t.string,
  /** The length of that log when the call began. */
  position: t.number,
  /** Every call that began at an earlier position than this is on that log. */
  oldest: t.number,
  /** The types and ids of the change's events. */
  changes: t.readonlyArray(t.record(t.string, t.string)),
})
export type Cause = t.TypeOf<typeof Cause>

/** Returns the cause for a decision with this reply, or `undefined` if the call has finished and already has its record. */
export type CauseOf = (reply?: unknown) => Cause | undefined

const CHANGES_MAX = 20
const NAMES_SOMETHING = /^(type|arn)$|(Id|Arn)$/

/** Ids are members of the event itself, or of the resource that it created. */
const idsIn = (value: unknown, depth: number): ReadonlyArray<readonly [string, string]> =>
  typeof value !== 'object' || value === null || depth === 0
    ? []
    : Object.entries(value as Readonly<Record<string, Json>>).flatMap(([name, each]) => {
        if (typeof each !== 'string') return idsIn(each, depth - 1).filter(([inner]) => inner !== 'type')
        return NAMES_SOMETHING.test(name) ? [[name, each] as const] : []
      })

/** Attaches the cause to the first fact of a decision. */
export const withCause = <Each extends Readonly<{ event: unknown }>>(
  facts: ReadonlyArray<Each>,
  cause: Cause | undefined,
): ReadonlyArray<Each> => {
  const [first, ...others] = facts
  if (cause === undefined || first === undefined) return facts
  const changes = facts.slice(0, CHANGES_MAX).map(({ event }) => Object.fromEntries(idsIn(event, 2)))
  return [{ ...first, cause: { ...cause, changes } }, ...others]
}

/** Follows the causes on a log, and keeps those whose calls may still lack their records. */
export interface OpenCauses {
  readonly add: (cause: Cause | undefined) => void
  readonly all: () => ReadonlyArray<Cause>
}

export const openCauses = (): OpenCauses => {
  const open = new Map<string, Cause>()
  return {
    add: (cause) => {
      if (cause === undefined) return
      const changes = [...(open.get(cause.id)?.changes ?? []), ...cause.changes].slice(0, CHANGES_MAX)
      open.set(cause.id, { ...cause, changes })
      for (const [id, { position }] of open) {
        if (position >= cause.oldest) return
        open.delete(id)
      }
    },
    all: () => [...open.values()],
  }
}
