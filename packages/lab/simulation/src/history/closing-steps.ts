import type { ProgramName } from '../cluster/programs.ts'
import type { Journal } from './record.ts'
import { type Operation, PROBE_CALLS, STEADY_AES, type Step, type WorkStep } from './steps.ts'

/** Higher than the ids of all other steps. */
const CLOSING_STEPS_FROM = 40_000

/** Whether the step ran on the recovered cluster, which must give the right answer and no other. */
export const isClosing = ({ id }: Step): boolean => id >= CLOSING_STEPS_FROM

/** The attempts that show whether a step's grant or revocation is in effect. */
const attemptsAfter = ({ id, operation }: WorkStep): ReadonlyArray<readonly [ProgramName, Operation]> => {
  const probes = (target: number) =>
    PROBE_CALLS.map((call) => ['friend', { type: 'probe-share', target, call }] as const)
  if (operation.type === 'share') return probes(operation.key)
  if (operation.type === 'make-aes' && operation.isShared !== undefined) return probes(id)
  if (operation.type === 'set-extractable') return [['app-1', { type: 'wrap', key: operation.key, under: STEADY_AES }]]
  if (operation.type === 'create-user') return [['admin', { type: 'log-in', user: id, password: id }]]
  if (operation.type === 'change-password') return [['admin', { type: 'log-in', user: operation.user, password: id }]]
  return []
}

/** After the recovery, programs try every password that was ever set, and every access to a key that was ever granted or revoked. */
export const closingSteps = ({ records }: Journal, at: number): ReadonlyArray<WorkStep> => {
  const attempts = records.flatMap(({ step, outcome }) => (outcome._tag === 'skipped' ? [] : attemptsAfter(step)))
  const distinct = new Map(attempts.map((attempt) => [JSON.stringify(attempt), attempt]))
  return [...distinct.values()].map(([program, operation], i) => ({
    kind: 'work',
    id: CLOSING_STEPS_FROM + i,
    at,
    program,
    operation,
  }))
}
