import type { KeyHandle } from '@hsmlab/domain'
import { FRIEND, proxyOf } from '../cluster/programs.ts'
import { labelOf } from '../history/perform.ts'
import type { Journal, WorkRecord } from '../history/record.ts'
import { losesStorage, type Operation, type Plan, setsClocks, type WorkStep } from '../history/steps.ts'
import type { Holdings } from './holdings.ts'
import type { Violation } from './violation.ts'

/** A mutable property of a key, as text. */
export type Slot = Readonly<{
  name: string
  isWritten: (operation: Operation) => boolean
  /** The value that a step gives to the property. The step that created the key gives the initial value. */
  valueOf: (step: Pick<WorkStep, 'id' | 'operation'>) => string
  /** This value wins over all others, whatever the order of the changes. */
  final?: string
  standing: (holdings: Holdings, handle: KeyHandle) => string | undefined
}>

const LABEL: Slot = {
  name: 'label',
  isWritten: ({ type }) => type === 'label',
  valueOf: ({ id }) => labelOf(id).CKA_LABEL,
  standing: ({ state }, handle) =>
    state.keys.get(handle)?.mutable.CKA_LABEL ?? state.certificates.get(handle)?.certificate.CKA_LABEL,
}

export const SHARE: Slot = {
  name: 'share',
  isWritten: ({ type }) => type === 'share',
  valueOf: ({ operation }) =>
    String(
      operation.type === 'share' ? operation.shared : operation.type === 'make-aes' && operation.isShared === true,
    ),
  standing: ({ state }, handle) => {
    const record = state.keys.get(handle)
    return record && String(record.shares[FRIEND]?.shared ?? false)
  },
}

export const EXTRACTABLE: Slot = {
  name: 'CKA_EXTRACTABLE',
  isWritten: ({ type }) => type === 'set-extractable',
  valueOf: ({ operation }) => String(operation.type !== 'set-extractable' || operation.extractable),
  final: 'false',
  standing: ({ state }, handle) => state.keys.get(handle)?.mutable.CKA_EXTRACTABLE?.toString(),
}

/**
 * Whether `later` must win over `earlier`. The order is guaranteed within one proxy, which forwards the highest stamp it has seen, and
 * across two proxies while the HSMs' clocks agree. An unacknowledged write may still take effect.
 */
const winsOver =
  (plan: Plan, earlier: WorkRecord) =>
  (later: WorkRecord): boolean => {
    if (later.outcome._tag !== 'ok' || earlier.outcome._tag !== 'ok' || earlier.returnedAt === undefined) return false
    const isSameProxy =
      proxyOf(later.step.program) === proxyOf(earlier.step.program) && later.incarnation === earlier.incarnation
    return later.invokedAt > earlier.returnedAt && (isSameProxy || !setsClocks(plan))
  }

/** A read sees all changes that were acknowledged before `from`, and may see those that began before `until`. */
export type ReadWindow = Readonly<{ from: number; until: number }>

const AT_THE_END: ReadWindow = { from: Infinity, until: Infinity }

/** The values that a read may see: that of the last change, or of a change that was concurrent with it. */
export const possibleValues = (
  plan: Plan,
  records: ReadonlyArray<WorkRecord>,
  { key, slot: { isWritten, valueOf, final } }: Readonly<{ key: number; slot: Slot }>,
  { from, until }: ReadWindow,
): ReadonlySet<string> => {
  const writes = records.filter(({ step: { operation }, outcome, invokedAt }) => {
    const isOfKey = 'key' in operation && operation.key === key
    return isOfKey && isWritten(operation) && outcome._tag !== 'skipped' && invokedAt <= until
  })
  const seen = writes.filter(({ outcome, returnedAt = Infinity }) => outcome._tag === 'ok' && returnedAt < from)
  if (final !== undefined && seen.some(({ step }) => valueOf(step) === final)) return new Set([final])
  const canWin = (write: WorkRecord): boolean => valueOf(write.step) === final || !seen.some(winsOver(plan, write))
  const creation = records.find(({ step }) => step.id === key)?.step ?? { id: key, operation: { type: 'make-aes' } }
  return new Set(
    [...(seen.length > 0 ? [] : [creation]), ...writes.filter(canWin).map(({ step }) => step)].map(valueOf),
  )
}

/** P1 for key changes: every HSM ends with a value that the acknowledged changes allow. */
export const checkChanges = (
  plan: Plan,
  { keys, records }: Journal,
  holdings: ReadonlyArray<Holdings>,
): ReadonlyArray<Violation> => {
  if (plan.waived && losesStorage(plan)) return []
  return [...keys].flatMap(([key, { views }]) => {
    const handle = views[0]?.handle
    if (handle === undefined) return []
    return [LABEL, SHARE, EXTRACTABLE].flatMap((slot) => {
      const possible = possibleValues(plan, records, { key, slot }, AT_THE_END)
      return holdings.flatMap((each): ReadonlyArray<Violation> => {
        const value = slot.standing(each, handle)
        if (value === undefined || possible.has(value)) return []
        const what = `the ${slot.name} of key #${key} on ${each.hsmId} is not the value of a last change`
        return [{ promise: 'P1', what }]
      })
    })
  })
}
