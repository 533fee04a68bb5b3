import type * as t from 'io-ts'
import { count, described, describedWord, duration, listOf, object, text, word } from './codecs.ts'
import { command, DEPLOYMENT, ready, REQUEST } from './own-programs.ts'

/** The failure modes of a call, in the order in which they are tried: the most harmful first. */
const MODES = {
  persistent: 'The call fails, and so does every later call with its name. A correct program may fail, without damage.',
  crash:
    'The call changes something, and the program is killed before the response. A correct program succeeds in a second run.',
  race: 'The call would change something, and is held while a second copy of the program runs. A correct program may wait or give up, without damage.',
  'lost-answer': 'The call takes effect, and then fails. A correct program succeeds.',
  error: "The call fails once, with CKR_DEVICE_ERROR or the AWS service's internal error. A correct program succeeds.",
  expiry: 'The first session of a role that the program assumes lasts 3 s. A correct program renews it in time.',
  sessions: 'The program loses its sessions before the call. A correct program succeeds.',
  stale:
    "The next read does not see the call's change to a KMS key, alias, grant or IAM role. A correct program succeeds.",
  stall: 'An AWS call gets no response for --stall. A correct program has a timeout, and succeeds.',
  login: 'The program loses its login before the call. A correct program succeeds.',
  handles: 'The program loses its object handles before the call. A correct program succeeds.',
  unavailable:
    'The call fails, and so does every later call to its service. A correct program may fail, without damage.',
  throttled:
    "The call fails once, with CKR_FUNCTION_FAILED or the AWS service's throttling error. A correct program succeeds.",
}
export type FailureMode = keyof typeof MODES
export const FAILURE_MODES = Object.keys(MODES) as ReadonlyArray<FailureMode>

/** A server's calls are numbered separately before and after it is ready. */
export const PHASES = ['start-up', 'serving'] as const
export type Phase = (typeof PHASES)[number]

/** Either `call` and `mode`, or `outage`, which names a place such as `zone-1`. */
const fault = object(
  'fault',
  {},
  {
    call: text,
    nth: count(1, 1_000_000_000),
    mode: describedWord('mode', MODES),
    phase: word('phase', PHASES),
    outage: described(
      'A zone or an HSM is lost from the start, until 3 s after the first call that fails. A correct program succeeds if two HSMs are left.',
      text,
    ),
  },
)

/** One request to a server: a URL or a command. */
const request = object('request', {}, { command, ...REQUEST, timeout: duration })

/** The step `do: explore`, which repeats one run of `hsmlab chaos explore`. */
export const exploreStep = object(
  'explore',
  { command, faults: listOf('faults', fault, 10) },
  {
    /** The path of a file that the command gets as its standard input. */
    input: text,
    /** With a request, the command is a server. */
    request,
    ready,
    check: command,
    ...DEPLOYMENT,
    /** The time after which the program counts as hanging, and which a server gets to recover. */
    timeout: duration,
    /** How long a stalled call gets no response. */
    stall: duration,
    /** How long a second run may be locked out by a lease of the first. */
    lease: duration,
    /** How long a server is watched for the calls of its timers, and the least duration of its outage. */
    watch: duration,
    /** The test of a suite that gets the faults. */
    test: text,
  },
)
export type ExploreStep = t.TypeOf<typeof exploreStep>

/** The user's program, and how to run and check it. */
export type Subject = Omit<ExploreStep, 'faults'>
