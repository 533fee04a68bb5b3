import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { ownNetwork } from '../support/own-network.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { makeProject } from './project.ts'

const CHECKS_AT_EXIT = `const before = { ...process.env }
process.on('exit', () => require('node:assert').deepStrictEqual({ ...process.env }, before))`

const SUITES = [
  [
    'vitest',
    'mjs',
    "import * as runner from 'vitest'; import suite from './own-process.cjs'; suite(runner)",
    'run',
    '--testTimeout=60000',
    '--hookTimeout=60000',
  ],
  ['jest', 'js', "require('./own-process.cjs')(require('@jest/globals'))", '--testTimeout=60000', '--transform={}'],
  ['node:test', 'js', `${CHECKS_AT_EXIT}\nrequire('./own-process.cjs')(require('node:test'))`],
] as const

for (const [tool, extension, code, ...args] of SUITES) {
  test(`under ${tool}, old and new SDK clients without an endpoint reach the cluster, also in the clean-up`, async (t) => {
    if (!hasTools(t, 'root', 'busybox', 'aws-sdk v2', ...(tool === 'node:test' ? [] : [tool]))) return
    const project = await makeProject(t, {
      OLD_SDK: toolOf(t, 'aws-sdk v2'),
      AWS_ENDPOINT_URL: 'http://127.0.0.1:9',
      NO_COLOR: '1',
    })
    await project.copy('test/kits/own-process.cjs')
    await project.write('package.json', '{}')
    await project.write(`a.test.${extension}`, code)
    // Without the kit, the old SDK would call AWS.
    const enter = await ownNetwork(t, toolOf(t, 'busybox'))
    const command = [tool === 'node:test' ? '--test' : toolOf(t, tool), ...args]
    const { status, text } = await run(...enter(NODE, command), { cwd: project.folder, env: project.env })
    t.is(status, 0, text)
    t.regex(text, /2 passed|pass 2/)
  })
}
