import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { freePort } from '@hsmlab/adapter-nats/testing'
import type { ExecutionContext } from 'ava'
import { PROGRAMS_ON_PATH } from './on-path.ts'
import type { Enter } from './own-network.ts'
import type { Instance } from './instance.ts'
import { read } from './repository.ts'
import { killGroup, launch } from './run.ts'
import { hasTools, type ModuleName, requireTool, type ToolName, toolOf } from './tools.ts'

const PAGE_MILLIS_MAX = 180_000

/** A command of a page, and the output lines that the page shows for it. */
type Step = Readonly<{ command: string; documented: ReadonlyArray<string> }>

/** A command extends to the end of its here-document, or over lines that end in `\`. The remaining lines are output. */
const stepOf = (text: string): Step => {
  const lines = text.trimEnd().split('\n')
  const endOfDocument = /<<'?(\w+)/.exec(lines[0] ?? '')?.[1]
  const isLast = (line: string): boolean =>
    endOfDocument === undefined ? !line.endsWith('\\') : line === endOfDocument
  const length = lines.findIndex(isLast) + 1
  return { command: lines.slice(0, length).join('\n'), documented: lines.slice(length) }
}

const stepsOf = (block: string): ReadonlyArray<Step> => block.split(/^\$ /m).slice(1).map(stepOf)

/** The commands of a page, in order. */
export const readSteps = (page: string): ReadonlyArray<Step> =>
  [...page.matchAll(/^```console\n(.*?)^```$/gms)].flatMap(([, block = '']) => stepsOf(block))

/** `…` matches any text. */
const patternOf = (documented: string): RegExp =>
  new RegExp(
    `^${documented
      .split('…')
      .map((text) => text.replaceAll(/[\\^$.*+?()[\]{}|]/g, String.raw`\$&`))
      .join('.*')}$`,
  )

/** Matches the page's lines against the output in order, and returns the first line that is missing. */
export const firstMissing = (documented: ReadonlyArray<string>, output: string): string | undefined => {
  const lines = output.split('\n').map((line) => line.trimEnd())
  let next = 0
  return documented.find((line) => {
    const found = lines.findIndex((printed, i) => i >= next && patternOf(line.trimEnd()).test(printed))
    if (found >= 0) next = found + 1
    return found < 0
  })
}

/** Builds a script that stops at the first failed command, and writes each command's output to a separate file. */
const scriptOf = (steps: ReadonlyArray<Step>, { preparation = '', failing }: PageOptions): string =>
  [
    PROGRAMS_ON_PATH,
    'page_folder=$PWD',
    preparation,
    ...steps.map(({ command }, i) => {
      const check = failing?.test(command) === true ? '; [ $? = 1 ] || exit' : ' || exit'
      return `{\n${command}\n} >"$page_folder/.step-${i}" 2>&1${check}\n`
    }),
  ].join('\n')

export type PageOptions = Readonly<{
  /** The PKCS#11 module that programs load. Default: hsmlab's own. */
  module?: ModuleName
  /** The path of the module for programs in another root folder. */
  modulePath?: string
  /** Programs that the page uses. */
  tools?: ReadonlyArray<ToolName>
  /** Ports that appear in the page. The test replaces them with free ports. */
  ports?: ReadonlyArray<number>
  /** Shell commands that set up the environment that the page assumes. */
  preparation?: string
  /** The test's own commands and their output, written as on a page. They follow the page's, in the same shell. */
  checks?: string
  /** Matches the commands that must exit with 1. */
  failing?: RegExp
  /** Matches all values in the page's output that differ between runs, such as ids and times. */
  varying?: RegExp
  /** The network namespace of the instance, if it differs from the test's. */
  enter?: Enter
  /** The heading before which the test stops. */
  upTo?: string
  /** The timeout for the whole page. */
  millisMax?: number
}>

/** A section of a page, from its heading to the next heading of the same level. */
export const sectionOf = (page: string, heading: string): string => {
  const begin = page.indexOf(`\n## ${heading}\n`)
  const end = page.indexOf('\n## ', begin + 1)
  return begin < 0 ? '' : page.slice(begin, end < 0 ? undefined : end)
}

/** Like `followPage`, for one or more sections of the page at `path`. Returns false if the test was skipped because a tool is missing. */
export const followSection = (
  t: ExecutionContext,
  instance: Instance,
  path: string,
  headings: string | ReadonlyArray<string>,
  options: PageOptions = {},
) => {
  const sections = [headings].flat().map((heading) => sectionOf(read(path), heading))
  t.false(sections.includes(''), `${path} lacks one of these sections: ${String(headings)}`)
  // A page defines this function once, for all its sections.
  const awslab = /awslab\(\) .*/.exec(read(path))?.[0]
  const preparation = [awslab, options.preparation].join('\n')
  return followText(t, instance, basename(path, '.md'), sections.join('\n'), { ...options, preparation })
}

/**
 * Runs the commands of a page in docs/recipes in one shell, in a separate folder beside the instance's data. Checks that they print
 * the output that the page shows. All started processes are stopped after the test.
 */
export const followPage = (t: ExecutionContext, instance: Instance, name: string, options: PageOptions = {}) =>
  followText(t, instance, name, read(join('docs/recipes', `${name}.md`)), options)

/** Like `followPage`, for any Markdown text. */
export const followText = async (
  t: ExecutionContext,
  { data, env }: Pick<Instance, 'data' | 'env'>,
  name: string,
  text: string,
  {
    module = 'libhsmlab_pkcs11.so',
    modulePath,
    tools = [],
    ports = [],
    checks = '',
    varying,
    enter = (command, args) => [command, args],
    upTo,
    millisMax = PAGE_MILLIS_MAX,
    ...script
  }: PageOptions,
): Promise<boolean> => {
  const path = requireTool(t, module)
  if (path === undefined || !hasTools(t, 'bash', ...tools)) return false
  const [followed = ''] = upTo === undefined ? [text] : text.split(`\n## ${upTo}\n`)
  let page = followed.replaceAll('$HSMLAB_PKCS11_MODULE', modulePath ?? path)
  for (const port of ports) page = page.replaceAll(String(port), String(await freePort()))
  const ofPage = readSteps(page)
  t.true(ofPage.length > 0, `${name} has no commands`)
  const steps = [...ofPage, ...stepsOf(checks)]
  const folder = join(data, `page-${name}`)
  await mkdir(folder)
  await writeFile(join(folder, '.script'), scriptOf(steps, script))
  const shell = launch(...enter(toolOf(t, 'bash'), ['.script']), { cwd: folder, env })
  const end = (): void => killGroup(shell)
  t.teardown(end)
  const late = setTimeout(end, millisMax)
  shell.stdin.end()
  const status = await new Promise<number | null>((resolve) => shell.once('exit', resolve))
  clearTimeout(late)

  let last = 'nothing was typed'
  for (const [i, { command, documented }] of steps.entries()) {
    const output = await readFile(join(folder, `.step-${i}`), 'utf8').catch(() => undefined)
    if (output === undefined) break
    last = `${command}\nprints\n${output}`
    const expected = varying === undefined ? documented : documented.map((line) => line.replaceAll(varying, '…'))
    t.is(firstMissing(expected, output), undefined, last)
  }
  t.is(status, 0, last)
  return true
}
