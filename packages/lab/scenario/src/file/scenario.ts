import * as t from 'io-ts'
import { assertion } from './assertions.ts'
import {
  count,
  described,
  describedWord,
  duration,
  field,
  flag,
  listOf,
  name,
  object,
  rate,
  text,
  username,
  word,
} from './codecs.ts'
import { incident } from './incident.ts'
import { command, DEPLOYMENT, program, REQUEST } from './own-programs.ts'
import { STEPS_MAX } from './random-step.ts'
import { KEY_TYPES, ROLES, step } from './steps.ts'

/** The kinds of calls that a client can repeat. */
const LOAD_KINDS = {
  'sign-p256': 'C_SignInit and C_Sign with CKM_ECDSA. OpenSSL verifies the result.',
  'sign-rsa': 'The same with CKM_SHA256_RSA_PKCS and a 2048-bit key.',
  'encrypt-aes-gcm': 'C_EncryptInit and C_Encrypt of 64 bytes.',
  'encrypt-kms': 'A KMS Encrypt with "key", by default alias/hsmlab, and a Decrypt of the result.',
  'write-rows': 'Writing a row to an RDS database that is encrypted under "key".',
  'generate-keys': 'Generating an AES token key, which is kept.',
  'create-and-delete-keys': 'Generating an AES token key, and deleting it.',
  find: 'C_FindObjects by label.',
  'session-keys': 'Generating, using and destroying a session key.',
  'create-users': 'Creating a user, as cloudhsm-cli does.',
  login: "A program's whole life: connect, C_OpenSession, C_Login, C_Logout, disconnect.",
  command:
    'One run of your command. Exit code 0 is a success. Failures have codes such as "exit 3", "SIGSEGV" or "no answer".',
  http: 'One request to your server. Status 200 to 299 is a success. Failures have codes such as "HTTP 503", "no connection" or "no answer".',
}
export type LoadKind = keyof typeof LOAD_KINDS

/** The default of `convergence`, and of the step `wait-until-agreed`. */
export const AGREEMENT_MILLIS_MAX = 60_000

const CONNECTIONS_MAX = 1000
const SESSIONS_MAX = 100

const loadClient = object(
  'client',
  {
    name: described("The client's name in assertions and reports.", name),
    kind: described('What one call consists of.', describedWord('kind of load', LOAD_KINDS)),
  },
  {
    connections: described(
      'Programs, each with its own connection and login, or concurrent runs of a command. Default: 1.',
      count(1, CONNECTIONS_MAX),
    ),
    sessions: described('Threads in each program, each with its own session. Default: 1.', count(1, SESSIONS_MAX)),
    rate: described(
      'The rate of all threads together. With "closed", each call starts when the previous one has returned. Default: 20/s, or closed for a command.',
      rate,
    ),
    start: described('When the client starts. Late steps do not shift this time.', duration),
    stop: described('When the client stops. Late steps do not shift this time.', duration),
    key: described('One of "setup.keys". Default: a new key for each thread.', name),
    keep: described(
      'The number of keys that each thread of "create-and-delete-keys" keeps, so that an HSM can miss their deletion.',
      count(0, 100),
    ),
    command: described('The command of a client of the kind "command".', command),
    ...REQUEST,
    timeout: described('The time limit of a command or a request. Default: 60s.', duration),
  },
)
export type LoadClient = t.TypeOf<typeof loadClient>

const setupKey = object(
  'key',
  { name: described('Its name in clients, steps and assertions.', name) },
  {
    type: described(
      'Default: ec. A "kms" key has its material in the HSMs. With --fresh, the first one also creates kmsuser and the key store. Otherwise it is the key of alias/hsmlab.',
      word('type of key', KEY_TYPES),
    ),
  },
)

const setup = object(
  'setup',
  {},
  {
    product: described(
      '"empty" starts without the ready-made cluster. Needs --fresh.',
      word('product', ['ready-made', 'empty']),
    ),
    options: described(
      'Arguments of "hsmlab up", with paths relative to the current folder. Needs --fresh.',
      listOf('options', text, 100),
    ),
    hsms: described('The number of HSMs, spread over the zones. Needs --fresh or --docker.', count(1, 28)),
    availabilityCheck: described(
      '"off" is the same as "configure-pkcs11 --disable-key-availability-check". Needs --fresh.',
      word('setting', ['on', 'off']),
    ),
    keys: described('Keys for clients and steps.', listOf('keys', setupKey, 100)),
    users: described(
      'HSM users.',
      listOf('users', object('user', { name: username }, { role: word('role', ROLES) }), 100),
    ),
    command: described('Creates the state that your program needs.', command),
    ...DEPLOYMENT,
  },
)

const convergence = field(
  new t.Type<'none' | number, unknown>(
    'none, or a time',
    (value): value is 'none' | number => value !== undefined,
    (value, context) => (value === 'none' ? t.success('none' as const) : duration.validate(value, context)),
    (value) => value,
  ),
  { anyOf: [{ const: 'none' }, duration.schema], description: 'none, or a time' },
)

/** A scenario file. Its times count from the start of the load. */
export const Scenario = object(
  'scenario',
  {
    name: described('Names the scenario and its reports. A repeated name gets a number, as in outage-2.', name),
    duration: described('How long the load runs. It runs longer if the timeline is not finished.', duration),
  },
  {
    description: described('The report begins with it, and "hsmlab chaos scenarios" shows its first sentence.', text),
    incident: described('Makes the scenario an incident, which also tests whether your program recovers.', incident),
    requires: described(
      'Runs the instance over three NATS servers that faults can stop. Needs --docker, or --fresh and nats-server.',
      word('way to run', ['nats']),
    ),
    strict: described(
      '"true" enforces all rules of AWS, and "false" none. Default: all for your own program on a temporary instance, otherwise the default rules. A running instance keeps its rules, and needs at least the default ones.',
      flag,
    ),
    setup: described('The initial cluster, keys and users.', setup),
    program: described('Your server, which runs as long as the load.', program),
    check: described("Verifies your program's result after the faults are healed.", command),
    steadyState: described(
      'How long to wait at the start until all HSMs are ACTIVE and hold the same keys.',
      object('steadyState', {}, { within: duration }),
    ),
    load: described('The clients that make calls.', listOf('clients', loadClient, 50)),
    timeline: described('The steps, in chronological order.', listOf('steps', step, STEPS_MAX)),
    convergence: described(
      'How long the HSMs may take to hold the same keys at the end. Use "none" if one has lost its keys. Default: 60s.',
      convergence,
    ),
    assertions: described('The conditions for a pass.', listOf('assertions', assertion, 100)),
  },
)
export type Scenario = t.TypeOf<typeof Scenario>
