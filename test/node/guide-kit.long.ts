import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { followGuide } from './guide-setup.ts'

test("the provider follows each file's cluster through resets, although the shell names another instance", async (t) => {
  if (!hasTools(t, 'vitest', 'jest')) return
  const project = await followGuide(t, await startInstance(t), ['Test with hsmlab/testing'])
  if (project === undefined) return
  await project.copy('kit-suite.cjs')
  const files = {
    'node.test.cjs': "require('./kit-suite.cjs')(require('node:test'), 'NAME')",
    'vitest.test.mjs': "import * as runner from 'vitest'; import suite from './kit-suite.cjs'; suite(runner, 'NAME')",
    'jest.test.js': "require('./kit-suite.cjs')(require('@jest/globals'), 'NAME')",
  }
  for (const [ending, text] of Object.entries(files)) {
    for (const name of [`a.${ending}`, `b.${ending}`])
      await writeFile(join(project.folder, name), text.replace('NAME', name))
  }
  await writeFile(join(project.folder, 'package.json'), '{ "jest": { "transform": {} } }')
  const options = 'export NO_COLOR=1 NODE_OPTIONS=--openssl-config=$PWD/hsm.cnf; node'
  const [vitest, jest] = [toolOf(t, 'vitest'), toolOf(t, 'jest')]
  const commands = [
    ['node --openssl-config=hsm.cnf --test --test-concurrency=2 ?.node.test.cjs', /pass 4/],
    [`unset HSMLAB_DATA; ${options} --test a.node.test.cjs`, /pass 2/],
    [`${options} '${vitest}' run vitest.test --maxWorkers=2 --testTimeout=90000`, /4 passed/],
    // One process uses two clusters in turn.
    [`${options} '${jest}' jest.test --runInBand --testTimeout=90000`, /4 passed/],
  ] as const
  for (const [command, passed] of commands) {
    const { status, text } = await project.type(command)
    t.is(status, 0, `${command}\n${text}`)
    t.regex(text, passed)
  }
})
