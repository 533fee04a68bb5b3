import { namesAction } from '@hsmlab/protocol/local'
import { FAILURE_MODES, PHASES } from '@hsmlab/scenario/engine'
import { phaseOf, type PlannedFault } from './plan.ts'

/** The values of `--only` and `--skip`: names of faults, phases, and calls such as `C_Sign`, `kms:*` or `kms:Encrypt#2`. */
export type Selection = Readonly<{ only: ReadonlyArray<string>; skip: ReadonlyArray<string> }>

const FAULT_NAMES: ReadonlyArray<string> = [...FAILURE_MODES, 'outage', 'pair']
const CALL = /^((?:C_|[\w-]+:|\*)[\w*]*)(?:#(\d+))?$/i

/** The values that name no call. */
export const SELECTOR_NAMES: ReadonlyArray<string> = [...FAULT_NAMES, ...PHASES]

export const isSelector = (text: string): boolean => SELECTOR_NAMES.includes(text) || CALL.test(text)

const matches = (selector: string, fault: PlannedFault): boolean => {
  if (selector === phaseOf(fault)) return true
  if (fault._tag === 'outage') return selector === 'outage'
  const [, name, nth] = CALL.exec(selector) ?? []
  if (name === undefined) return selector === fault.mode
  return namesAction(name, fault.call.name) && (nth === undefined || Number(nth) === fault.call.nth)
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
