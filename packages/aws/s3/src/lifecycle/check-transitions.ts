import { type Refusal, refuse } from '@hsmlab/aws-front'
import { DAY_MICROS } from '@hsmlab/base'
import type { LifecycleRule } from '../model.ts'

/** The storage classes from warm to cold, with their minimum storage duration in days ("Transitioning objects", S3 User Guide). */
const DAYS_MIN: Readonly<Record<string, number>> = {
  STANDARD_IA: 30,
  INTELLIGENT_TIERING: 0,
  ONEZONE_IA: 30,
  GLACIER_IR: 90,
  GLACIER: 90,
  DEEP_ARCHIVE: 180,
}

/** `at` is in days, also for a date. */
type Step = Readonly<{ storageClass: string | undefined; at: number | undefined }>
type Names = Readonly<{ member: string; transition: string; expiration: string; filter: string }>

const invalid = (message: string): Refusal => refuse('InvalidArgument', message)

const filterText = ({ Prefix, Filter = { Prefix } }: LifecycleRule): string => {
  const { Prefix: prefix } = Filter.And ?? Filter
  return `filter '(${prefix === undefined ? '' : `prefix=${prefix}`})'`
}

const problemIn = (steps: ReadonlyArray<Step>, expiry: number | undefined, names: Names): Refusal | undefined => {
  const { member, transition, expiration, filter } = names
  const action = (name: string): string => `in the '${transition}' action for StorageClass '${name}'`
  const named = (name: string): string => `'${member}' ${action(name)} for ${filter}`
  const ordered = Object.keys(DAYS_MIN).flatMap((name) =>
    steps.flatMap(({ storageClass, at }) => (storageClass === name && at !== undefined ? [{ name, at }] : [])),
  )
  for (const [place, { name, at }] of ordered.entries()) {
    if (at < 0) return invalid(`'${member}' in ${transition} action must be nonnegative`)
    if (expiry !== undefined && expiry <= at) {
      return invalid(
        `'${member}' in the ${expiration} action for ${filter} must be greater than '${member}' in the ${transition} action`,
      )
    }
    const warmer = ordered[place - 1]
    if (warmer === undefined) continue
    if (warmer.name === name)
      return refuse(
        'InvalidRequest',
        `'StorageClass' must be different for '${transition}' actions in same 'Rule' with ${filter}`,
      )
    if (at <= warmer.at) return invalid(`${named(name)} must be greater than ${named(warmer.name)}`)
    const days = DAYS_MIN[warmer.name] ?? 0
    if (at - warmer.at < days)
      return invalid(`${named(name)} must be ${days} days more than '${filter}' ${action(warmer.name)}`)
  }
  return undefined
}

const daysOf = (date: number | undefined): number | undefined => date && date / DAY_MICROS

/** A rule moves objects only to colder classes, after the minimum duration of the class before, and before they expire. */
export const transitionProblem = (rule: LifecycleRule): Refusal | undefined => {
  const { Transitions = [], Expiration, NoncurrentVersionTransitions = [], NoncurrentVersionExpiration } = rule
  const current = { transition: 'Transition', expiration: 'Expiration', filter: filterText(rule) }
  const byDays = Transitions.map(({ StorageClass, Days }) => ({ storageClass: StorageClass, at: Days }))
  const byDate = Transitions.map(({ StorageClass, Date: date }) => ({ storageClass: StorageClass, at: daysOf(date) }))
  const noncurrent = NoncurrentVersionTransitions.map((step) => ({
    storageClass: step.StorageClass,
    at: step.NoncurrentDays,
  }))
  return (
    problemIn(byDays, Expiration?.Days, { ...current, member: 'Days' }) ??
    problemIn(byDate, daysOf(Expiration?.Date), { ...current, member: 'Date' }) ??
    problemIn(noncurrent, NoncurrentVersionExpiration?.NoncurrentDays, {
      ...current,
      member: 'NoncurrentDays',
      transition: 'NoncurrentVersionTransition',
      expiration: 'NoncurrentVersionExpiration',
    })
  )
}
