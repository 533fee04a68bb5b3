/**
 * A program that destroys its key can still exit with 0, so the state changes of each run are compared with those of three clean runs.
 * Two start from the saved state, and their differences are noise. The third continues after the second, so that a program that creates a
 * key in every run is not reported after a crash. A program cannot clean up while its calls fail, so leftovers count only after a
 * further, successful run.
 */

import { LONG_TIMEOUT_MILLIS, OK, READY_MILLIS, type Subject } from '@hsmlab/scenario/engine'
import { type Changes, changesOf, nameKey } from '../compare/changes.ts'
import type { RecordedRun } from '../compare/losses.ts'
import { decryptedIn } from '../compare/reads.ts'
import { strandedDifference, strandedIn } from '../compare/stranded.ts'
import { type ResourceId, resourceIds } from '../compare/resource-ids.ts'
import { type Call, hasEffect, type RecordedCall } from '../plan/failure-modes.ts'
import { isSameCall } from '../plan/plan.ts'
import { type Attempt, attempt, type AttemptOptions } from './attempt.ts'
import { type Lab, LabFailure } from './lab.ts'
import type { UnreleasedCounts } from './leaks.ts'
import { listedCalls, WATCH_MILLIS } from './long-serving.ts'
import { endingText, listing, reasonOf } from './symptom.ts'

/** What the program does without faults. Runs with faults are compared with it. */
export type Baseline = Readonly<{
  /** The changes of independent runs from the starting state. */
  once: ReadonlyArray<Changes>
  /**
   * The changes after two runs in a row, those of the second alone (`rerun`), and whether it and its check succeeded. A suite expects a fresh
   * state, so it never runs twice.
   */
  twice: Readonly<{ changes: Changes; rerun: RecordedRun; succeeds: boolean; passesCheck: boolean }> | undefined
  /** The changes after two runs with a pause between them. See `dated-names.ts`. */
  twiceApart?: ReadonlyArray<Changes>
  idOf: ResourceId
  held: UnreleasedCounts | undefined
  hasCheck: boolean
  checkPassesAtStart: boolean
  /** False for a server whose requests change resources, because the number of requests differs between runs. */
  hasFixedWork: boolean
  calls: ReadonlyArray<RecordedCall>
  /** Whether both clean runs have made a call. */
  isRegular: (call: Call) => boolean
  unrecorded: number
  /** The warnings that `hsmlab run --profile` has for a clean run. */
  warnings: ReadonlyArray<string>
  millis: number
  limits: Omit<AttemptOptions, 'plan' | 'clean' | 'signal'>
}>

/** Longer than 60 s, the default read timeout of boto3 and the AWS CLI. */
const STALL_MILLIS = 65_000
/** A check may wait for a result that does not exist yet in the starting state. */
export const START_CHECK_MILLIS = 60_000
/** The number of requests in a row that show a server's recovery. A command takes longer than a URL. */
const SUCCESSES = { url: 10, command: 3 }

/** How long a second copy may make no call before it counts as waiting for the first. It allows for a busy machine. */
const QUIET = { millis: 1000, factor: 3 }

/** The default timeout. It allows for the backoff and timeouts of a program that retries, and for a busy machine. */
export const timeoutAfter = (cleanMillis: number): number => Math.min(3600, Math.ceil(10 + cleanMillis / 200)) * 1000

export const limitsOf = (
  { request, test, stall = STALL_MILLIS, watch = WATCH_MILLIS }: Omit<Subject, 'command'>,
  timeout: number,
  cleanMillis = 0,
): Baseline['limits'] => ({
  timeout,
  stall,
  watch,
  idleNames: [],
  isTest: test !== undefined,
  waiting: { quiet: QUIET.millis + QUIET.factor * cleanMillis, calls: [] },
  server: request && { recovery: timeout, successes: SUCCESSES[request.url === undefined ? 'command' : 'url'] },
})

const hintOf = ({ ending }: Attempt, { command, request, input, test }: Subject): string => {
  if (test !== undefined) return 'hsmlab runs it without the other tests.'
  const [program = '', ...args] = typeof command === 'string' ? [] : command
  if (ending._tag === 'failed' && ending.result.code === 'not started') {
    return args.length === 0 && program.includes(' ')
      ? 'Write the program and its arguments without quotes around them, or use: sh -c "…"'
      : 'Check its name and the PATH.'
  }
  if (ending._tag === 'succeeded')
    return 'The check runs after the program, and must exit with 0 if the result is correct.'
  if (request !== undefined)
    return 'A server must stay in the foreground. It gets a free port in PORT, and $PORT stands for that port in a URL.'
  const forInput = input === undefined ? ' --input gives it a standard input.' : ''
  return `Make it pass under "hsmlab run --strict" first, or add --no-strict. --setup can create the keys that it needs.${forInput}`
}

/** Runs the program without faults, from the starting state. `hint` replaces the usual advice. Rejects with `LabFailure` if it fails. */
export const cleanRun = async (
  lab: Lab,
  subject: Subject,
  options: AttemptOptions,
  hint?: string,
): Promise<Attempt> => {
  const run = await attempt(lab, options)
  const { ending, check = { code: OK } } = run
  if (ending._tag === 'succeeded' && check.code === OK) return run
  const text = ending._tag === 'succeeded' ? `the check fails (${check.code})` : endingText(ending, options)
  const output = lab.output().length > 0 ? lab.output() : [reasonOf(ending) ?? check.why ?? []].flat()
  const message = [`Without any fault ${text}. ${hint ?? hintOf(run, subject)}`, ...output].join('\n  ')
  throw new LabFailure({ code: 'CleanRunFailed', message })
}

export const FLAKY_HINT =
  'An earlier run succeeded, so the program is flaky, fails only in a longer run, or a file from that run is in its way.'

const noCalls = ({ test }: Subject, isSuite: boolean): LabFailure => {
  const where = isSuite ? ' Calls that a suite makes outside its tests do not count.' : ''
  const message =
    test === undefined
      ? `The program made no PKCS#11 call and no AWS call. It must load the module in HSMLAB_PKCS11_MODULE, run hsmlab's cloudhsm-cli, or call the endpoint in AWS_ENDPOINT_URL.${where}`
      : `The suite did not run the test ${test}, or that test made no call.`
  return new LabFailure({ code: 'NoCalls', message })
}

/** A program that was given its session cannot renew it, so that session is not made to expire. */
const withOwnSessions = (calls: ReadonlyArray<RecordedCall>): ReadonlyArray<RecordedCall> =>
  calls.some(({ name }) => name.startsWith('sts:AssumeRole'))
    ? calls
    : calls.map(({ hasSession: _given, ...call }) => call)

const ENCRYPTS = /^(?:kms:(?:Encrypt|GenerateDataKey\w*)|C_(?:Encrypt|EncryptFinal|WrapKey)|cloudhsm-cli:wrap\w*)$/

/** Writing a file is no call. If the program creates a key file, a race therefore holds the calls that produce a ciphertext. */
const withKeyFile = (
  calls: ReadonlyArray<RecordedCall>,
  { created }: Changes,
  rerun: RecordedRun | undefined,
): ReadonlyArray<RecordedCall> => {
  const replaced = new Set(rerun?.changes.removed.map(nameKey))
  const hasKeyFile = created.some(
    (each) => each.kind === 'file' && !replaced.has(nameKey(each)) && decryptedIn(rerun?.calls ?? [], each).length > 0,
  )
  return calls.map((call) => (hasKeyFile && ENCRYPTS.test(call.name) ? { ...call, fillsFile: true } : call))
}

const UNREAD_NAMED_MAX = 3

const unreadWarnings = ({ stretches }: Attempt['changes']): ReadonlyArray<string> => {
  const titles = [...new Set(stretches.flatMap(({ end }) => end.unread ?? []))]
  const more = titles.length > UNREAD_NAMED_MAX ? ` and ${titles.length - UNREAD_NAMED_MAX} more` : ''
  const names = titles.slice(0, UNREAD_NAMED_MAX).join(', ') + more
  return titles.length === 0
    ? []
    : [
        `hsmlab could not read ${names}, so it cannot tell whether their contents are lost. See docs/explore/findings.md#limits`,
      ]
}

const warningsOf = ({ warnings, changes }: Attempt): ReadonlyArray<string> => {
  const stranded = strandedIn(changes).map(strandedDifference)
  const ofStranded = stranded.length === 0 ? [] : [`${listing('Without any fault, ', stranded).text}.`]
  return [...ofStranded, ...unreadWarnings(changes), ...warnings]
}

const mostHeld = (runs: ReadonlyArray<Attempt>): UnreleasedCounts | undefined => {
  const all = runs.flatMap(({ held }) => held ?? [])
  const most = (name: keyof UnreleasedCounts): number => Math.max(...all.map((held) => held[name]))
  return all.length < runs.length ? undefined : { sessions: most('sessions'), sessionKeys: most('sessionKeys') }
}

const twiceOf = (first: Attempt, { changes, calls, ending, check }: Attempt): Baseline['twice'] => ({
  changes,
  rerun: {
    calls,
    changes: changesOf(
      changes.stretches.flatMap(({ end }) => first.changes.stretches.map(({ end: start }) => ({ start, end }))),
    ),
  },
  succeeds: ending._tag === 'succeeded',
  passesCheck: (check?.code ?? OK) === OK,
})

/**
 * Runs the program without faults: twice from the starting state, and once more after that. `aroundSecond` wraps the second run.
 * Rejects with `LabFailure` if one of the first two runs fails, or makes no call.
 */
export const measureBaseline = async (
  lab: Lab,
  subject: Subject,
  signal: AbortSignal,
  aroundSecond = (run: () => Promise<Attempt>): Promise<Attempt> => run(),
): Promise<Baseline> => {
  const isServer = subject.request !== undefined
  await lab.reset()
  const startCheck = isServer ? undefined : await lab.check(START_CHECK_MILLIS)
  if (startCheck !== undefined) await lab.reset()

  const firstLimit = isServer ? (subject.ready?.within ?? subject.timeout ?? READY_MILLIS) : subject.timeout
  const options = { plan: [], clean: [], signal, ...limitsOf(subject, firstLimit ?? LONG_TIMEOUT_MILLIS) }
  const first = await cleanRun(lab, subject, options)
  const isSuite = lab.isSuite()
  if (first.calls.length === 0 && !isServer) throw noCalls(subject, isSuite)
  const second = await aroundSecond(() =>
    lab.reset().then(() => cleanRun(lab, subject, { ...options, isWatched: isServer }, FLAKY_HINT)),
  )
  if (first.calls.length + second.calls.length === 0) throw noCalls(subject, isSuite)
  const { watched } = second
  const listed = watched === undefined ? second.calls : listedCalls(second.calls, watched, first.calls)
  const millis = Math.max(first.millis, second.millis)
  const limits = limitsOf(subject, subject.timeout ?? timeoutAfter(millis), millis)
  const again = isSuite ? undefined : await attempt(lab, { ...options, ...limits })
  const once = [first.changes, second.changes]
  const twice = again && twiceOf(second, again)
  // Later runs resemble the second one, which may use files that the first one has cached.
  const calls = withKeyFile(withOwnSessions(listed.length > 0 ? listed : first.calls), second.changes, twice?.rerun)
  return {
    once,
    twice,
    idOf: resourceIds(once),
    held: mostHeld([first, second]),
    hasCheck: first.check !== undefined,
    checkPassesAtStart: startCheck?.code === OK,
    hasFixedWork: !second.calls.some((call) => call.phase === 'serving' && hasEffect(call)),
    calls,
    isRegular: (call) => first.calls.some((each) => isSameCall(each, call)),
    unrecorded: (isServer ? first : second).unrecorded,
    warnings: warningsOf(first),
    millis,
    limits: {
      ...limits,
      idleNames: watched?.idleNames ?? [],
      waiting: { ...limits.waiting, calls: [...calls, ...(again?.calls ?? [])] },
    },
  }
}
