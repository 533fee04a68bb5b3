import { readFile } from 'node:fs/promises'
import test from 'ava'
import { hasTools, toolOf } from '../support/tools.ts'
import { compile, launcher } from './junit-setup.ts'
import { failedIn, makeProject, resultsOf } from './project.ts'

const PARALLEL = ['enabled=true', 'mode.default=concurrent', 'config.strategy=fixed', 'config.fixed.parallelism=4'].map(
  (setting) => `-Djunit.jupiter.execution.parallel.${setting}`,
)

test.serial('parallel tests take turns on a fresh cluster, and a failure gets its own refusals', async (t) => {
  if (!hasTools(t, 'junit5', 'cloudhsm-jce.jar', 'libhsmlab_pkcs11.so')) return
  const project = await makeProject(t)
  await project.copy('test/kits/java/LifecycleTest.java')
  await compile(t, project, 'LifecycleTest.java')
  const options = ['-Dhsmlab.options=--mode "NON_FIPS"', ...PARALLEL]
  const { text } = await project.run(toolOf(t, 'java'), ...options, ...launcher('LifecycleTest'))
  const results = resultsOf(await readFile(project.file('reports/TEST-junit-jupiter.xml'), 'utf8'))
  t.deepEqual(failedIn(results), ['failsDynamically', 'failsInItsSetUp', 'failsWithoutARefusal'], text)
  t.regex(text, / 9 tests successful/)
  t.regex(results['failsDynamically'] ?? '', /Refusals: hsmlab refused 1 call:.*alias\/of-a-factory/s)
  t.regex(results['failsInItsSetUp'] ?? '', /Refusals: hsmlab refused 1 call:.*alias\/of-a-set-up/s)
  t.is(results['failsInItsSetUp']?.split('Suppressed').length, 2)
  t.notRegex(results['failsWithoutARefusal'] ?? '', /Suppressed/)
  t.deepEqual([project.strayRequests(), await project.instanceFolders()], [0, []])
})
