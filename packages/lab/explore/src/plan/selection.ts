import { namesAction } from '@hsmlab/operator-api'
import { FAILURE_MODES, PHASES } from '@hsmlab/scenario/engine'
import type { Call } from './failure-modes.ts'
import { phaseOf, type PlannedFault } from './plan.ts'

/** The values of `--only` and `--skip`: names of faults, phases, and calls such as `C_Sign`, `kms:*` or `kms:Encrypt#2`. */
export type Selection = Readonly<{ only: ReadonlyArray<string>; skip: ReadonlyArray<string> }>

const FAULT_NAMES: ReadonlyArray<string> = [...FAILURE_MODES, 'outage', 'pair']
const CALL = /^((?:C_|[\w-]+:|\*)[\w*]*)(?:#(\d+))?$/i

/** The values that name no call. */
export const SELECTOR_NAMES: ReadonlyArray<string> = [...FAULT_NAMES, ...PHASES]

export const isSelector = (text: string): boolean => SELECTOR_NAMES.includes(text) || CALL.test(text)

const namesCall = (selector: string, call: Call): boolean => {
  const [, name = '', nth] = CALL.exec(selector) ?? []
  return namesAction(name, call.name) && (nth === undefined || Number(nth) === call.nth)
}

/**
 * The values that name a call which the program does not make, each with its option. `--skip` may also name one of the `known` calls, so
 * that one command line serves several programs.
 */
export const unmatchedCalls = (
  { only, skip }: Selection,
  calls: ReadonlyArray<Call>,
  known: ReadonlyArray<string>,
): ReadonlyArray<string> => {
  const isUnmatched = (selector: string): boolean =>
    CALL.test(selector) && !calls.some((call) => namesCall(selector, call))
  const isUnknown = (selector: string): boolean => !known.some((name) => namesAction(selector.replace(/#.*/, ''), name))
  return [
    ...only.filter(isUnmatched).map((selector) => `--only ${selector}`),
    ...skip.filter((selector) => isUnmatched(selector) && isUnknown(selector)).map((selector) => `--skip ${selector}`),
  ]
}

const matches = (selector: string, fault: PlannedFault): boolean => {
  if (selector === phaseOf(fault)) return true
  if (fault._tag === 'outage') return selector === 'outage'
  return CALL.test(selector) ? namesCall(selector, fault.call) : selector === fault.mode
}

/** Values of `--only` of one kind are alternatives. If there are several kinds, a fault must match each of them. */
const byKind = (only: ReadonlyArray<string>): ReadonlyArray<ReadonlyArray<string>> =>
  [
    only.filter((each) => each !== 'pair' && FAULT_NAMES.includes(each)),
    only.filter((each) => (PHASES as ReadonlyArray<string>).includes(each)),
    only.filter((each) => CALL.test(each)),
  ].filter(({ length }) => length > 0)

export const isSelected = ({ only, skip }: Selection, fault: PlannedFault): boolean =>
  byKind(only).every((selectors) => selectors.some((each) => matches(each, fault))) &&
  !skip.some((each) => matches(each, fault))

/** Pairs are tried only on request. */
export const hasPairs = ({ only, skip }: Selection): boolean => only.includes('pair') && !skip.includes('pair')
