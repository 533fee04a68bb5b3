import { closest } from '@hsmlab/event-sourcing'
import { CKR } from '@hsmlab/pkcs11'
import { faultKind, isFaultName, unknownAction } from '@hsmlab/protocol/local'
import { doubtPace } from './alarms.ts'
import type { Assertion } from './assertions.ts'
import { type Mistake, mistakeIf, twice, unknown } from './mistake.ts'
import type { Command } from './own-programs.ts'
import type { LoadKind, Scenario } from './scenario.ts'
import type { KeyType, Step } from './steps.ts'

/** What a scenario is held against, beside itself. */
export type Surroundings = Readonly<{
  /** As IAM names them: `kms:Decrypt`. */
  awsActions: ReadonlyArray<string>
  awsErrors: ReadonlyArray<string>
  /** Whether a program of this name or path can be started. */
  canStart: (program: string) => boolean
}>

const doubtFault = (
  fault: Readonly<Record<string, unknown>>,
  path: Mistake['path'],
  known: Surroundings,
): Mistake[] => {
  const { action, error = fault['code'] } = fault
  if (typeof action !== 'string') return []
  const wrongAction = unknownAction(action, known.awsActions)
  const near = typeof error === 'string' && !known.awsErrors.includes(error) && closest(error, known.awsErrors)
  // Any code may be injected. One that is as long as a known one, give or take a letter, is taken for a slip.
  const isSlip = typeof near === 'string' && Math.abs(near.length - String(error).length) <= 1
  return [
    ...mistakeIf(wrongAction !== undefined, [...path, 'action'], wrongAction ?? ''),
    ...mistakeIf(isSlip, path, `AWS has no error '${String(error)}'; did you mean ${near}?`),
  ]
}

const doubtCommand = (command: Command | undefined, path: Mistake['path'], { canStart }: Surroundings): Mistake[] =>
  typeof command === 'object'
    ? mistakeIf(!canStart(command[0]), [...path, 'command'], `there is no program ${command[0]} here`)
    : []

const lasts = (step: Step): boolean =>
  step._tag === 'fault' && isFaultName(step.fault['fault']) && !faultKind(step.fault['fault']).atOnce

const doubtStep = (scenario: Scenario, step: Step, i: number, known: Surroundings): Mistake[] => {
  const path = ['timeline', String(i)]
  const before = (scenario.timeline ?? []).slice(0, i)
  if (step._tag === 'fault') {
    return [
      ...doubtFault(step.fault, path, known),
      ...mistakeIf(
        step.for !== undefined && !lasts(step),
        [...path, 'for'],
        'this fault happens once, and does not last',
      ),
    ]
  }
  if (step._tag === 'heal') {
    const isThere = before.some((each) => lasts(each) && (step.what === 'all' || each.name === step.what))
    return mistakeIf(!isThere, [...path, 'heal'], 'no earlier step has begun a fault that this one could heal')
  }
  const { action } = step
  if (action.do === 'run') return doubtCommand(action.command, path, known)
  if (action.do !== 'restore-cluster') return []
  const made = [
    ...(scenario.setup?.keys ?? []),
    ...before.flatMap((each) => (each._tag === 'action' ? [each.action] : [])),
  ]
  const keys = made.flatMap((one) => ('type' in one && one.type === 'kms' ? ['key' in one ? one.key : one.name] : []))
  return unknown([...path, 'before'], 'earlier KMS key', action.before, keys)
}

/** With a key of another type, a client of these kinds makes its own. */
const KEY_TYPE: Partial<Readonly<Record<LoadKind, KeyType>>> = {
  'sign-p256': 'ec',
  'sign-rsa': 'rsa',
  'encrypt-aes-gcm': 'aes',
}

const doubtAssertion = ({ _tag, params }: Assertion, i: number): Mistake[] => {
  const path = ['assertions', String(i), _tag]
  if (_tag !== 'errors') return []
  const { only, atLeast } = params
  return [
    ...mistakeIf(only === undefined && atLeast === undefined, path, 'errors asserts nothing without only or atLeast'),
    ...(only ?? []).flatMap((code) =>
      code.startsWith('CKR_') && !Object.hasOwn(CKR, code) ? unknown(path, 'return value', code, Object.keys(CKR)) : [],
    ),
  ]
}

/** Finds the mistakes with which a run would not test what its author meant, and those that depend on this machine. */
export const doubtsOf = (scenario: Scenario, known: Surroundings): ReadonlyArray<Mistake> => {
  const { setup, program, load = [], timeline = [], assertions = [] } = scenario
  const keys = setup?.keys ?? []
  return [
    ...twice(
      ['setup', 'keys'],
      'key',
      keys.map(({ name }) => name),
    ),
    ...doubtCommand(program?.command, ['program'], known),
    ...load.flatMap(({ kind, key, command }, i) => {
      const path = ['load', String(i)]
      const named = keys.find(({ name }) => name === key)
      const wanted = KEY_TYPE[kind]
      const isUnused = named !== undefined && wanted !== undefined && wanted !== (named.type ?? 'ec')
      return [
        ...doubtCommand(command, path, known),
        ...mistakeIf(isUnused, [...path, 'key'], `${kind} needs a key of type ${wanted}, and would not use this one`),
      ]
    }),
    ...timeline.flatMap((step, i) => doubtStep(scenario, step, i, known)),
    ...assertions.flatMap(doubtAssertion),
    ...doubtPace(scenario),
  ]
}
