import test from 'ava'
import type { Arguments } from '../support/instance.ts'
import { cleanRun, interruptByFault, interruptBySignal } from './interruptions.ts'
import { runCases, withOwner } from './run-cases.ts'

/** Most calls of a restore are polls, so only every fourth call of a reading operation fails. */
const READ_STRIDE = 4
/** More calls than a restore makes. */
const ALL_CALLS = '1000'

const SIGNALS = [
  ['SIGINT', false, 'SIGINT after each step undoes or finishes the restore'],
  ['SIGKILL', false, 'the same command finishes after SIGKILL at each step'],
  ['SIGKILL', true, 'the same command with latest finishes after SIGKILL at each step'],
] as const

/** Numbers the occurrences of each name from 1. */
const numbered = (names: ReadonlyArray<string>): ReadonlyArray<readonly [string, number]> =>
  names.map((name, index) => [name, names.slice(0, index + 1).filter((each) => each === name).length])

/** A call is refused once, or for good, or it takes effect and loses its response. */
const faultsOf = (operation: string, nth: number): ReadonlyArray<Arguments> => {
  const isRead = operation.startsWith('Describe')
  if (isRead && nth % READ_STRIDE !== 1) return []
  const [service, error] = operation.includes('KeyStore')
    ? ['kms', 'KMSInternalException']
    : ['cloudhsm', 'CloudHsmInternalFailureException']
  const fault = [`${service}:${operation}`, '--error', error, '--nth', String(nth)]
  return [fault, ...(isRead ? [] : [[...fault, '--after']]), ...(nth === 1 ? [[...fault, '--times', ALL_CALLS]] : [])]
}

for (const mode of ['--key', '--replace'] as const) {
  test(`${mode}: a failed AWS call leaves a working cluster, or a restore that can be repeated`, async (t) => {
    const { calls } = await withOwner((owner) => cleanRun(owner, mode))
    const faults = numbered(calls).flatMap(([operation, nth]) => faultsOf(operation, nth))
    await runCases(
      t,
      faults.map((fault) => [fault.join(' '), (owner) => interruptByFault(owner, mode, fault)]),
    )
  })

  for (const [signal, usesLatest, title] of SIGNALS) {
    test(`${mode}: ${title}`, async (t) => {
      const { steps } = await withOwner((owner) => cleanRun(owner, mode, usesLatest))
      await runCases(
        t,
        numbered(steps).map(([step, nth]) => [
          `${step} ${nth}`,
          (owner) => interruptBySignal(owner, mode, { signal, step, nth, usesLatest }),
        ]),
      )
    })
  }
}
