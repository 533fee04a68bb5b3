import { setMaxListeners } from 'node:events'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type Host, openHost, type PrivateOptions, saveState } from '@hsmlab/product'
import type { Problem } from '@hsmlab/protocol/local'
import { type Command, commandText } from '../file/own-programs.ts'
import { many } from '../evaluate/format.ts'
import { OK } from '../load/samples.ts'
import type { AsyncResult } from '../run/product.ts'
import { reportPage } from './page.ts'
import { outagesOf } from './plans.ts'
import { type Report, reportOf, sentenceOf } from './report.ts'
import { scenarioName, scenarioOf } from './scenario-file.ts'
import { type Finding, search, type SearchOptions } from './search.ts'
import { commandsOn, type FullTrial, DEFAULT_TIMEOUT_MILLIS, runTrial, type Subject } from './trial.ts'

export type ExploreOptions = Readonly<{
  command: Command
  /** Runs once, before the state is saved. */
  setup: Command | undefined
  /** Runs after each run of `command`, without faults. */
  check: Command | undefined
  product: PrivateOptions
  /** The instance's options as the user typed them. They are copied into the generated scenarios. */
  upArguments: ReadonlyArray<string>
  /** The time budget for trying faults. */
  seconds: number
  jobs: number
  seed: number
  /** Milliseconds after which the program counts as hanging. `undefined`: derive the limit from the clean run. */
  timeout: number | undefined
  reportFolder: string
  /** Stops the search. The findings so far are still reported. */
  signal: AbortSignal
  /** Receives a progress message for each phase. */
  log: (text: string) => void
  onProgress: SearchOptions['onProgress']
}>

/** The default time-out. It allows for the backoff and time-outs of a program that retries, and for a busy machine. */
const timeoutAfter = (cleanMillis: number): number => Math.min(3600, Math.ceil(10 + cleanMillis / 200)) * 1000

const cannot = (code: string, sentence: string, output: ReadonlyArray<string> = []): E.Either<Problem, never> =>
  E.left({ code, message: [sentence, ...output].join('\n  ') })

/** Runs the setup on a new instance, and saves its state. Right: the options that start an instance from that state. */
const prepare = async (host: Host, { setup, product, signal }: ExploreOptions): AsyncResult<PrivateOptions> => {
  const strict = { ...product, strict: true }
  const variables = await host.start(strict)
  if (E.isLeft(variables)) return variables
  const commands = commandsOn(variables.right, signal)
  const { code } = setup === undefined ? { code: OK } : await commands.run('setup', setup, DEFAULT_TIMEOUT_MILLIS)
  if (code !== OK) {
    return cannot(
      'SetupFailed',
      `The command of --setup failed (${code}).`,
      commands.output().lines.map(({ text }) => text),
    )
  }
  const file = join(host.folder, 'state')
  const saved = await saveState({ dataDirectory: host.dataDirectory, file })
  return E.isLeft(saved) ? saved : E.right({ ...strict, stateFile: file, fixturesFile: undefined })
}

const runClean = async (host: Host, subject: Subject): AsyncResult<FullTrial> => {
  const clean = await runTrial(host, subject, [])
  if (E.isLeft(clean)) return clean
  const { symptom, output, calls } = clean.right
  if (symptom !== undefined) {
    const hint = 'Make it pass under "hsmlab run --strict" first. --setup can make the keys that it needs.'
    return cannot('CleanRunFailed', `Without any fault ${symptom.text}. ${hint}`, [
      ...output,
      ...(output.length === 0 && symptom.said ? [symptom.said] : []),
    ])
  }
  const hint = 'It must load the module in HSMLAB_PKCS11_MODULE, or call the endpoint in AWS_ENDPOINT_URL.'
  return calls.length > 0 ? clean : cannot('NoCalls', `The program made no PKCS#11 call and no AWS call. ${hint}`)
}

const exploreOn = async (hostOf: (job: number) => Host, options: ExploreOptions): AsyncResult<Report> => {
  const { command, check, seconds, jobs, seed, reportFolder, signal, log, onProgress } = options
  await mkdir(reportFolder, { recursive: true })
  const product = await prepare(hostOf(0), options)
  if (E.isLeft(product)) return product
  const plain = { command, check, product: product.right, signal }
  const clean = await runClean(hostOf(0), {
    ...plain,
    timeout: options.timeout ?? DEFAULT_TIMEOUT_MILLIS,
    clean: undefined,
  })
  if (E.isLeft(clean)) return clean
  const { calls, millis, inventory, status } = clean.right
  const subject = { ...plain, timeout: options.timeout ?? timeoutAfter(millis), clean: inventory }
  log(
    `The clean run made ${many(calls.length, 'call')} in ${(millis / 1000).toFixed(1)} s. Trying faults for at most ${seconds} s.`,
  )

  const begin = performance.now()
  let runs = 0
  let problem: Problem | undefined
  const isStopped = (): boolean => signal.aborted || problem !== undefined
  const searched = await search({
    calls,
    outages: outagesOf(status),
    seed,
    jobs,
    onProgress,
    hasTime: () => !isStopped() && performance.now() - begin < seconds * 1000,
    run: async (plan, job) => {
      if (isStopped()) return undefined
      const trial = await runTrial(hostOf(job), subject, plan)
      if (E.isLeft(trial)) problem ??= trial.left
      if (E.isLeft(trial) || isStopped()) return undefined
      runs += 1
      return trial.right
    },
  })
  if (problem !== undefined) return E.left(problem)

  const pathOf = (finding: Finding): string => join(reportFolder, `${scenarioName(finding)}.yaml`)
  const maskedCommand = commandsOn(options.product.environment, signal).masked(commandText(command))
  const facts = {
    command: maskedCommand,
    seed,
    runs,
    millis: Math.round(performance.now() - begin),
    isInterrupted: signal.aborted,
  }
  const report = reportOf({ ...facts, page: join(reportFolder, 'explore.html') }, clean.right, searched, pathOf)
  const recipe = { ...options, isEmpty: options.product.empty, timeout: subject.timeout }
  for (const finding of searched.findings)
    await writeFile(pathOf(finding), scenarioOf(finding, sentenceOf(finding), recipe))
  await writeFile(report.page, reportPage(report))
  return E.right(report)
}

/** `hsmlab chaos explore`: finds the faults that a program does not survive. Left: why the search could not run. */
export const explore = async (options: ExploreOptions): AsyncResult<Report> => {
  setMaxListeners(0, options.signal)
  const hosts: Host[] = []
  try {
    return await exploreOn((job) => (hosts[job] ??= openHost()), options)
  } finally {
    await Promise.all(Object.values(hosts).map((host) => host.close()))
  }
}
