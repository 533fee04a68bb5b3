import * as E from 'fp-ts/lib/Either.js'
import { canStart, system } from '@hsmlab/adapter-node/local'
import { type Ran, reportText, runScenarioFiles, type ScenarioOptions } from '@hsmlab/scenario'
import { EXIT, type ExitCode, type Outcome, commandResult } from '../outcome.ts'
import type { HsmlabIo } from '../program/context.ts'
import { parseUpArguments } from '../program/parse-up-arguments.ts'
import { progressOn } from './progress.ts'

const textOf = ({ file, html, report, problem }: Ran): string =>
  report === undefined
    ? `${file}: NOT RUN\n${problem?.message ?? ''}`
    : `${reportText(report)}\n  report: ${html ?? ''}`

const exitOf = (all: ReadonlyArray<Ran>): ExitCode => {
  const verdicts = all.map(({ report }) => report?.verdict)
  if (verdicts.includes('interrupted')) return EXIT.interrupted
  if (verdicts.includes(undefined)) return EXIT.usage
  return verdicts.includes('failed') ? EXIT.failed : EXIT.done
}

const summary = (all: ReadonlyArray<Ran>): ReadonlyArray<string> => {
  if (all.length < 2) return []
  const count = (wanted: string | undefined): number => all.filter(({ report }) => report?.verdict === wanted).length
  return [`${all.length} scenarios: ${count('passed')} passed, ${count('failed')} failed, ${count(undefined)} not run.`]
}

/** Runs scenarios one after the other. Ctrl-C heals the faults and stops. */
export const runScenarios = async (
  options: ScenarioOptions,
  io: Pick<HsmlabIo, 'environment' | 'errors' | 'onStopSignal'>,
): Promise<Outcome> => {
  const { files, html, jsonReport } = options
  if (files.length > 1 && (html !== undefined || jsonReport !== undefined)) {
    const message = '--html and --json-report work with one scenario only. For several, use --report DIR'
    return E.right(commandResult({ runs: [] }, message, EXIT.usage))
  }
  const [program] = typeof options.command === 'object' ? options.command : []
  if (program !== undefined && !canStart(program)) {
    const hint = /\s/.test(program) ? 'Remove the quotes around the whole command' : 'Check its name and the PATH'
    const message = `There is no program ${program} here. ${hint}. For shell syntax, use: -- ${system.shellLine}`
    return E.right(commandResult({ runs: [], error: { code: 'CommandNotRunnable', message } }, message, EXIT.usage))
  }
  const stopping = new AbortController()
  io.onStopSignal(() => {
    if (stopping.signal.aborted) process.exit(EXIT.interrupted)
    stopping.abort()
  })
  const all = await runScenarioFiles(
    options,
    {
      environment: io.environment,
      log: (text) => void io.errors.write(`${text}\n`),
      progressOf: (scenario) => progressOn(io.errors, scenario),
      parseUpArguments: (args, hasCopies) => parseUpArguments(args, io.environment, hasCopies),
    },
    stopping.signal,
  )
  const text = [...all.map(textOf), ...summary(all)].join('\n\n')
  return E.right(commandResult({ runs: all }, text, exitOf(all)))
}
