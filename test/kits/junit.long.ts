import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { homedir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { twice } from '../operator-api/examples-setup.ts'
import type { Arguments } from '../support/instance.ts'
import { killGroup, launch, run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { followedRun } from './followed-run.ts'
import { compile, launcher } from './junit-setup.ts'
import { makeProject, missingOutput } from './project.ts'

const PAGE = 'docs/testing/junit.md'
const SOURCES = ['Hsm', 'RetryTest', 'RefusedTest'].map((name) => `src/test/java/${name}.java`)

/** Only the first run needs Maven Central, for the plug-ins and JUnit. */
const mavenTest = (): Arguments => {
  const isCached = existsSync(join(homedir(), '.m2/repository/org/apache/maven/surefire/surefire-junit-platform/3.2.5'))
  return [...(isCached ? ['--offline'] : []), '--batch-mode', 'test']
}

test.serial('the suite of the manual runs in two forks of Maven, and a profile counts the calls of both', async (t) => {
  if (!hasTools(t, 'mvn', 'cloudhsm-jce.jar')) return
  const project = await makeProject(t)
  await project.writeFilesOf(PAGE)
  const { text } = await project.run(toolOf(t, 'mvn'), ...mavenTest())
  t.is(missingOutput(PAGE, 'mvn test', text), undefined, text)
  const report = await readFile(project.file('target/surefire-reports/TEST-RefusedTest.xml'), 'utf8')
  t.regex(report, /hsmlab refused 1 call/)
  const other = await readFile(project.file('target/surefire-reports/TEST-RetryTest.xml'), 'utf8')
  const endpoints = [report, other].map((xml) => /"aws\.endpointUrl" value="(.*?)"/.exec(xml)?.[1])
  t.not(endpoints[0], endpoints[1])
  t.deepEqual(await project.instanceFolders(), [])

  const profiled = await project.profile(toolOf(t, 'mvn'), ...mavenTest())
  t.is(profiled.countOf('C_GenerateKeyPair'), 2, profiled.text)

  const HSMLAB_TEST = 'RetryTest#signingSurvivesAFailedCall'
  const selected = await run(toolOf(t, 'mvn'), mavenTest(), {
    cwd: project.folder,
    env: { ...project.env, HSMLAB_TEST },
  })
  t.is(selected.status, 0, selected.text)
  t.regex(selected.text, /Tests run: 2, Failures: 0, Errors: 0, Skipped: 1/)
})

test.serial('the suite of the manual runs in two forks of Gradle', async (t) => {
  if (!hasTools(t, 'gradle', 'cloudhsm-jce.jar')) return
  const project = await makeProject(t)
  await project.writeFilesOf(PAGE)
  // The test above has put JUnit into Maven's local repository.
  const build = await readFile(project.file('build.gradle'), 'utf8')
  await project.write('build.gradle', build.replace('mavenCentral', 'mavenLocal'))
  const options = ['--offline', '--no-daemon', '--gradle-user-home', 'gradle-home']
  const { text } = await project.run(toolOf(t, 'gradle'), ...options, 'test')
  t.regex(text, /2 tests completed, 1 failed/)
  const report = await readFile(project.file('build/test-results/test/TEST-RefusedTest.xml'), 'utf8')
  t.regex(report, /Refusals: hsmlab refused 1 call:/)
  t.deepEqual(await project.instanceFolders(), [])
})

const WAITS = `@org.junit.jupiter.api.extension.ExtendWith(hsmlab.junit.HsmlabExtension.class)
class WaitsTest {
  @org.junit.jupiter.api.Test
  void waits() throws Exception {
    new ProcessBuilder("sleep", "600").start();
    System.out.println("waiting");
    Thread.sleep(600_000);
  }
}
`

test.serial('the instance stops after kill -9 of the JVM, even if a child lives on', async (t) => {
  if (!hasTools(t, 'junit5', 'cloudhsm-jce.jar')) return
  const project = await makeProject(t)
  await project.write('WaitsTest.java', WAITS)
  await compile(t, project, 'WaitsTest.java')
  const child = launch(toolOf(t, 'java'), launcher('WaitsTest'), { cwd: project.folder, env: project.env })
  t.teardown(() => killGroup(child))
  let output = ''
  child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()))
  await until(
    async () => output,
    (text) => text.includes('waiting'),
  )
  t.is((await project.instanceFolders()).length, 1)
  child.kill('SIGKILL')
  t.deepEqual(await until(project.instanceFolders, (folders) => folders.length === 0), [])
})

test.serial('a start that fails is reported with its cause', async (t) => {
  if (!hasTools(t, 'junit5', 'cloudhsm-jce.jar')) return
  const project = await makeProject(t)
  await project.writeFilesOf(PAGE)
  await compile(t, project, ...SOURCES)
  const options = '-Dhsmlab.options=--fixtures missing.yaml'
  const { text } = await project.run(toolOf(t, 'java'), options, ...launcher('RetryTest', 'RefusedTest'))
  t.regex(text, /hsmlab did not start\. .*missing\.yaml.* 2 containers failed/s)
})

/** This SigningTest.java does not repeat a signature that fails with its zone. */
const WITH_FAILOVER = ['--allow-rule', 'failover']

test.serial('tests that register Hsmlab.java pass twice', async (t) => {
  if (!hasTools(t, 'junit5', 'cloudhsm-jce.jar')) return
  const project = await makeProject(t)
  await project.copy('examples/junit/Hsmlab.java', 'test/kits/java/helper/SigningTest.java')
  await compile(t, project, 'Hsmlab.java', 'SigningTest.java')
  for (const text of await twice(
    t,
    { cwd: project.folder, up: WITH_FAILOVER },
    toolOf(t, 'java'),
    ...launcher('SigningTest'),
  )) {
    t.regex(text, / 4 tests successful/)
  }
  const suite = await followedRun(t, project, ...WITH_FAILOVER)
  const junit = (HSMLAB_TEST: string) => suite({ HSMLAB_TEST }, toolOf(t, 'java'), ...launcher('SigningTest'))
  const { steps } = await junit('')
  t.is(new Set(steps).size, 4)
  const step = steps.find((each) => each.endsWith('[2]')) ?? ''
  const one = await junit(step.slice('begin '.length))
  t.deepEqual([one.status, one.steps], [0, [step]], one.text)
})

test.serial('a run is told of each test before its @BeforeEach, and HSMLAB_TEST selects one', async (t) => {
  if (!hasTools(t, 'junit5', 'cloudhsm-jce.jar')) return
  const project = await makeProject(t)
  await project.copy('test/kits/java/NamesTest.java')
  await compile(t, project, 'NamesTest.java')
  const suite = await followedRun(t, project)
  const junit = (HSMLAB_TEST: string) => suite({ HSMLAB_TEST }, toolOf(t, 'java'), ...launcher('NamesTest'))
  const begun = (name: string, ...steps: ReadonlyArray<string>) => [`begin NamesTest${name}`, 'before each', ...steps]
  const shared = ['shared keys', 'before all']
  const [factory, second] = [begun('#factory', 'one', 'two'), begun('#parameterized[2]', 'length 2')]
  const nested = begun('$Inner#repeated[1]')

  const all = await junit('')
  const others = [...begun('#factoryFails'), ...begun('#parameterized[1]', 'length 1')]
  t.deepEqual(all.steps, [...shared, ...factory, ...others, ...second, ...nested], all.text)
  for (const steps of [factory, second, nested]) {
    const one = await junit(steps[0]?.slice('begin '.length) ?? '')
    t.deepEqual([one.status, one.steps], [0, [...shared, ...steps]], one.text)
  }
})

test.serial('the suite of the manual and the example share a JVM under --strict', async (t) => {
  if (!hasTools(t, 'junit5', 'cloudhsm-jce.jar')) return
  const project = await makeProject(t)
  await project.writeFilesOf(PAGE)
  await project.copy('examples/junit/SigningTest.java')
  await compile(t, project, ...SOURCES, 'SigningTest.java')
  const classes = launcher('RetryTest', 'RefusedTest', 'SigningTest')
  const { text } = await project.run(toolOf(t, 'java'), '-Dhsmlab.options=--strict', ...classes)
  t.regex(text, /CKA_MODULUS_BITS goes from.* 5 tests successful.* 1 tests failed/s)
})

test.serial('the first test of the manual fails without its retry', async (t) => {
  if (!hasTools(t, 'junit5', 'cloudhsm-jce.jar')) return
  const project = await makeProject(t)
  await project.writeFilesOf(PAGE)
  await project.removeRetry('src/test/java/RetryTest.java')
  await compile(t, project, ...SOURCES)
  const { text } = await project.run(toolOf(t, 'java'), ...launcher('RetryTest'))
  t.regex(text, /C_Sign: CKR_DEVICE_ERROR.* 1 tests failed/s)
})
