/*
 * The scenario runs of an instance: one at a time, independent of any connection. The record of a run is stored before its process
 * starts, and again at each change. A stored record that still says `running` therefore belongs to an instance that died.
 */
import * as E from 'fp-ts/lib/Either.js'
import { coalesced, mutex } from '@hsmlab/base'
import type {
  CallResult,
  Leftovers,
  LocalHandlers,
  RunFootprint,
  ScenarioMethods,
  ScenarioRun,
} from '@hsmlab/operator-api'
import type { Clock } from '@hsmlab/ports'

type Handlers = LocalHandlers<ScenarioMethods>

export type RunListener = Readonly<{ onLine: (text: string) => void; onBegin: (footprint: RunFootprint) => void }>

/** `ended` is Right if the process has written its reports. `stop` lets it clean up, and `kill` does not. */
export type RunProcess = Readonly<{ ended: CallResult<unknown>; stop: () => void; kill: () => void }>

export type ScenarioRunsDeps = Readonly<{
  clock: Pick<Clock, 'after' | 'monotonicMillis'>
  newId: () => string
  list: () => ReturnType<Handlers['scenarios']>
  launch: (name: string, isFresh: boolean, listener: RunListener) => RunProcess
  load: () => CallResult<ScenarioRun | undefined>
  store: (run: ScenarioRun) => CallResult<unknown>
  sendReport: Handlers['scenarioReport']
  findLeftovers: (footprint: RunFootprint) => Promise<Leftovers>
}>

export type ScenarioRuns = Readonly<{
  handlers: Handlers
  /** Ends a run on this instance, because a reset discards the state that it works on. */
  interruptByReset: () => void
  /** Ends the run at once, and resolves when its process has exited. */
  close: () => Promise<void>
}>

export const LINES_MAX = 500
const LINE_LENGTH_MAX = 1000
/** A run that is stopped waits for its HSMs to agree, and checks the logs for its report. */
export const STOP_MILLIS_MAX = 180_000
export const LEFTOVERS_MILLIS = 5000
/** The pause between two searches for leftovers is at least this multiple of a search's duration. */
const PAUSE_FACTOR = 5

const INSTANCE_STOPPED = 'hsmlab stopped during the run.'

const isActive = ({ state }: ScenarioRun): boolean => state === 'running' || state === 'stopping'

const isEmpty = ({ keyCount, users, problem }: Leftovers): boolean =>
  keyCount + users.length === 0 && problem === undefined

const NO_SUCH_RUN = E.left({ code: 'NoSuchRun', message: 'Another scenario has started since that run.' })

export const scenarioRuns = (deps: ScenarioRunsDeps): ScenarioRuns => {
  const { clock } = deps
  const inTurn = mutex()
  let run: ScenarioRun | undefined
  let running: RunProcess | undefined
  let finished: Promise<void> = Promise.resolve()
  let cancelKill = (): void => undefined
  let searchAtMillis = 0
  let isClosed = false

  let loaded: CallResult<unknown> | undefined
  const load = (): CallResult<unknown> =>
    (loaded ??= deps.load().then((stored) => {
      if (E.isLeft(stored) || stored.right === undefined) return stored
      run = isActive(stored.right) ? { ...stored.right, state: 'interrupted', problem: INSTANCE_STOPPED } : stored.right
      return stored
    }))

  const writes = mutex()
  const store = coalesced(async () => {
    // The run goes on without its file, as it must on a full disk. Its next change is another attempt.
    if (run !== undefined) void (await deps.store(run))
  }, writes)
  const change = (changes: Partial<ScenarioRun>): void => {
    run &&= { ...run, ...changes }
    void store()
  }
  const print = (text: string): void =>
    change({ lines: [...(run?.lines ?? []), text.slice(0, LINE_LENGTH_MAX)].slice(-LINES_MAX) })

  const interrupt = (problem: string): void => {
    if (run === undefined || !isActive(run)) return
    change({ state: 'interrupted', problem })
    running?.kill()
  }

  const follow = async (name: string, isFresh: boolean): Promise<void> => {
    running = deps.launch(name, isFresh, { onLine: print, onBegin: (footprint) => change({ footprint }) })
    const ended = await running.ended
    running = undefined
    cancelKill()
    if (run === undefined || !isActive(run)) return
    if (E.isRight(ended)) return change({ state: 'finished' })
    const { code, message } = ended.left
    if (run.state === 'stopping' && run.footprint === undefined)
      return change({ state: 'interrupted', problem: 'The run was stopped before its first change.' })
    if (run.footprint !== undefined || code === 'Interrupted') return change({ state: 'interrupted', problem: message })
    if (isFresh || code !== 'ScenarioNotRun') return change({ state: 'not run', problem: message })
    // The rest of the message is a hint for the command line.
    const [reason] = message.split(/(?<=\.)\s|\n/)
    print(`${name} gets a temporary instance, because it cannot use this one: ${reason}`)
    change({ isFresh: true })
    return follow(name, true)
  }

  const start = async (name: string): CallResult<Record<string, never>> => {
    const listed = await deps.list()
    if (E.isLeft(listed)) return listed
    const scenario = listed.right.scenarios.find((each) => each.name === name)
    if (scenario === undefined)
      return E.left({ code: 'NoSuchScenario', message: `${name} is not a scenario of: hsmlab chaos scenarios` })
    // A new run replaces a record that cannot be read.
    void (await load())
    if (run !== undefined && isActive(run))
      return E.left({ code: 'ScenarioRunning', message: `${run.name} is still running. Stop it, or wait for its end.` })
    await finished
    const { isFresh = false } = scenario
    const next: ScenarioRun = { id: deps.newId(), name, isFresh, state: 'running', lines: [] }
    const stored = await writes(() => deps.store(next))
    if (E.isLeft(stored)) return stored
    if (isClosed) return E.left({ code: 'Interrupted', message: 'hsmlab is stopping.' })
    ;[run, loaded, searchAtMillis] = [next, Promise.resolve(stored), 0]
    finished = follow(name, isFresh)
    return E.right({})
  }

  let leftovers: Readonly<{ id: string; found: Leftovers }> | undefined
  const leftoversOf = ({ id }: ScenarioRun): Leftovers | undefined =>
    leftovers?.id === id ? leftovers.found : undefined
  const search = async ({ id }: ScenarioRun, footprint: RunFootprint): Promise<void> => {
    searchAtMillis = Infinity
    await finished
    const began = clock.monotonicMillis()
    const found = await deps.findLeftovers(footprint)
    if (run?.id !== id) return
    leftovers = { id, found }
    const now = clock.monotonicMillis()
    if (!isEmpty(found)) searchAtMillis = now + Math.max(LEFTOVERS_MILLIS, PAUSE_FACTOR * (now - began))
  }

  return {
    handlers: {
      scenarios: deps.list,
      runScenario: ({ name }) => inTurn(() => start(name)),
      scenarioRun: async () => {
        const stored = await load()
        if (E.isLeft(stored)) return stored
        if (run === undefined) return E.right({})
        if (run.footprint !== undefined && !run.isFresh && !isActive(run) && clock.monotonicMillis() >= searchAtMillis)
          void search(run, run.footprint)
        const found = leftoversOf(run)
        return E.right({ run: { ...run, ...(found && { leftovers: found }) } })
      },
      stopScenario: async ({ id }) => {
        if (run?.id !== id) return NO_SUCH_RUN
        // A second request would make the process exit without its cleanup.
        if (run.state !== 'running') return E.right({})
        change({ state: 'stopping' })
        running?.stop()
        const late = `The run did not stop within ${STOP_MILLIS_MAX / 60_000} minutes, so it was killed.`
        cancelKill = clock.after(STOP_MILLIS_MAX, () => interrupt(late))
        return E.right({})
      },
      scenarioReport: async (params, events) => {
        const stored = await load()
        if (E.isLeft(stored)) return stored
        if (run?.id !== params.id) return NO_SUCH_RUN
        return run.state === 'finished'
          ? deps.sendReport(params, events)
          : E.left({ code: 'NoReport', message: `This run of ${run.name} has no report.` })
      },
    },
    interruptByReset: () => {
      if (run?.isFresh === false) interrupt('hsmlab was reset during the run.')
      searchAtMillis = 0
    },
    close: async () => {
      isClosed = true
      interrupt(INSTANCE_STOPPED)
      await finished
      await writes(async () => undefined)
    },
  }
}
