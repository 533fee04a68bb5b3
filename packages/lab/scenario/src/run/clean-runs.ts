import * as E from 'fp-ts/lib/Either.js'
import type { AsyncResult } from '@hsmlab/operator-api'
import type { Commands } from '../command/commands.ts'
import type { Subject } from '../file/explore-step.ts'
import { commandText } from '../file/own-programs.ts'
import type { Scenario } from '../file/scenario.ts'
import { INTERRUPTED, NO_ANSWER, OK, type Result } from '../load/samples.ts'
import type { RunningInstance } from '../ports/instance.ts'
import { isFailure } from '../report/program-calls.ts'
import { notRun } from './prepare.ts'

/** The load repeats the command, so a command that works only once must be detected before any fault begins. */
const RUNS = ['first run without faults', 'second run without faults'] as const

const NOT_REPEATABLE =
  'The scenario repeats the command on the same keys and files. Make it repeatable, or use hsmlab chaos explore, which resets hsmlab for each run.'

const subjectText = ({ command, request }: Subject): string =>
  request === undefined ? commandText(command) : `The request ${request.url ?? commandText(request.command ?? '')}`

const fixOf = ({ code }: Result, hasCalled: boolean, { request }: Subject, { setup }: Scenario): string => {
  if (request !== undefined) return 'Check --request and --ready. If the server needs keys, create them with --setup.'
  if (code === NO_ANSWER) return 'The command must exit by itself. Raise --timeout, or give a server its --request.'
  if (setup?.product === 'empty') return 'This scenario starts without a cluster. Choose another scenario.'
  return hasCalled
    ? 'If the command needs keys or users, create them with --fixtures FILE or --setup COMMAND, or start from a saved state with --from FILE.'
    : `hsmlab recorded no call of it. Check the command and its files: it runs in ${process.cwd()}, without input.`
}

/** Runs the user's command or request before the load, and returns the milliseconds of the longer run. Left: its output, and the cause and fix of its failure. */
export const cleanRuns = async (
  call: (name: string) => Promise<Result>,
  subject: Subject,
  scenario: Scenario,
  instance: Pick<RunningInstance, 'record'>,
  commands: Pick<Commands, 'output' | 'masked'>,
): AsyncResult<number> => {
  let longest = 0
  for (const name of RUNS) {
    const stopRecording = await instance.record()
    const began = performance.now()
    const result = await call(name)
    longest = Math.max(longest, performance.now() - began)
    const recording = await stopRecording()
    if (result.code === INTERRUPTED) break
    if (result.code === OK) continue
    // The calls only choose the hint. The report names a failed recording of the load.
    const calls = E.isRight(recording) ? recording.right.calls : []
    const isFirst = name === RUNS[0]
    const printed = commands.output().lines.filter(({ of }) => of === name || of === 'program')
    const failed = calls.findLast(isFailure)
    const lines = [
      `${subjectText(subject)} ${isFirst ? 'fails' : 'succeeds once, and then fails'} without any fault: ${result.code}`,
      ...printed.map(({ text }) => `  | ${text}`),
      ...(printed.length === 0 && result.why !== undefined ? [`  ${result.why}`] : []),
      ...(failed === undefined
        ? []
        : [`Its last failed call: ${failed.name}: ${failed.result} ${failed.reason ?? ''}`]),
      isFirst ? fixOf(result, calls.length > 0, subject, scenario) : NOT_REPEATABLE,
    ]
    return notRun(commands.masked(lines.join('\n')))
  }
  return E.right(longest)
}
