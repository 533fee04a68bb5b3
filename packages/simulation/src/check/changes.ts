import type { KeyHandle } from '@hsmlab/domain'
import { FRIEND, proxyOf } from '../cluster/programs.ts'
import { labelOf } from '../history/perform.ts'
import type { Journal, WorkRecord } from '../history/record.ts'
import { losesStorage, type Plan, setsClocks } from '../history/steps.ts'
import type { Holdings } from './holdings.ts'
import type { Violation } from './violation.ts'

/** A mutable property of a key, as text. */
type Slot = Readonly<{
  name: string
  isWritten: (record: WorkRecord, key: number) => boolean
  /** The value after `write`, or the key's initial value if `write` is undefined. */
  valueOf: (write: WorkRecord | undefined, key: number) => string
  standing: (holdings: Holdings, handle: KeyHandle) => string | undefined
}>

const LABEL: Slot = {
  name: 'label',
  isWritten: ({ step: { operation } }, key) => operation.type === 'label' && operation.key === key,
  valueOf: (write, key) => labelOf(write?.step.id ?? key).CKA_LABEL,
  standing: ({ state }, handle) =>
    state.keys.get(handle)?.mutable.CKA_LABEL ?? state.certificates.get(handle)?.certificate.CKA_LABEL,
}

const SHARE: Slot = {
  name: 'share',
  isWritten: ({ step: { operation } }, key) => operation.type === 'share' && operation.key === key,
  valueOf: (write) => String(write?.step.operation.type === 'share' && write.step.operation.shared),
  standing: ({ state }, handle) => {
    const record = state.keys.get(handle)
    return record && String(record.shares[FRIEND]?.shared ?? false)
  },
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

/** P1 for key changes: the final value comes from the last change, or from a change that was concurrent with it. */
export const checkChanges = (
  plan: Plan,
  { keys, records }: Journal,
  holdings: ReadonlyArray<Holdings>,
): ReadonlyArray<Violation> => {
  if (plan.waived && losesStorage(plan)) return []
  return [...keys].flatMap(([key, { views }]) => {
    const handle = views[0]?.handle
    return [LABEL, SHARE].flatMap(({ name, isWritten, valueOf, standing }): ReadonlyArray<Violation> => {
      const writes = records.filter((record) => record.outcome._tag !== 'skipped' && isWritten(record, key))
      if (handle === undefined || writes.length === 0) return []
      const isMadeAnew = writes.some(({ outcome }) => outcome._tag === 'ok')
      const possible = new Set([
        ...(isMadeAnew ? [] : [valueOf(undefined, key)]),
        ...writes.filter((write) => !writes.some(winsOver(plan, write))).map((write) => valueOf(write, key)),
      ])
      return holdings.flatMap((each): ReadonlyArray<Violation> => {
        const value = standing(each, handle)
        if (value === undefined || possible.has(value)) return []
        const what = `the ${name} of key #${key} on ${each.hsmId} is not the value of a last change`
        return [{ promise: 'P1', what }]
      })
    })
  })
}
