import type { ResourceState } from '@hsmlab/audit'
import { invariant } from '@hsmlab/base'
import {
  actionsOf,
  type IncidentObserver,
  type IncidentStage,
  isOwnClient,
  LONG_TIMEOUT_MILLIS,
  OK,
  TIMEOUT_MILLIS,
} from '@hsmlab/scenario/engine'
import { changesOf, hasChanged, type Stretch } from '../compare/changes.ts'
import { limitsOf, START_CHECK_MILLIS, timeoutAfter } from '../trial/baseline.ts'
import { catchLabFailure, type Lab, LabFailure } from '../trial/lab.ts'
import { sendMany } from '../trial/long-serving.ts'
import type { Inspection, Observation, TimedResult } from './outcomes.ts'
import { type RecoveryStage, testCommand, testServer } from './recovery-test.ts'
import { type Gate, incidentResultOf } from './result.ts'
import { withoutHsms } from './steady-state.ts'

/** The instance of an incident. The methods reject with `LabFailure`. */
export type IncidentLab = Pick<Lab, 'resources' | 'pause' | 'now' | 'profile'> & Pick<RecoveryStage, 'clusterErrors'>

/** Two clean runs show which values differ by chance. */
const CLEAN_RUNS = 2
/** A worker that has not served yet would meet the incident as a new program. nginx turns to its next worker after 16 requests. */
const WARM_UP = { requests: 40, millisMax: 10_000 }

/** A client may need a moment longer than the HSMs, so a check that the healed cluster has refused is repeated after these pauses. */
const CHECK_PAUSES_MILLIS = [1000, 3000]

const notClean = (what: string, { code, why }: TimedResult['result']): LabFailure =>
  new LabFailure({
    code: 'ScenarioNotRun',
    message: `Without any fault ${what} fails (${code})${why === undefined ? '.' : `: ${why}`}`,
  })

/** Collects what the evaluation of the search needs while the scenario engine runs an incident. */
export const observeIncident = (stage: IncidentStage, lab: IncidentLab, gate: Gate): IncidentObserver => {
  const { scenario, subject, now } = stage
  const client = scenario.load?.find(isOwnClient)
  const isServer = scenario.program !== undefined || client?.kind === 'http'
  const [runs, inspections]: [TimedResult[], Inspection[]] = [[], []]
  let phase: 'start' | 'load' | 'fault' = 'start'
  let state: ResourceState | undefined
  let clean: ReadonlyArray<Stretch> = []
  let reading: Promise<unknown> = Promise.resolve()
  let [cleanMillis, checkPassesAtStart] = [0, isServer]
  let usuallyHeld: TimedResult['held']
  let ofTimers: ReadonlyArray<Stretch> = []
  let observation: Observation | undefined

  const resources = async (): Promise<ResourceState> => {
    const read = withoutHsms(await lab.resources())
    return scenario.program?.service === undefined
      ? read
      : { ...read, unread: [...(read.unread ?? []), 'the files of the container'] }
  }
  const changesState = (): boolean => clean.length === 0 || hasChanged(changesOf(clean))
  const readState = async (): Promise<void> => {
    const end = await resources()
    if (state !== undefined) clean = [...clean, { start: state, end }].slice(-CLEAN_RUNS)
    state = end
  }
  const repeatedCheck = async ([pause, ...later]: ReadonlyArray<number>): Promise<Inspection['check']> => {
    const before = await lab.clusterErrors()
    const check = await stage.check(LONG_TIMEOUT_MILLIS)
    if ((check?.code ?? OK) === OK || pause === undefined || (await lab.clusterErrors()) === before) return check
    await lab.pause(pause, stage.signal)
    return repeatedCheck(later)
  }
  const inspect = async (): Promise<void> => {
    const [end, from] = [await resources(), now()]
    inspections.push({ end, from, check: await repeatedCheck(CHECK_PAUSES_MILLIS), to: now() })
  }
  /** What a server holds after one more request. */
  const heldByServer = async (): Promise<TimedResult['held']> => {
    if (!isServer || subject === undefined) return undefined
    const endProfile = await lab.profile()
    await stage.call()
    return (await endProfile()).held
  }
  const watch = async (): Promise<void> => {
    const millis = subject?.watch
    if (millis !== undefined) await sendMany({ lab, send: stage.call, watch: millis, signal: stage.signal }, millis)
  }
  const runClean = async (): Promise<void> => {
    const result = await stage.call()
    // A scenario with its own clients may expect some failures.
    if (result.code !== OK && subject !== undefined) throw notClean(isServer ? 'the request' : 'the program', result)
  }
  const warmUp = async (): Promise<void> => {
    const end = lab.now() + WARM_UP.millisMax
    for (let sent = 0; sent < WARM_UP.requests && lab.now() < end; sent += 1) await runClean()
  }
  /** A server may replace something at each start. If it was restarted and something is gone, one more start shows that. */
  const cleanRestart = async (
    before: ResourceState,
    interruption: Observation['interruption'],
  ): Promise<ReadonlyArray<Stretch>> => {
    const start = inspections.at(-1)?.end ?? before
    const wasRestarted =
      ['until-restart', 'for-good'].includes(interruption?._tag ?? '') ||
      actionsOf(scenario).some((action) => action.do === 'restart')
    if (!isServer || !wasRestarted || changesOf([{ start: before, end: start }]).removed.length === 0) return []
    await stage.restart()
    return [{ start, end: await resources() }]
  }

  return {
    beforeStart: async () => {
      if (!isServer) checkPassesAtStart = (await stage.check(START_CHECK_MILLIS))?.code === OK
    },
    around: async (call) => {
      const endProfile = isServer || subject === undefined ? undefined : await lab.profile()
      const [from, begin] = [now(), lab.now()]
      const result = await call()
      if (phase !== 'fault') cleanMillis = Math.max(cleanMillis, lab.now() - begin)
      const [to, endedIn] = [now(), phase]
      if (phase === 'load' && subject !== undefined && changesState()) reading = reading.then(readState)
      const held = (await endProfile?.())?.held
      if (endedIn === 'start') usuallyHeld = held ?? usuallyHeld
      else runs.push({ from, to, result, held, isAfterFault: endedIn === 'fault' })
      // `afterLoad` reports a failure.
      await reading.catch(() => undefined)
      return result
    },
    beforeLoad: () =>
      catchLabFailure(async () => {
        if (subject === undefined) await runClean()
        else if (isServer) await warmUp()
        if (subject?.watch !== undefined) ofTimers = [{ start: await resources(), end: await watch().then(resources) }]
        usuallyHeld = (await heldByServer()) ?? usuallyHeld
        const check = await stage.check(LONG_TIMEOUT_MILLIS)
        if (check !== undefined && check.code !== OK) throw notClean('the check', check)
        await readState()
        for (let count = 0; count < CLEAN_RUNS && changesState(); count += 1) await runClean().then(readState)
        phase = 'load'
      }),
    beforeFault: async () => {
      phase = 'fault'
      await reading.catch(() => undefined)
    },
    afterLoad: () =>
      catchLabFailure(async () => {
        await reading
        phase = 'fault'
        invariant(state !== undefined, 'the state is read before the load')
        const recovery = Math.max(timeoutAfter(cleanMillis), subject?.timeout ?? 0)
        const limits = {
          ...limitsOf(isServer ? { request: client ?? {} } : {}, recovery),
          timeout: client?.timeout ?? TIMEOUT_MILLIS,
        }
        const loadEndedAt = now()
        let healedAt = Infinity
        const heal = (): Promise<void> => {
          healedAt = now()
          return stage.heal()
        }
        const tested = {
          ...lab,
          ...stage,
          heal,
          inspect,
          watch,
          hasFailed: () => runs.some(({ result }) => result.code !== OK),
        }
        const hit = runs.findLast(({ isAfterFault }) => isAfterFault)?.result
        const interruption = await (limits.server === undefined
          ? testCommand(tested, hit)
          : testServer(tested, limits.server))
        observation = {
          start: state,
          clean,
          usuallyHeld,
          held: interruption === undefined ? await heldByServer() : undefined,
          otherWork: [...ofTimers, ...(await cleanRestart(state, interruption))],
          watch: subject?.watch,
          isSerial: subject !== undefined,
          runs,
          inspections,
          interruption,
          loadEndedAt,
          healedAt,
          limits,
          checkPassesAtStart,
        }
      }),
    evaluate: (evidence) => {
      invariant(observation !== undefined, 'an incident is evaluated after its test of recovery')
      return incidentResultOf(observation, evidence, gate)
    },
  }
}
