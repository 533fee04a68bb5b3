import type { Journal, CreatedKey, KeyUse, WorkRecord } from '../history/record.ts'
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

const checkKept = (key: number, { views }: CreatedKey, fate: Fate, holdings: ReadonlyArray<Holdings>) =>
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

const touches = ({ step: { id, operation } }: WorkRecord, key: number): boolean =>
  id === key || operation.type === 'find' || ('key' in operation && operation.key === key)

/**
 * After its acknowledged deletion, the deleting process neither uses nor finds a key. Another process may use the replica on an HSM that
 * missed the deletion, but only if it had checked the key before: with three HSMs, two tombstones leave too few replicas for a new check.
 */
const checkUnused = (
  plan: Plan,
  key: number,
  { views }: CreatedKey,
  { records, uses, found }: Journal,
): ReadonlyArray<Violation> => {
  const deletion = records.find(({ step, outcome }) => deletes(step, key) && outcome._tag === 'ok')
  if (deletion?.returnedAt === undefined) return []
  const { returnedAt: deletedAt } = deletion
  const checks = ({ program }: WorkStep): boolean => !plan.waived || program !== 'app-2'
  const hasMajority = checks(deletion.step) && !createsHsm(plan) && !replacesSilent(plan)
  const informed = new Set(
    records.filter((each) => each.invokedAt <= deletedAt && touches(each, key)).map(({ process }) => process),
  )
  const isForbidden = ({ step, call }: KeyUse): boolean => {
    const process = records.find((record) => record.step === step)?.process
    return process === deletion.process || (hasMajority && checks(step) && call !== 'get' && !informed.has(process))
  }
  const violation = (step: number, did: string, at: number): Violation => ({
    promise: 'P3',
    what: `step ${step} ${did} key #${key} at ${at} ms, after its deletion was acknowledged at ${deletedAt} ms`,
  })
  const used = uses
    .filter((use) => use.key === key && use.invokedAt > deletedAt && isForbidden(use))
    .map(({ step, call, invokedAt }) => violation(step.id, `used (${call})`, invokedAt))
  const seen = records
    .filter(({ step, invokedAt, process }) => {
      const handles = invokedAt > deletedAt && process === deletion.process ? found.get(step.id) : undefined
      return views.some(({ handle }) => handles?.includes(handle) === true)
    })
    .map(({ step, invokedAt }) => violation(step.id, 'found', invokedAt))
  return [...used, ...seen]
}

/** P2: the availability check never refuses a key to a process that has already used it, however many HSMs are lost. */
export const checkKeptKeys = ({ records }: Journal): ReadonlyArray<Violation> => {
  const firstUses = new Map<string, number>()
  return records.flatMap(
    ({ step: { id, operation }, process, invokedAt, returnedAt = Infinity, outcome }): ReadonlyArray<Violation> => {
      if (operation.type !== 'sign' && operation.type !== 'crypt') return []
      // The two operations use different keys of a pair.
      const use = `${process} ${operation.key} ${operation.type}`
      const usedAt = firstUses.get(use) ?? Infinity
      if (outcome._tag === 'ok') firstUses.set(use, Math.min(usedAt, returnedAt))
      const isRefused = outcome._tag === 'failed' && outcome.reasonCode === 'key-unavailable'
      if (!isRefused || invokedAt <= usedAt || fateOf(records, operation.key).deletionTried) return []
      return [
        {
          promise: 'P2',
          what: `step ${id} was refused key #${operation.key}, which its process had used at ${usedAt} ms`,
        },
      ]
    },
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
  return [...journal.keys].flatMap(([step, key]) => {
    const kept = plan.waived && isStorageLost ? [] : checkKept(step, key, fateOf(journal.records, step), holdings)
    return [...kept, ...(isStorageLost ? [] : checkUnused(plan, step, key, journal))]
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
