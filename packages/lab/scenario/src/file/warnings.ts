import { faultKind, isFaultName, misspeltError, unknownAction } from '@hsmlab/operator-api'
import { CKR } from '@hsmlab/pkcs11'
import { paceWarnings } from './alarms.ts'
import type { Assertion } from './assertions.ts'
import { type Mistake, mistakeIf, twice, unknown } from './mistake.ts'
import type { Command } from './own-programs.ts'
import type { LoadKind, Scenario } from './scenario.ts'
import type { KeyType, Step } from './steps.ts'

/** Facts about hsmlab and this machine against which a scenario is checked. */
export type CheckContext = Readonly<{
  /** IAM action names, such as `kms:Decrypt`. */
  awsActions: ReadonlyArray<string>
  awsErrors: ReadonlyArray<string>
  /** Whether a program of this name or path can be started. */
  canStart: (program: string) => boolean
}>

const faultWarnings = (
  fault: Readonly<Record<string, unknown>>,
  path: Mistake['path'],
  known: CheckContext,
): Mistake[] => {
  const { action } = fault
  if (typeof action !== 'string') return []
  const wrongAction = unknownAction(action, known.awsActions)
  const wrongError = misspeltError(fault, known.awsErrors)
  return [
    ...mistakeIf(wrongAction !== undefined, [...path, 'action'], wrongAction ?? ''),
    ...mistakeIf(wrongError !== undefined, path, wrongError ?? ''),
  ]
}

const commandWarnings = (command: Command | undefined, path: Mistake['path'], { canStart }: CheckContext): Mistake[] =>
  typeof command === 'object'
    ? mistakeIf(!canStart(command[0]), [...path, 'command'], `there is no program ${command[0]} here`)
    : []

const lasts = (step: Step): boolean =>
  step._tag === 'fault' && isFaultName(step.fault['fault']) && !faultKind(step.fault['fault']).atOnce

const stepWarnings = (scenario: Scenario, step: Step, i: number, known: CheckContext): Mistake[] => {
  const path = ['timeline', String(i)]
  if (step._tag === 'random') return []
  if (step._tag === 'fault') {
    return [
      ...faultWarnings(step.fault, path, known),
      ...mistakeIf(
        step.for !== undefined && !lasts(step),
        [...path, 'for'],
        'this fault happens once, and does not last',
      ),
    ]
  }
  const before = (scenario.timeline ?? []).slice(0, i)
  if (step._tag === 'heal') {
    const isThere = before.some(
      (each) => (lasts(each) || each._tag === 'random') && (step.what === 'all' || each.name === step.what),
    )
    return mistakeIf(!isThere, [...path, 'heal'], 'no earlier step has begun a fault that this one could heal')
  }
  const { action } = step
  if (action.do === 'run' || action.do === 'explore') return commandWarnings(action.command, path, known)
  if (action.do !== 'restore-cluster') return []
  const created = [
    ...(scenario.setup?.keys ?? []),
    ...before.flatMap((each) => (each._tag === 'action' ? [each.action] : [])),
  ]
  const keys = created.flatMap((one) =>
    'type' in one && one.type === 'kms' ? ['key' in one ? one.key : one.name] : [],
  )
  return unknown([...path, 'before'], 'earlier KMS key', action.before, keys)
}

/** The key type that each kind of client needs. If the given key has another type, the client creates its own key. */
const KEY_TYPE: Partial<Readonly<Record<LoadKind, KeyType>>> = {
  'sign-p256': 'ec',
  'sign-rsa': 'rsa',
  'encrypt-aes-gcm': 'aes',
}

const assertionWarnings = ({ _tag, params }: Assertion, i: number): Mistake[] => {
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

/** Finds settings with which a run would not test what its author intended, and problems that are specific to this machine. */
export const warningsOf = (scenario: Scenario, known: CheckContext): ReadonlyArray<Mistake> => {
  const { setup, program, load = [], timeline = [], assertions = [] } = scenario
  const keys = setup?.keys ?? []
  return [
    ...twice(
      ['setup', 'keys'],
      'key',
      keys.map(({ name }) => name),
    ),
    ...commandWarnings(program?.command, ['program'], known),
    ...load.flatMap(({ kind, key, command }, i) => {
      const path = ['load', String(i)]
      const named = keys.find(({ name }) => name === key)
      const wanted = KEY_TYPE[kind]
      const isUnused = named !== undefined && wanted !== undefined && wanted !== (named.type ?? 'ec')
      return [
        ...commandWarnings(command, path, known),
        ...mistakeIf(isUnused, [...path, 'key'], `${kind} needs a key of type ${wanted}, and would not use this one`),
      ]
    }),
    ...timeline.flatMap((step, i) => stepWarnings(scenario, step, i, known)),
    ...assertions.flatMap(assertionWarnings),
    ...paceWarnings(scenario),
  ]
}
