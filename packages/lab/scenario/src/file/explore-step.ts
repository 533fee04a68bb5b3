import type * as t from 'io-ts'
import { count, duration, listOf, object, text, word } from './codecs.ts'
import { command, DEPLOYMENT, ready, REQUEST } from './own-programs.ts'

/** The failure modes of a call, in the order in which they are tried: the most harmful first. */
export const FAILURE_MODES = [
  'persistent',
  'crash',
  'race',
  'lost-answer',
  'error',
  'expiry',
  'sessions',
  'stale',
  'stall',
  'login',
  'handles',
  'unavailable',
  'throttled',
] as const
export type FailureMode = (typeof FAILURE_MODES)[number]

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
    mode: word('mode', FAILURE_MODES),
    phase: word('phase', PHASES),
    outage: text,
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
