import { mkdir, readdir } from 'node:fs/promises'
import { NODE } from '@hsmlab/ports/programs'
import { bin, type Home, makeHome, type Owner, type Arguments } from '../support/instance.ts'
import { launch, type CommandResult, run } from '../support/run.ts'

export type PrivateHome = Home &
  Readonly<{
    /** Starts `hsmlab`, and does not wait for it. */
    launch: (...args: Arguments) => ReturnType<typeof launch>
    /** Lists the contents of the temporary folder. */
    leftBehind: () => Promise<ReadonlyArray<string>>
  }>

/** A whole search completes its list of runs, and then confirms each finding. */
const SEARCH_MILLIS_MAX = 900_000

/** A home in which `hsmlab` uses a separate temporary folder. */
export const privateHome = async (t: Owner, more: NodeJS.ProcessEnv = {}): Promise<PrivateHome> => {
  const home = await makeHome(t)
  await mkdir(home.file('.tmp'))
  const options = { cwd: home.folder, env: { ...process.env, TMPDIR: home.file('.tmp'), ...more } }
  return {
    ...home,
    hsmlab: (...args): Promise<CommandResult> =>
      run(NODE, [bin('hsmlab'), ...args], { ...options, millisMax: SEARCH_MILLIS_MAX }),
    launch: (...args) => launch(NODE, [bin('hsmlab'), ...args], options),
    leftBehind: () => readdir(home.file('.tmp')),
  }
}
