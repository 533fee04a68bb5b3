import * as E from 'fp-ts/lib/Either.js'
import type { Cluster } from '../cluster/cluster.ts'
import { proxyOf } from '../cluster/programs.ts'
import type { Journal, WorkRecord } from '../history/record.ts'
import { deletesHsm, losesStorage, type Plan } from '../history/steps.ts'
import type { Violation } from './violation.ts'

const NO_SUCH_KEY: ReadonlyArray<string> = ['CKR_OBJECT_HANDLE_INVALID', 'CKR_KEY_HANDLE_INVALID']

const isDeletionOf = (key: number) => (record: WorkRecord) =>
  record.step.operation.type === 'delete' && record.step.operation.key === key && record.outcome._tag !== 'skipped'

/** Whether `later` began after `earlier` was acknowledged, through the same proxy and without a restart in between. */
const follows = (earlier: WorkRecord, later: WorkRecord): boolean =>
  earlier.outcome._tag === 'ok' &&
  later.invokedAt > (earlier.returnedAt ?? Infinity) &&
  proxyOf(earlier.step.program) === proxyOf(later.step.program) &&
  earlier.incarnation === later.incarnation

/**
 * P2 for new keys: while only one AZ has faults, a proxy finds the keys that were created through it. With more faults, the key may be on
 * only one reachable HSM, and the availability check hides it.
 */
export const checkReadYourWrites = (plan: Plan, journal: Journal): ReadonlyArray<Violation> => {
  if (plan.faultyZone === undefined || deletesHsm(plan)) return []
  const { records, keys, found } = journal
  const counts = ({ step }: WorkRecord): boolean => !plan.waived || step.program !== 'app-2'
  return records.flatMap((created): ReadonlyArray<Violation> => {
    const key = created.step.id
    const { views } = keys.get(key) ?? { views: [] }
    if (views.length === 0 || !counts(created) || records.some(isDeletionOf(key))) return []
    return records
      .filter((later) => counts(later) && follows(created, later))
      .flatMap(({ step: { id, operation }, outcome }): ReadonlyArray<Violation> => {
        const handles = found.get(id)
        const isHidden = handles !== undefined && views.some(({ handle }) => !handles.includes(handle))
        const isDenied =
          'key' in operation && operation.key === key && outcome._tag === 'failed' && NO_SUCH_KEY.includes(outcome.ckr)
        if (!isHidden && !isDenied) return []
        const what = `step ${id} was ${isHidden ? 'not shown' : 'told that there is no'} key #${key}, made before`
        return [{ promise: 'P2', what: `${what} through the same proxy, though only ${plan.faultyZone} suffered` }]
      })
  })
}

/** After all faults have ended, one program per proxy must find every acknowledged key and no deleted key. */
export const readAtTheEnd = async (
  { proxies }: Cluster,
  plan: Plan,
  { keys, records }: Journal,
): Promise<ReadonlyArray<Violation>> => {
  if (plan.waived && losesStorage(plan)) return []
  const read = async (name: string, program: 'app-1' | 'app-3'): Promise<ReadonlyArray<Violation>> => {
    const application = proxies.find((proxy) => proxy.name === name)?.application(program)
    const result = await application?.findKeys({})
    if (result === undefined) return []
    if (E.isLeft(result)) return [{ promise: 'liveness', what: `${program} cannot find keys: ${result.left.message}` }]
    const coverages = new Map(result.right.map(({ key: { handle }, coverage }) => [handle, coverage]))
    return [...keys].flatMap(([key, { views }]): ReadonlyArray<Violation> => {
      const deletions = records.filter(isDeletionOf(key))
      const isDeleted = deletions.some(({ outcome }) => outcome._tag === 'ok')
      if (deletions.length > 0 && !isDeleted) return []
      return views.flatMap(({ handle }): ReadonlyArray<Violation> => {
        const coverage = coverages.get(handle)
        if (isDeleted ? coverage === undefined : coverage === 'full') return []
        const what = `in the end ${program} finds key #${key}${isDeleted ? ', which was deleted' : ''}: ${coverage ?? 'not'}`
        return [{ promise: 'P3', what }]
      })
    })
  }
  return [...(await read('proxy', 'app-1')), ...(await read('proxy-2', 'app-3'))]
}
