import type { Journal, MadeKey, WorkRecord } from '../history/record.ts'
import { proxyOf } from '../cluster/programs.ts'
import { createsHsm, losesStorage, type Plan, replacesSilent, type WorkStep } from '../history/steps.ts'
import type { Holdings } from './holdings.ts'
import type { Violation } from './violation.ts'

const name = (handle: number): string => `0x${handle.toString(16)}`

/** P3: all HSMs have the same token keys and tombstones, byte for byte, and equal digests. */
export const checkConvergence = (holdings: ReadonlyArray<Holdings>): ReadonlyArray<Violation> => {
  const [first, ...others] = holdings
  if (first === undefined) return []
  return others.flatMap((other): ReadonlyArray<Violation> => {
    const handles = new Set([...first.entries.keys(), ...other.entries.keys()])
    const differing = [...handles].filter((handle) => first.entries.get(handle) !== other.entries.get(handle))
    if (differing.length > 0) {
      const kind = (entry: string | undefined): string =>
        entry === undefined ? 'nothing' : entry.includes('"stamp":') ? 'a tombstone' : 'a key'
      const list = differing.map(
        (handle) => `${name(handle)} (${kind(first.entries.get(handle))} / ${kind(other.entries.get(handle))})`,
      )
      return [{ promise: 'P3', what: `${first.hsmId} and ${other.hsmId} differ: ${list.join(', ')}` }]
    }
    if (first.digest === other.digest) return []
    return [{ promise: 'P3', what: `${first.hsmId} and ${other.hsmId} have the same keys, but their digests differ` }]
  })
}

type Fate = Readonly<{
  /** Time of the acknowledged deletion. */
  deletedAt: number | undefined
  /** A program tried to delete the key. */
  deletionTried: boolean
}>

const deletes = ({ operation }: WorkStep, key: number): boolean => operation.type === 'delete' && operation.key === key

const fateOf = (records: ReadonlyArray<WorkRecord>, key: number): Fate => {
  const deletions = records.filter(({ step }) => deletes(step, key))
  const acknowledged = deletions.filter(({ outcome }) => outcome._tag === 'ok').map(({ returnedAt = 0 }) => returnedAt)
  return {
    deletedAt: acknowledged.length === 0 ? undefined : Math.min(...acknowledged),
    deletionTried: deletions.some(({ outcome }) => outcome._tag !== 'skipped'),
  }
}

const checkKept = (key: number, { views }: MadeKey, fate: Fate, holdings: ReadonlyArray<Holdings>) =>
  views.flatMap(({ handle }) =>
    holdings.flatMap(({ hsmId, state }): ReadonlyArray<Violation> => {
      const stands = state.keys.has(handle) || state.certificates.has(handle)
      if (fate.deletedAt !== undefined) {
        if (stands) return [{ promise: 'P3', what: `key ${name(handle)} of step ${key} was deleted, ${hsmId} has it` }]
        return state.tombstones.has(handle)
          ? []
          : [{ promise: 'P1', what: `the deletion of key ${name(handle)} of step ${key} is lost on ${hsmId}` }]
      }
      if (stands || fate.deletionTried) return []
      return [{ promise: 'P1', what: `key ${name(handle)} of step ${key} was acknowledged, ${hsmId} lacks it` }]
    }),
  )

/**
 * Once a deletion is acknowledged, no new operation may use the key. No search may find it either, until the proxy restarts: a search lists
 * the keys of every HSM, and only the proxy's memory hides the copy on an HSM that missed the deletion.
 */
const checkUnused = (
  key: number,
  { views }: MadeKey,
  deletedAt: number,
  { records, uses, found }: Journal,
): ReadonlyArray<Violation> => {
  const violation = (step: number, did: string, at: number): Violation => ({
    promise: 'P3',
    what: `step ${step} ${did} key #${key} at ${at} ms, after its deletion was acknowledged at ${deletedAt} ms`,
  })
  const used = uses
    .filter((use) => use.key === key && use.invokedAt > deletedAt)
    .map(({ step, call, invokedAt }) => violation(step.id, `used (${call})`, invokedAt))
  const deletion = records.find(({ step, returnedAt }) => deletes(step, key) && returnedAt === deletedAt)
  const seen = records
    .filter(({ step, invokedAt, incarnation }) => {
      const handles = invokedAt > deletedAt && incarnation === deletion?.incarnation ? found.get(step.id) : undefined
      return views.some(({ handle }) => handles?.includes(handle) === true)
    })
    .map(({ step, invokedAt }) => violation(step.id, 'found', invokedAt))
  return [...used, ...seen]
}

/** Splits the journal by proxy. If two HSMs may not be a majority, also splits it at each restart of the proxy. */
const throughOne = (plan: Plan, { records, uses, ...journal }: Journal): ReadonlyArray<Journal> => {
  const { waived } = plan
  const incarnations =
    createsHsm(plan) || replacesSilent(plan) ? [...new Set(records.map(({ incarnation }) => incarnation))] : [undefined]
  return (['proxy', 'proxy-2'] as const).flatMap((proxy) =>
    incarnations.map((incarnation) => {
      const counted = records.filter(
        ({ step, incarnation: own }) =>
          proxyOf(step.program) === proxy &&
          (incarnation === undefined || own === incarnation) &&
          (!waived || step.program !== 'app-2'),
      )
      const steps = new Set(counted.map(({ step }) => step.id))
      return { ...journal, records: counted, uses: uses.filter(({ step }) => steps.has(step.id)) }
    }),
  )
}

/**
 * P1 and P3 for acknowledged keys. Without the availability check, a key may be on a single HSM and be lost with its storage. Lost storage
 * may also have held one of the two tombstones that prevent the use of a deleted key.
 */
export const checkKeys = (
  plan: Plan,
  journal: Journal,
  holdings: ReadonlyArray<Holdings>,
): ReadonlyArray<Violation> => {
  const isStorageLost = losesStorage(plan)
  const groups = isStorageLost ? [] : throughOne(plan, journal)
  return [...journal.keys].flatMap(([step, key]) => {
    const kept = plan.waived && isStorageLost ? [] : checkKept(step, key, fateOf(journal.records, step), holdings)
    const unused = groups.flatMap((through) => {
      const { deletedAt } = fateOf(through.records, step)
      return deletedAt === undefined ? [] : checkUnused(step, key, deletedAt, through)
    })
    return [...kept, ...unused]
  })
}

/** Two keys never get the same handle. */
export const checkHandles = ({ keys }: Journal): ReadonlyArray<Violation> => {
  const makers = new Map<number, number>()
  const violations: Violation[] = []
  for (const [step, { views }] of keys) {
    for (const { handle } of views) {
      const other = makers.get(handle)
      if (other !== undefined) {
        violations.push({ promise: 'P3', what: `steps ${other} and ${step} both made key ${name(handle)}` })
      }
      makers.set(handle, step)
    }
  }
  return violations
}
