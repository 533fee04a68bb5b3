import * as t from 'io-ts'
import { assertion } from './assertions.ts'
import { count, duration, field, flag, listOf, name, object, rate, text, username, word } from './codecs.ts'
import { incident } from './incident.ts'
import { command, DEPLOYMENT, program, REQUEST } from './own-programs.ts'
import { STEPS_MAX } from './random-step.ts'
import { KEY_TYPES, ROLES, step } from './steps.ts'

/** The kinds of calls that a client can repeat. */
export const LOAD_KINDS = [
  'sign-p256',
  'sign-rsa',
  'encrypt-aes-gcm',
  'encrypt-kms',
  'write-rows',
  'generate-keys',
  'create-and-delete-keys',
  'find',
  'session-keys',
  'create-users',
  'login',
  'command',
  'http',
] as const
export type LoadKind = (typeof LOAD_KINDS)[number]

/** The default of `convergence`, and of the step `wait-until-agreed`. */
export const AGREEMENT_MILLIS_MAX = 60_000

const CONNECTIONS_MAX = 1000
const SESSIONS_MAX = 100

const loadClient = object(
  'client',
  { name, kind: word('kind of load', LOAD_KINDS) },
  {
    /** Number of programs. Each has its own connection. */
    connections: count(1, CONNECTIONS_MAX),
    /** Number of threads in each program. Each has its own session. */
    sessions: count(1, SESSIONS_MAX),
    /** Calls per second of all threads together. */
    rate,
    start: duration,
    stop: duration,
    /** Name of a key in `setup.keys`. Without it each thread creates its own key. */
    key: name,
    /** The number of keys that each thread of `create-and-delete-keys` keeps, so that an HSM can miss their deletion. */
    keep: count(0, 100),
    command,
    ...REQUEST,
    /** The time limit of a command or a request. */
    timeout: duration,
  },
)
export type LoadClient = t.TypeOf<typeof loadClient>

const setup = object(
  'setup',
  {},
  {
    /** `empty`: an instance without the ready-made cluster. */
    product: word('product', ['ready-made', 'empty']),
    /** Arguments of `hsmlab up`. */
    options: listOf('options', text, 100),
    hsms: count(1, 28),
    /**
     * The key availability check of PKCS#11 programs ("Client SDK 5 configure tool", --disable-key-availability-check).
     */
    availabilityCheck: word('setting', ['on', 'off']),
    keys: listOf('keys', object('key', { name }, { type: word('type of key', KEY_TYPES) }), 100),
    users: listOf('users', object('user', { name: username }, { role: word('role', ROLES) }), 100),
    /** Creates the state that the user's program needs. */
    command,
    ...DEPLOYMENT,
  },
)

/** A scenario file. Its times count from the start of the load. */
export const Scenario = object(
  'scenario',
  { name, duration },
  {
    description: text,
    incident,
    requires: word('way to run', ['nats']),
    /** Makes hsmlab as strict as AWS where it is lenient by default. Scenarios that test the user's program should use this. */
    strict: flag,
    setup,
    program,
    /** Verifies the result of the user's program after the faults are healed. */
    check: command,
    steadyState: object('steadyState', {}, { within: duration }),
    load: listOf('clients', loadClient, 50),
    timeline: listOf('steps', step, STEPS_MAX),
    /**
     * How long the HSMs may take to hold the same keys after all faults are healed. `none`: they are not expected to.
     */
    convergence: field(
      new t.Type<'none' | number, unknown>(
        'none, or a time',
        (value): value is 'none' | number => value !== undefined,
        (value, context) => (value === 'none' ? t.success('none' as const) : duration.validate(value, context)),
        (value) => value,
      ),
      { anyOf: [{ const: 'none' }, duration.schema], description: 'none, or a time' },
    ),
    assertions: listOf('assertions', assertion, 100),
  },
)
export type Scenario = t.TypeOf<typeof Scenario>
