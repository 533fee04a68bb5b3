import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { hasTools, toolOf } from '../support/tools.ts'
import { followedRun } from './followed-run.ts'
import { makeProject } from './project.ts'

test.serial("beginTest names the tests of the manual's vitest suite, and HSMLAB_TEST selects one", async (t) => {
  if (!hasTools(t, 'vitest')) return
  const project = await makeProject(t)
  await project.writeFilesOf('docs/testing/README.md')
  await project.write('package.json', '{ "type": "module" }')
  const suite = await followedRun(t, project)
  const vitest = [toolOf(t, 'vitest'), 'run', 'orders', '--testTimeout=60000', '--hookTimeout=60000']
  const all = await suite({}, NODE, ...vitest)
  t.is(new Set(all.steps).size, 2, all.text)
  const step = all.steps.at(-1) ?? ''
  t.regex(step, /^begin orders\.test\.js > .*encryption still works$/)
  const one = await suite({ HSMLAB_TEST: step.slice('begin '.length), NO_COLOR: '1' }, NODE, ...vitest)
  t.deepEqual([one.status, one.steps], [0, [step]], one.text)
  t.regex(one.text, /1 passed \| 1 skipped/)
})
