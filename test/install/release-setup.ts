import { symlink } from 'node:fs/promises'
import { basename, delimiter, dirname, join } from 'node:path'
import type { ExecutionContext } from 'ava'
import { NODE, NPM } from '@hsmlab/ports/programs'
import type { Owner } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { findTool, hasTools, requireTool, type ToolName } from '../support/tools.ts'
import { makeFolder } from './installed.ts'

export const TOUR = join(root, 'scripts/release/tour.mjs')
export const PASSED = /^tour: all steps have passed$/m

type Release = Readonly<{ tarball: string; archive: string; checksumFile: string; bytes: number }>

let made: Promise<Release> | undefined

const make = async (owner: Owner, node: string, zig: string): Promise<Release> => {
  const env = { ...process.env, PATH: [dirname(node), process.env['PATH'], dirname(zig)].join(delimiter) }
  const args = ['run', '--silent', 'release', '--', '--json', '--out', await makeFolder(owner)]
  const { status, stdout, text } = await run(NPM, args, { cwd: root, env, millisMax: 1_800_000 })
  if (status !== 0) throw new Error(text)
  return JSON.parse(stdout.toString()) as Release
}

/** Runs `npm run release` once. `owner` removes the tarball. */
export const requireRelease = async (t: ExecutionContext, owner: Owner): Promise<Release | undefined> => {
  const [node, zig] = [requireTool(t, 'oldest node'), requireTool(t, 'zig')]
  if (node === undefined || zig === undefined || !hasTools(t, 'cc', 'x86_64-w64-mingw32-gcc', 'javac', 'git'))
    return undefined
  return (made ??= make(owner, node, zig))
}

/** Returns a PATH with Node, npm, a shell and these tools, but no compiler. */
export const pathWith = async (t: Owner, ...tools: ReadonlyArray<ToolName>): Promise<string> => {
  const folder = await makeFolder(t)
  for (const path of [process.execPath, '/bin/sh', ...['npm' as const, ...tools].map((name) => findTool(name) ?? '')]) {
    await symlink(path, join(folder, basename(path)))
  }
  return folder
}

export const tourOnLinux = async (
  t: ExecutionContext,
  PATH: string,
  ...args: ReadonlyArray<string>
): Promise<string> => {
  // The new home folder has no npm cache.
  const env = { PATH, HOME: await makeFolder(t) }
  const { status, text } = await run(NODE, [TOUR, ...args], { env, millisMax: 900_000 })
  t.is(status, 0, text)
  t.regex(text, PASSED)
  return text
}
