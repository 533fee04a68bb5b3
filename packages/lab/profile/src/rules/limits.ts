import { closest } from '@hsmlab/base'
import { namesAction, PKCS11_FUNCTIONS } from '@hsmlab/operator-api'
import { sumOf, type Usage } from './usage.ts'
import { RULES, type Warning } from './warnings.ts'

/** One `--max NAME=N`. */
export type Limit = Readonly<{ name: string; max: number }>

/** `value` is missing if the profile has no data for it. */
export type CheckedLimit = Limit & Readonly<{ value?: number; outcome: 'held' | 'exceeded' | 'not-checked' }>

export const PER_OPERATION = ['searches', 'logins', 'sessions'] as const
const NAMES: ReadonlyArray<string> = [
  'warnings',
  ...RULES,
  'calls',
  ...PER_OPERATION.map((kind) => `${kind}-per-operation`),
]

/** Explains the first limit with an unknown name. Such a limit would always hold. `origin` says where the user wrote it. */
export const limitProblem = async (
  limits: ReadonlyArray<Limit>,
  awsActions: () => Promise<ReadonlyArray<string>>,
  origin = '--max',
): Promise<string | undefined> => {
  const ofCalls = limits.filter(({ name }) => !NAMES.includes(name))
  if (ofCalls.length === 0) return undefined
  const calls = [...PKCS11_FUNCTIONS, ...(await awsActions())]
  const unknown = ofCalls.find(({ name }) => !calls.some((call) => namesAction(name, call)))?.name
  if (unknown === undefined) return undefined
  const near = closest(unknown, [...NAMES, ...calls])
  const hint =
    near === undefined
      ? `Name a call, such as C_Login or kms:Decrypt, or one of: ${NAMES.join(', ')}.`
      : `Did you mean ${near}?`
  return `${origin}: there is no limit named ${unknown}. ${hint}`
}

const valueOf = (name: string, { calls, programs }: Usage, warnings: ReadonlyArray<Warning>): number | undefined => {
  if (name === 'warnings') return warnings.length
  if (RULES.some((rule) => rule === name)) return warnings.filter(({ rule }) => rule === name).length
  const kind = PER_OPERATION.find((each) => name === `${each}-per-operation`)
  if (kind === undefined)
    return sumOf(calls, (call) => (name === 'calls' || namesAction(name, call.name) ? call.count : 0))
  const operations = sumOf(programs, (each) => each.operations)
  return operations === 0 ? undefined : sumOf(programs, (each) => each[kind]) / operations
}

/** Without calls, a limit can be exceeded by a leniency of cloudhsm-cli, but it cannot hold. */
export const checkLimit = (limit: Limit, usage: Usage, warnings: ReadonlyArray<Warning>): CheckedLimit => {
  const value = valueOf(limit.name, usage, warnings)
  if (value !== undefined && value > limit.max) return { ...limit, value, outcome: 'exceeded' }
  return value === undefined || usage.calls.length === 0
    ? { ...limit, outcome: 'not-checked' }
    : { ...limit, value, outcome: 'held' }
}
