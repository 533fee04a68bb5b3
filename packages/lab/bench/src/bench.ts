import { mkdir, mkdtempDisposable } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import type { LocalError } from '@hsmlab/operator-api'
import type { BenchNats } from './bench-nats.ts'
import type { Figures, Measurements } from './figures.ts'
import { type LoadGenerator, loadGenerator } from './load.ts'
import { watchMachine } from './machine.ts'
import { BenchFailure } from './run-tool.ts'
import { reportedRounds, type Section, type SectionContext, SECTIONS, type Stoppable } from './sections.ts'

export type BenchOptions = Readonly<{
  /** Duration of each measurement. */
  seconds: number
  /** Measure fewer rows, each once. */
  quick: boolean
  /** Use these NATS servers instead of a new one. */
  nats?: BenchNats | undefined
  /** Measure only these sections. The run fails if this machine lacks a program that one of them needs. */
  only?: ReadonlyArray<Section> | undefined
}>

type Say = SectionContext['say']

const runSection = async (
  section: Section,
  context: Omit<SectionContext, 'stopAtEnd'>,
): Promise<Partial<Measurements>> => {
  const started: Array<Stoppable | undefined> = []
  const stopAtEnd: SectionContext['stopAtEnd'] = (target) => {
    started.push(target)
    return target
  }
  await mkdir(context.folder)
  try {
    return await SECTIONS[section]({ ...context, stopAtEnd })
  } finally {
    for (const target of started.reverse()) await target?.stop()
  }
}

const measure = async (options: BenchOptions, folder: string, say: Say): Promise<Figures> => {
  const { seconds, quick, nats, only } = options
  const machine = watchMachine()
  // A whole run reports a missing compiler before it measures anything.
  let load = only === undefined ? await loadGenerator(folder) : undefined
  const generator = async (): Promise<LoadGenerator> => (load ??= await loadGenerator(folder))
  const skip = (why: string): void => {
    if (only !== undefined) throw new BenchFailure(why)
    say(`${why}\n`)
  }
  const sections = (Object.keys(SECTIONS) as Section[]).filter((section) => only?.includes(section) ?? true)
  const measured: Partial<Measurements> = {}
  for (const [index, section] of sections.entries()) {
    say(`Section ${index + 1} of ${sections.length}: ${section} …\n`)
    const context = { folder: join(folder, section), seconds, quick, nats, generator, say, skip }
    Object.assign(measured, await runSection(section, context))
  }
  const { rounds, millis } = reportedRounds(sections, options)
  return { machine: machine(), rounds, secondsEach: millis / 1000, ...measured }
}

/** Benchmarks new instances in a temporary folder. */
export const bench = async (options: BenchOptions, say: Say): Promise<E.Either<LocalError, Figures>> => {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'hsmlab-bench-'))
  try {
    return E.right(await measure(options, folder.path, say))
  } catch (error) {
    if (error instanceof BenchFailure) return E.left({ code: 'BenchFailed', message: error.message })
    throw error
  }
}
