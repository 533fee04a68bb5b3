import { mkdir, mkdtemp, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { read, root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { requireTool, type ToolName } from '../support/tools.ts'

const PAGES = ['docs/start/testing.md', 'docs/reference/hsmlab-testing.md']

/** The example in the manual that has this file name. */
const exampleOf = (name: string): string => {
  const [, example] = new RegExp(`^\`\`\`js\\n// ${name}\\n(.*?)^\`\`\``, 'ms').exec(PAGES.map(read).join('')) ?? []
  if (example === undefined) throw new Error(`The manual has no ${name}`)
  return example
}

/** Creates a project that links to the package and contains one test. */
const projectWith = async (t: ExecutionContext, name: string): Promise<string> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-reader-'))
  t.teardown(() => rm(folder, { recursive: true, force: true }))
  await mkdir(join(folder, 'node_modules'))
  await symlink(root, join(folder, 'node_modules/hsmlab'))
  const isModule = !name.includes('.jest.')
  await writeFile(join(folder, 'package.json'), JSON.stringify(isModule ? { type: 'module' } : {}))
  await writeFile(join(folder, name), exampleOf(name))
  return folder
}

const passes = async (t: ExecutionContext, name: string, runner: string, ...args: ReadonlyArray<string>) => {
  const { status, text } = await run(NODE, [runner, ...args], { cwd: await projectWith(t, name) })
  t.is(status, 0, text)
}

test('the example for ava passes', async (t) => {
  const folder = await projectWith(t, 'signs.ava.test.js')
  await symlink(join(root, 'node_modules/ava'), join(folder, 'node_modules/ava'))
  const { status, text } = await run(NODE, ['node_modules/ava/entrypoints/cli.mjs', '--timeout=60s'], {
    cwd: folder,
  })
  t.is(status, 0, text)
})

const withRunner = (name: string, tool: ToolName, ...args: ReadonlyArray<string>) =>
  test(`the example for ${tool} passes`, async (t) => {
    const runner = requireTool(t, tool)
    if (runner !== undefined) await passes(t, name, runner, ...args)
  })

/** The default timeouts (5 s for both, 10 s for ava) are too short for a busy machine. */
const TEST_TIMEOUT = '--testTimeout=60000'

withRunner('fresh.vitest.test.js', 'vitest', 'run', TEST_TIMEOUT, '--hookTimeout=60000')
withRunner('describes.jest.test.js', 'jest', TEST_TIMEOUT)
