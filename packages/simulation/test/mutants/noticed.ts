import { execFile } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { type Mutant, MUTANT_VARIABLE } from './mutant.ts'

const script = (name: string): string => fileURLToPath(new URL(`./${name}.js`, import.meta.url))

export type Found = Readonly<{ seed?: number; promises: ReadonlyArray<string>; what?: string }>

/** A planted bug may cause an endless loop. Its process is then ended, and the search fails. */
const HANG_MILLIS = 15 * 60_000

/** Runs seeds from `first` with a planted bug in a process of its own, until a check notices it. */
export const noticed = async (mutant: Mutant, first: number, seedsMax: number): Promise<Found> => {
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['--import', script('register-hook'), script('run-mutant'), String(first), String(seedsMax)],
    { env: { ...process.env, [MUTANT_VARIABLE]: JSON.stringify(mutant) }, timeout: HANG_MILLIS },
  )
  return JSON.parse(stdout) as Found
}
