import { setMaxListeners } from 'node:events'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { checkOutputs } from '@hsmlab/adapter-node/local'
import type { Acceptance } from '@hsmlab/audit'
import { countText } from '@hsmlab/base'
import { type Host, withHosts, type PrivateOptions } from '@hsmlab/instance'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import type { Recipe } from '@hsmlab/scenario'
import { commandsOn, PORT, type Subject, writeReport } from '@hsmlab/scenario/engine'
import { recipeProblem } from './host/container-command.ts'
import { hostLab } from './host/host-lab.ts'
import { prepare } from './host/prepare.ts'
import { watchingFolder } from './host/shared-files.ts'
import { keyOf } from './plan/plan.ts'
import { type Selection, unmatchedCalls } from './plan/selection.ts'
import { omittedRunsOf, omittedText } from './report/coverage.ts'
import { roughTime, runMillisOf } from './report/estimate.ts'
import { reportPage } from './report/page.ts'
import { type Report, reportOf } from './report/report.ts'
import { baselineOf, clientRunner, type Clients, measureClients, outagesFor, splitPlan } from './search/clients.ts'
import { scenarioOf } from './search/finding-scenario.ts'
import { sentenceOf } from './search/findings.ts'
import { commandsText } from './search/recipe.ts'
import { type Finding, search, type SearchOptions, type SearchResult } from './search/search.ts'
import { type ListOptions, type RunList, runListOf } from './search/run-list.ts'
import { type Baseline, measureBaseline } from './trial/baseline.ts'
import { catchLabFailure, INTERRUPTION, type Lab } from './trial/lab.ts'

export type ExploreOptions = Readonly<{
  recipe: Recipe
  /** The options of the instance, which `recipe.setup.options` has as arguments. */
  instance: PrivateOptions
  selection: Selection
  /** The names of the calls that `selection.skip` may have, besides those that the program makes. */
  knownCalls: ReadonlyArray<string>
  allCalls: boolean
  shard?: ListOptions['shard']
  /** The time limit for trying faults. A search that reaches it cannot pass. */
  seconds: number | undefined
  /** `undefined`: by the number of cores, or 1 if runs would share a file or a port. */
  jobs: number | undefined
  seed: number
  failOn: Report['failOn']
  acceptances: ReadonlyArray<Acceptance>
  /** The folder must exist. */
  reportFolder: string
  /** Stops the search. The findings so far are still reported. */
  signal: AbortSignal
  /** Receives a progress message for each phase. */
  log: (text: string) => void
  onProgress: SearchOptions['onProgress']
}>

/** Limits memory use, because each job runs its own instance. */
const JOBS_DEFAULT_MAX = 8

/** Runs spend much of their time in backoff, so there are two jobs for each core. */
const defaultJobs = (): number => Math.min(JOBS_DEFAULT_MAX, 2 * availableParallelism())

const hasFixedPort = ({ ready, request }: Subject): boolean =>
  ready?.port !== undefined || [ready?.url, request?.url].some((url) => url?.includes(PORT) === false)

const restrictionOf = (clients: Clients): ListOptions['restriction'] => {
  if (clients.some(({ baseline }) => baseline.twice === undefined)) return 'suite'
  return clients.some(({ subject }) => hasFixedPort(subject)) ? 'fixed-port' : undefined
}

const suffixOf = (shard: ExploreOptions['shard']): string => (shard === undefined ? '' : `-shard-${shard.index}`)

/** Names the scenarios after the prefixes of the ids. Findings of one run share a scenario. A name that another file has is skipped. */
const scenarioNames = async (
  findings: ReadonlyArray<Finding>,
  pathOf: (name: string) => string,
): Promise<(finding: Finding) => string> => {
  const keyFor = ({ prefix, example }: Finding): string => `${prefix} ${keyOf(example.plan)}`
  const [names, counts] = [new Map<string, string>(), new Map<string, number>()]
  for (const finding of findings) {
    while (!names.has(keyFor(finding))) {
      const count = (counts.get(finding.prefix) ?? 0) + 1
      counts.set(finding.prefix, count)
      const name = `explore-${finding.prefix.replace('/', '-')}${count === 1 ? '' : `-${count}`}`
      if (E.isRight(await checkOutputs([[pathOf(name), 'search-scenario']]))) names.set(keyFor(finding), name)
    }
  }
  return (finding) => names.get(keyFor(finding)) ?? ''
}

const callsText = ({ calls }: Baseline): string =>
  `The program calls: ${[...new Set(calls.map(({ name }) => name))].join(', ')}`

const nothingSelected = (baseline: Baseline, { omitted }: RunList): Problem => {
  const reasons = omittedRunsOf(omitted).map((each) => omittedText(each, false))
  return { code: 'NoFaults', message: [`There is no fault to try. ${callsText(baseline)}`, ...reasons].join('\n') }
}

/** The page of a search. The reports of all shards may end up in one folder. */
export const pagePath = (folder: string, shard: ExploreOptions['shard']): string =>
  join(folder, `explore${suffixOf(shard)}.html`)

type SearchSummary = Readonly<{
  result: SearchResult
  runs: number
  millis: number
  leftOut: ReadonlyMap<string, string>
}>

const searchOn = async (
  labOf: (job: number, subject: Subject) => Lab,
  clients: Clients,
  options: ExploreOptions & ListOptions & Readonly<{ jobs: number }>,
): AsyncResult<SearchSummary> => {
  const { seconds = Infinity, signal } = options
  const { run, leftOut } = clientRunner(clients, signal)
  const begin = performance.now()
  let runs = 0
  let problem: Problem | undefined
  const isStopped = (): boolean => signal.aborted || problem !== undefined
  const result = await search({
    ...options,
    hasTime: () => !isStopped() && performance.now() - begin < seconds * 1000,
    run: async (plan, job, { cancel, hasFullWait }) => {
      if (isStopped()) return undefined
      const stop = cancel === undefined ? signal : AbortSignal.any([signal, cancel])
      const trial = await catchLabFailure(() => run((own) => labOf(job, own), plan, stop, hasFullWait))
      if (E.isLeft(trial) && !stop.aborted) problem ??= trial.left
      if (E.isLeft(trial)) return undefined
      if (trial.right !== undefined) runs += 1
      return trial.right
    },
  })
  return problem === undefined
    ? E.right({ result, runs, leftOut: leftOut(), millis: Math.round(performance.now() - begin) })
    : E.left(problem)
}

const exploreOn = async (hostOf: (job: number) => Host, options: ExploreOptions): AsyncResult<Report> => {
  const { recipe, instance, seconds, shard, reportFolder, signal, log } = options
  const unusable = recipeProblem(recipe)
  if (unusable !== undefined) return E.left(unusable)
  const state = await prepare(hostOf(0), instance, recipe, signal)
  if (E.isLeft(state)) return state
  const labOf = (job: number, subject: Subject): Lab => hostLab(hostOf(job), { ...state.right, subject }, signal)
  const warnings: string[] = []
  const onWrite = (path: string): void =>
    void warnings.push(
      `The file ${path} changed during a run, and is not reset between runs. Keep a run's files in $HSMLAB_DATA.`,
    )
  const measured = await measureClients(recipe, (subject) =>
    measureBaseline(labOf(0, subject), subject, signal, (run) => watchingFolder(run, onWrite)),
  )
  if (E.isLeft(measured)) return measured
  const [clients, baseline] = [measured.right, baselineOf(measured.right)]
  const { calls, millis } = baseline
  const isShared = warnings.length > 0 || clients.some(({ subject }) => hasFixedPort(subject))
  const jobs = options.jobs ?? (isShared ? 1 : defaultJobs())
  const listed = {
    ...options,
    calls,
    outages: outagesFor(clients, state.right.outages),
    restriction: restrictionOf(clients),
  }
  const unmatched = unmatchedCalls(options.selection, calls, options.knownCalls)
  if (unmatched.length > 0) {
    const message = `No call of the clean run matches ${unmatched.join(' or ')}. Correct or remove that. ${callsText(baseline)}`
    return E.left({ code: 'InvalidArgument', message })
  }
  const list = runListOf(listed)
  if (list.plans.length === 0 && !list.omitted.some(({ reason }) => reason === 'shard'))
    return E.left(nothingSelected(baseline, list))

  const limit = seconds === undefined ? '' : `, for up to ${seconds} s`
  const tests = new Set(calls.flatMap(({ test }) => test ?? [])).size
  const estimate =
    (list.plans.length * runMillisOf(baseline, recipe.clients === undefined ? tests : 0)) /
    Math.min(jobs, availableParallelism())
  log(
    `The clean run made ${countText(calls.length, 'call')}${tests === 0 ? '' : ` in ${countText(tests, recipe.clients === undefined ? 'test' : 'client')},`} in ${(millis / 1000).toFixed(1)} s. Trying ${countText(list.plans.length, 'fault')} in ${countText(jobs, 'job')}${limit}. Without hangs and stalls, that takes ${roughTime(estimate)}.`,
  )
  const searched = await searchOn(labOf, clients, { ...listed, jobs })
  if (E.isLeft(searched)) return searched

  const { result, ...facts } = searched.right
  const { masked } = commandsOn(instance.environment, recipe, signal)
  const pathOf = (name: string): string => join(reportFolder, `${name}${suffixOf(shard)}.yaml`)
  const nameOf = await scenarioNames(result.findings, pathOf)
  const scenarioPath = (finding: Finding): string => pathOf(nameOf(finding))
  const report = reportOf(
    {
      ...facts,
      command: masked(commandsText(recipe)),
      seed: options.seed,
      failOn: options.failOn,
      isInterrupted: signal.aborted,
      page: pagePath(reportFolder, shard),
      rulesOff: state.right.rulesOff,
      ...(shard && { shard }),
      warnings,
      acceptances: options.acceptances,
      isParallel: jobs > 1,
      scenarioPath,
    },
    baseline,
    result,
  )
  const setup = { ...recipe.setup, ...(instance.empty && { product: 'empty' as const }) }
  for (const finding of result.findings.toReversed()) {
    const { client, plan } = splitPlan(clients, finding.example.plan)
    const limited = { ...recipe, setup, subject: { ...client.subject, timeout: client.baseline.limits.timeout } }
    const source = scenarioOf(nameOf(finding), sentenceOf(finding.example), plan, limited, instance.environment)
    const written = await writeReport([scenarioPath(finding), 'search-scenario'], source)
    if (E.isLeft(written)) return written
  }
  return E.map(() => report)(await writeReport([report.page, 'search-page'], reportPage(report)))
}

/** `hsmlab chaos explore`: finds the faults that a program does not survive. Left: why the search could not run. */
export const explore = async (options: ExploreOptions): AsyncResult<Report> => {
  setMaxListeners(0, options.signal)
  const hosts: Host[] = []
  const found = await withHosts((open) => exploreOn((job) => (hosts[job] ??= open()), options))
  return E.isLeft(found) && options.signal.aborted ? E.left(INTERRUPTION) : found
}
