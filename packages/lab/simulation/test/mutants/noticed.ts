import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { execute, NODE } from '@hsmlab/ports/programs'
import { bundleWith, type Mutant } from './mutant.ts'

const script = (path: string): string => fileURLToPath(new URL(`./${path}.ts`, import.meta.url))

export type Detection = Readonly<{ seed?: number; promises: ReadonlyArray<string>; what?: string }>

/** A planted bug may cause an endless loop. Its process is killed after this time, and the search fails. */
const HANG_MILLIS = 30 * 60_000

/** Runs a script with a planted bug in a separate process. */
const withMutant = async (mutant: Mutant, path: string, numbers: ReadonlyArray<number>): Promise<unknown> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-mutant-'))
  try {
    const program = join(folder, 'mutant.mjs')
    await bundleWith(mutant, script(path), program)
    const args = [program, ...numbers.map(String)]
    return JSON.parse((await execute(NODE, args, { timeout: HANG_MILLIS })).stdout)
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
}

/** Runs seeds from `first` until a check detects the planted bug. */
export const detectMutant = async (mutant: Mutant, first: number, seedsMax: number): Promise<Detection> =>
  (await withMutant(mutant, 'run-mutant', [first, seedsMax])) as Detection

type Counts = Readonly<{ seeds: number; finds: number }>

/** Runs seeds from `first` until the checks have detected the planted bug `findsMax` times. */
export const countFinds = async (mutant: Mutant, first: number, seedsMax: number, findsMax: number): Promise<Counts> =>
  (await withMutant(mutant, 'count-finds', [first, seedsMax, findsMax])) as Counts

/** Runs the regression at `index` with the planted bug, once for each seed from 1 to `seeds`. Returns the error of each run. */
export const regressionErrors = async (mutant: Mutant, index: number, seeds: number): Promise<ReadonlyArray<string>> =>
  (await withMutant(mutant, '../regressions/run-regression', [index, seeds])) as ReadonlyArray<string>
