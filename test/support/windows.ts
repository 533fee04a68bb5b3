import { mkdirSync, mkdtempSync } from 'node:fs'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { requireWine, type Wine, type WineOptions, type WineResult } from '@hsmlab/ports/wine'
import { root } from './repository.ts'
import { requireTool } from './tools.ts'

type Command = (args: ReadonlyArray<string>, options?: WineOptions) => Promise<WineResult>

/** A Windows user's folder, in which Node for Windows runs the programs of this repository. */
export type OnWindows = Readonly<{
  wine: Wine
  /** A Linux path. Its name contains a space and non-ASCII letters. */
  folder: string
  /** The Windows path of node.exe. */
  nodePath: string
  /** The Windows path of the script of an hsmlab program. */
  script: (program: string) => string
  node: Command
  hsmlab: Command
  cloudhsmCli: Command
  /** Runs `hsmlab`, and parses its JSON output. Rejects if the command fails. */
  json: <A = Record<string, string>>(...args: ReadonlyArray<string>) => Promise<A>
}>

/** Free ports, for `hsmlab up`. */
export const ANY_PORTS = ['--port', '0', '--console-port', '0'] as const

/** Returns `undefined` if the test was skipped. An instance in the folder is stopped after the test. */
export const onWindows = async (t: ExecutionContext): Promise<OnWindows | undefined> => {
  const program = requireTool(t, 'Node for Windows')
  const wine = program && (await requireWine(t))
  if (program === undefined || wine === undefined) return undefined
  mkdirSync(join(wine.driveC, 'work'), { recursive: true })
  const folder = mkdtempSync(join(wine.driveC, 'work', 'Zoë 山 '))
  const script = (name: string): string => wine.path(join(root, `packages/cli/bin/${name}.mjs`))
  const node: Command = (args, options) => wine.run(program, args, { cwd: folder, ...options })
  const hsmlab: Command = (args, options) => node([script('hsmlab'), ...args], options)
  t.teardown(async () => void (await hsmlab(['down'])))
  return {
    wine,
    folder,
    nodePath: wine.path(program),
    script,
    node,
    hsmlab,
    cloudhsmCli: (args, options) => node([script('cloudhsm-cli'), ...args], options),
    json: async <A>(...args: ReadonlyArray<string>) => {
      const { status, stdout, text } = await hsmlab([...args, '--json'])
      if (status !== 0) throw new Error(`hsmlab ${args.join(' ')} ended with ${status}: ${text}`)
      return JSON.parse(stdout) as A
    },
  }
}
