import { copyFile, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { makeProject } from '../kits/project.ts'
import { bin } from '../support/instance.ts'
import { read, root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, requireTool, toolOf } from '../support/tools.ts'

const PAGES = ['docs/testing/README.md', 'docs/testing/node.md']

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

test('hsmlab init writes the example for ava, which passes', async (t) => {
  const project = await makeProject(t)
  await symlink(join(root, 'node_modules/ava'), project.file('node_modules/ava'))
  await project.write('package.json', '{ "scripts": { "test": "ava" } }')
  await project.run(NODE, bin('hsmlab'), 'init', '--region', 'eu-west-1')
  t.is(await readFile(project.file('hsmlab.test.mjs'), 'utf8'), exampleOf('signs.ava.test.js'))
  const { status, text } = await project.run(NODE, 'node_modules/ava/entrypoints/cli.js', '--timeout=60s')
  t.deepEqual([status, text.includes('1 test passed'), project.strayRequests()], [0, true, 0], text)
})

/** The default timeouts (5 s for both, 10 s for ava) are too short for a busy machine. */
const TEST_TIMEOUT = '--testTimeout=60000'

test('the example for vitest passes, and its first test fails without the retry', async (t) => {
  if (!hasTools(t, 'vitest')) return
  const project = await makeProject(t, { NO_COLOR: '1' })
  await project.writeFilesOf('docs/testing/README.md')
  await project.write('package.json', '{ "type": "module" }')
  await project.copy('examples/init/hsmlab.yaml')
  const vitest = [toolOf(t, 'vitest'), 'run', TEST_TIMEOUT, '--hookTimeout=60000']
  const careful = await project.run(NODE, ...vitest)
  t.is(careful.status, 0, careful.text)
  await project.removeRetry('orders.js')
  const { text } = await project.run(NODE, ...vitest, '--testNamePattern=survives')
  t.regex(text, /kms:Encrypt: KMSInvalidStateException/)
  t.regex(text, /1 failed/)
  t.is(project.strayRequests(), 0)
})

test('the example for jest passes', async (t) => {
  const jest = requireTool(t, 'jest')
  if (jest === undefined) return
  const { status, text } = await run(NODE, [jest, TEST_TIMEOUT], {
    cwd: await projectWith(t, 'describes.jest.test.js'),
  })
  t.is(status, 0, text)
})

const SUITES = [
  [
    'vitest',
    'mjs',
    "import * as runner from 'vitest'; import suite from './scopes.cjs'; suite(runner)",
    'run',
    'scopes',
    TEST_TIMEOUT,
  ],
  ['jest', 'js', "require('./scopes.cjs')(require('@jest/globals'))", 'scopes', TEST_TIMEOUT],
  ['node:test', 'js', "require('./scopes.cjs')(require('node:test'))", '--test-reporter=tap', 'scopes.test.js'],
] as const

for (const [tool, extension, code, ...args] of SUITES) {
  test(`under ${tool}, a set-up lasts for its block or fails the test, and a failure shows its refusals`, async (t) => {
    const runner = tool === 'node:test' ? '--test' : requireTool(t, tool)
    if (runner === undefined) return
    const cwd = await projectWith(t, 'describes.jest.test.js')
    await copyFile(join(root, 'test/testing/scopes.cjs'), join(cwd, 'scopes.cjs'))
    await writeFile(join(cwd, `scopes.test.${extension}`), code)
    const { text } = await run(NODE, [runner, ...args], { cwd, env: { ...process.env, NO_COLOR: '1' } })
    t.regex(text, /2 failed(,| \|) 3 passed|# pass 3\n# fail 2/)
    t.regex(text, /hsmlab refused 1 call:.*alias\/missing/s)
    t.regex(text, /undone set-up from outside a test: kill-az \S+, clock forward\. Move/)
  })
}

const OWN_HOOKS = `import { beforeAll, beforeEach, describe, test } from 'vitest'
import { startCluster } from 'hsmlab/testing'
const cluster = await startCluster()
await cluster.checkpoint()
const outage = async () => void (await cluster.inject({ fault: 'kill-az', zone: cluster.region + 'a' }))
beforeEach(async ({ task }) => void (await cluster.reset(), await cluster.beginTest(task.name)))
test('has its own fault', outage)
describe('outage', () => (beforeAll(outage), test('fails', () => {})))
test('comes after the block', () => {})
`

test('a vitest suite with its own hooks fails where a reset has undone the fault of a block', async (t) => {
  const vitest = requireTool(t, 'vitest')
  if (vitest === undefined) return
  const cwd = await projectWith(t, 'orders.test.js')
  await writeFile(join(cwd, 'orders.test.js'), OWN_HOOKS)
  const { text } = await run(NODE, [vitest, 'run', TEST_TIMEOUT, '--hookTimeout=60000'], { cwd })
  t.regex(text, /1 failed.*2 passed/)
  t.regex(text, /has undone set-up from outside a test: kill-az/)
})
