import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { closest, isObject } from '@hsmlab/base'
import { faultKind, faultNames, type FaultParam, isFaultName, paramSchema, readFault } from '@hsmlab/operator-api'
import { CKR, type CkrName } from '@hsmlab/pkcs11'
import { yamlBoolean, yamlNumber } from '@hsmlab/user-files/yaml'
import {
  at,
  described,
  duration,
  type Field,
  field,
  flag,
  type JsonSchema,
  name,
  object,
  schemasOf,
  text,
  username,
  word,
} from './codecs.ts'
import { exploreStep } from './explore-step.ts'
import { command } from './own-programs.ts'
import { withExamplePlaces } from './places.ts'
import { type RandomFaults, randomFaults } from './random-step.ts'

/** `kms`: a KMS key in the cluster's custom key store. */
export const KEY_TYPES = ['aes', 'ec', 'rsa', 'kms'] as const
export type KeyType = (typeof KEY_TYPES)[number]
export const ROLES = ['admin', 'crypto-user'] as const
export type Role = (typeof ROLES)[number]

/** The errors that KMS and RDS report for a failing key store: exceptions, and the ConnectionErrorCode of DescribeCustomKeyStores. */
const KMS_CODES = [
  'KMSInvalidStateException',
  'CloudHsmClusterInvalidConfigurationException',
  'CustomKeyStoreInvalidStateException',
  'KMSKeyNotAccessibleFault',
  'CLUSTER_NOT_FOUND',
  'INSUFFICIENT_CLOUDHSM_HSMS',
  'INVALID_CREDENTIALS',
  'NETWORK_ERRORS',
  'USER_LOCKED_OUT',
  'USER_LOGGED_IN',
  'USER_NOT_FOUND',
] as const

/** The expected result of an action. `failure`: any error code. `anything`: success or failure. */
export type ExpectedResult = 'ok' | 'failure' | 'anything' | CkrName | (typeof KMS_CODES)[number]
const expected = word<ExpectedResult>('outcome', [
  'ok',
  'failure',
  'anything',
  ...(Object.keys(CKR) as CkrName[]),
  ...KMS_CODES,
])

const expect = { expect: expected }

/** The actions, by the value of `do`. */
export const ACTIONS = {
  'create-key': described(
    'Creates a key, by default of the type aes. A session key lasts until it is deleted or the load ends.',
    object('create-key', { key: name }, { type: word('type of key', KEY_TYPES), session: flag, ...expect }),
  ),
  'delete-key': described(
    'Deletes a key. A KMS key is deleted only from the HSMs, and its key store is disconnected meanwhile.',
    object('delete-key', { key: name }, expect),
  ),
  sign: described('Signs with the key.', object('sign', { key: name }, expect)),
  decrypt: described(
    'Lets KMS decrypt data that was encrypted when this "kms" key was created.',
    object('decrypt', { key: name }, expect),
  ),
  'create-user': described(
    'Creates a user, by default a crypto-user.',
    object('create-user', { user: username }, { role: word('role', ROLES), ...expect }),
  ),
  'delete-user': described(
    'Deletes a user.',
    object('delete-user', { user: username }, { role: word('role', ROLES), ...expect }),
  ),
  'set-password': described(
    "An admin changes the user's password.",
    object('set-password', { user: username }, { role: word('role', ROLES), ...expect }),
  ),
  'lock-out': described(
    'Tries wrong passwords until the HSMs lock the user out.',
    object('lock-out', { user: username }, { role: word('role', ROLES), ...expect }),
  ),
  'log-in': described(
    'A program logs in, and stays logged in until "log-out".',
    object('log-in', { user: username }, { role: word('role', ROLES), ...expect }),
  ),
  'log-out': described('Ends the login of "log-in".', object('log-out', { user: username }, expect)),
  'connect-key-store': described(
    'Creates the KMS key store if there is none, gives KMS any new password of kmsuser, and connects the store.',
    object('connect-key-store', {}, expect),
  ),
  'disconnect-key-store': described('Disconnects the KMS key store.', object('disconnect-key-store', {}, expect)),
  'start-database': described(
    'Starts the database of "write-rows", and waits until it is available.',
    object('start-database', {}, expect),
  ),
  'check-rows': described('Checks that every committed row exists.', object('check-rows', {}, expect)),
  'create-hsm': described('Calls CreateHsm.', object('create-hsm', { zone: text }, expect)),
  'delete-hsm': described('Calls DeleteHsm.', object('delete-hsm', { hsm: text }, expect)),
  'create-cluster': described('Calls CreateCluster.', object('create-cluster', {}, {})),
  'finish-cluster': described(
    'Initializes and activates the cluster, and creates its users and an HSM in each zone.',
    object('finish-cluster', {}, {}),
  ),
  'delete-cluster': described(
    'Calls DeleteHsm for each HSM, and then DeleteCluster.',
    object('delete-cluster', {}, {}),
  ),
  'restore-cluster': described(
    'Replaces the cluster by the newest backup that is older than the KMS key "before".',
    object('restore-cluster', { before: name }, {}),
  ),
  'pause-load': described(
    'Waits for the calls in progress, and starts no more. The pause counts for "longestPause", but not for "successRate".',
    object('pause-load', {}, {}),
  ),
  'resume-load': described('Ends that pause.', object('resume-load', {}, {})),
  restart: described(
    'Restarts the "program" with a new PORT, and each built-in client, with a new key unless it has "key". The load pauses meanwhile.',
    object('restart', {}, expect),
  ),
  run: described(
    'Runs the command until it exits, by default for at most 60s.',
    object('run', { command }, { timeout: duration, ...expect }),
  ),
  explore: described(
    'Repeats one run of "hsmlab chaos explore", which writes this step for each finding.',
    exploreStep,
  ),
  'wait-until-agreed': described(
    'Waits until all HSMs are ACTIVE and hold the same keys, by default for at most 60s.',
    object('wait-until-agreed', {}, { within: duration }),
  ),
} as const
export type ActionName = keyof typeof ACTIONS
type ActionOf<N extends ActionName> = Readonly<{ do: N }> & t.TypeOf<(typeof ACTIONS)[N]>
export type Action = { [N in ActionName]: ActionOf<N> }[ActionName]

/** The actions that control the program and the clients of the scenario. */
export type LoadStep = 'pause-load' | 'resume-load' | 'restart'

type StepTiming = Readonly<{ at: number; name?: string }>
/** One step of the timeline. Places in a fault are still symbolic. */
export type Step =
  | (StepTiming & Readonly<{ _tag: 'fault'; fault: Readonly<Record<string, unknown>>; for?: number }>)
  | (StepTiming & Readonly<{ _tag: 'heal'; what: string }>)
  | (StepTiming & Readonly<{ _tag: 'action'; action: Action }>)
  | (StepTiming & RandomFaults & Readonly<{ _tag: 'random'; for?: number }>)

const timed = object('step', { at: duration }, { name, for: duration })

type DecodeResult<A> = E.Either<ReadonlyArray<t.ValidationError>, A>
const wrong = (value: unknown, context: t.Context, message: string): E.Either<t.ValidationError[], never> =>
  E.left([{ value, context, message }])

const unknownWord = (what: string, own: unknown, words: ReadonlyArray<string>): string => {
  const near = closest(String(own), words)
  const hint = near === undefined ? `; there are: ${words.join(', ')}` : `; did you mean ${near}?`
  return `unknown ${what} '${String(own)}'${hint}`
}

/** Converts the values of a fault that YAML has left as text: `millis: '20'`, or `yes` for a flag. */
const withTypedValues = (fault: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> => {
  if (!isFaultName(fault['fault'])) return fault
  const { required, optional } = faultKind(fault['fault'])
  const params = { ...required, ...optional }
  const typed = (key: string, value: unknown): unknown => {
    const kind = params[key]?.kind
    if (kind === 'number') return yamlNumber(value) ?? value
    return kind === 'flag' ? (yamlBoolean(value) ?? value) : value
  }
  return Object.fromEntries(Object.entries(fault).map(([key, value]) => [key, typed(key, value)]))
}

const readFaultStep = (rest: Readonly<Record<string, unknown>>, context: t.Context): DecodeResult<Step['_tag']> => {
  const own = rest['fault']
  if (!isFaultName(own)) return wrong(own, at(context, 'fault', own), unknownWord('fault', own, faultNames))
  const example = Object.fromEntries(Object.entries(rest).map(([key, value]) => [key, withExamplePlaces(value)]))
  const read = readFault(example)
  return E.isLeft(read) ? wrong(own, at(context, 'fault', own), read.left) : E.right('fault')
}

const ACTION_NAMES = Object.keys(ACTIONS) as ReadonlyArray<ActionName>

const readAction = (rest: Readonly<Record<string, unknown>>, context: t.Context): DecodeResult<Action> => {
  const { do: own, ...params } = rest
  const action = ACTION_NAMES.find((each) => each === own)
  if (action === undefined) return wrong(own, at(context, 'do', own), unknownWord('action', own, ACTION_NAMES))
  const read: t.Validation<object> = ACTIONS[action].validate(params, context)
  return E.isLeft(read) ? read : E.right({ do: action, ...read.right } as Action)
}

const KINDS = ['fault', 'heal', 'do', 'random'] as const

const readStep = (value: unknown, context: t.Context): DecodeResult<Step> => {
  if (!isObject(value)) return wrong(value, context, 'must be a step: at, and one of fault, heal, do or random')
  const kinds = KINDS.filter((kind) => value[kind] !== undefined)
  if (kinds.length !== 1) return wrong(value, context, 'a step has one of fault, heal, do or random')
  const { at: atText, name: ownName, for: forText, ...rest } = value
  const time = timed.validate({ at: atText, name: ownName, for: forText }, context)
  if (E.isLeft(time)) return time
  const { for: forMillis, ...when } = time.right
  if (kinds[0] === 'fault') {
    const fault = withTypedValues(rest)
    const read = readFaultStep(fault, context)
    if (E.isLeft(read)) return read
    return E.right({ _tag: 'fault', ...when, fault, ...(forMillis === undefined ? {} : { for: forMillis }) })
  }
  if (kinds[0] === 'random') {
    const read = randomFaults.validate(rest, context)
    return E.isLeft(read) ? read : E.right({ _tag: 'random', ...time.right, ...read.right })
  }
  if (forMillis !== undefined) return wrong(forText, at(context, 'for', forText), 'only a fault lasts for a time')
  if (kinds[0] === 'heal') {
    const what = object('heal', { heal: name }, {}).validate(rest, context)
    return E.isLeft(what) ? what : E.right({ _tag: 'heal', ...when, what: what.right.heal })
  }
  const action = readAction(rest, context)
  return E.isLeft(action) ? action : E.right({ _tag: 'action', ...when, action: action.right })
}

const codec = new t.Type<Step, unknown>(
  'step',
  (value): value is Step => isObject(value),
  (value, context) => {
    const read = readStep(value, context)
    return E.isLeft(read) ? E.left([...read.left]) : read
  },
  (value) => value,
)

/** The keys that several kinds of steps share. `variant` refers to them with `true`. */
const COMMON = schemasOf({
  at: described('The time of the step, from the start of the load.', duration),
  name: described('Lets a later step or an assertion refer to this step.', name),
  for: described('Heals the fault after this time.', duration),
  expect: described(
    'The result that an action must have: "ok" by default, "failure", "anything", or a code such as CKR_FUNCTION_FAILED or KMSInvalidStateException. A timeout does not count as a failure.',
    expected,
  ),
})

/** The schema of a step whose member `kind` is `word`. */
const variant = (
  kind: string,
  word: string,
  properties: JsonSchema,
  required: ReadonlyArray<string>,
  anyOf: ReadonlyArray<string> = [],
): JsonSchema => ({
  if: { properties: { [kind]: { const: word } }, required: [kind] },
  // oxlint-disable-next-line unicorn/no-thenable -- a schema has members of this name
  then: {
    properties: { at: true, name: true, [kind]: true, ...properties },
    required,
    ...(anyOf.length > 0 && { anyOf: anyOf.map((key) => ({ required: [key] })) }),
    additionalProperties: false,
  },
})

/** A number of milliseconds may also be a duration. */
const valueSchema = (param: FaultParam): JsonSchema =>
  param.kind === 'number' && param.pattern !== undefined
    ? { ...paramSchema(param), type: ['integer', 'string'], pattern: param.pattern.source }
    : paramSchema(param)

const faultVariant = (own: (typeof faultNames)[number]): JsonSchema => {
  const { required, optional, anyOf } = faultKind(own)
  const params = Object.entries({ ...required, ...optional }).map(([key, param]) => [key, valueSchema(param)])
  return variant('fault', own, { for: true, ...Object.fromEntries(params) }, Object.keys(required), anyOf)
}

const actionVariant = (own: ActionName): JsonSchema => {
  const { properties, required } = ACTIONS[own].schema
  const isExpected = Object.hasOwn(properties as JsonSchema, 'expect')
  return variant(
    'do',
    own,
    { ...(properties as JsonSchema), ...(isExpected && { expect: true }) },
    required as ReadonlyArray<string>,
  )
}

/** One step of the timeline. The schema first lists the faults and actions, and then the keys that each of them allows. */
export const step: Field<Step> = field(codec, {
  type: 'object',
  properties: {
    ...COMMON,
    fault: {
      anyOf: faultNames.map((own) => ({ const: own, description: faultKind(own).summary })),
      description: 'Injects this fault. Its options are further keys of the step.',
    },
    heal: described('Heals the fault of the step with this name, or "all".', name).schema,
    do: {
      anyOf: ACTION_NAMES.map((own) => ({ const: own, description: ACTIONS[own].schema['description'] })),
      description: 'Performs this action.',
    },
    random: { description: 'Injects random faults.' },
  },
  required: ['at'],
  oneOf: KINDS.map((kind) => ({ required: [kind] })),
  allOf: [
    ...faultNames.map(faultVariant),
    ...ACTION_NAMES.map(actionVariant),
    {
      if: { required: ['heal'] },
      // oxlint-disable-next-line unicorn/no-thenable -- a schema has members of this name
      then: { properties: { at: true, name: true, heal: true }, additionalProperties: false },
    },
    {
      if: { required: ['random'] },
      // oxlint-disable-next-line unicorn/no-thenable -- a schema has members of this name
      then: {
        properties: { at: true, for: true, ...(randomFaults.schema['properties'] as JsonSchema) },
        additionalProperties: false,
      },
    },
  ],
})
