import { existsSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { homedir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { twice } from '../operator-api/examples-setup.ts'
import { type Arguments, bin } from '../support/instance.ts'
import { killGroup, launch } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { compile, launcher } from './junit-setup.ts'
import { makeProject, missingOutput } from './project.ts'

const PAGE = 'docs/guides/junit.md'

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
  const other = await readFile(project.file('target/surefire-reports/TEST-ZoneTest.xml'), 'utf8')
  const endpoints = [report, other].map((xml) => /"aws\.endpointUrl" value="(.*?)"/.exec(xml)?.[1])
  t.not(endpoints[0], endpoints[1])
  t.deepEqual(await project.instanceFolders(), [])

  const profiled = await project.profile(toolOf(t, 'mvn'), ...mavenTest())
  t.is(profiled.countOf('C_GenerateKeyPair'), 2, profiled.text)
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
  await compile(t, project, 'src/test/java/ZoneTest.java', 'src/test/java/RefusedTest.java')
  const options = '-Dhsmlab.options=--fixtures missing.yaml'
  const { text } = await project.run(toolOf(t, 'java'), options, ...launcher('ZoneTest', 'RefusedTest'))
  t.regex(text, /hsmlab did not start\. .*missing\.yaml.* 2 containers failed/s)
})

test.serial('the released Hsmlab.java works under hsmlab run', async (t) => {
  if (!hasTools(t, 'junit5', 'cloudhsm-jce.jar')) return
  const project = await makeProject(t)
  await project.copy('test/released/kits/Hsmlab.java', 'test/released/kits/SigningTest.java')
  await compile(t, project, 'Hsmlab.java', 'SigningTest.java')
  const { text } = await project.run(NODE, bin('hsmlab'), 'run', '--', toolOf(t, 'java'), ...launcher('SigningTest'))
  t.regex(text, / 4 tests successful/)
})

test.serial('the tests of the released JUnit example pass twice with the current Hsmlab.java', async (t) => {
  if (!hasTools(t, 'junit5', 'cloudhsm-jce.jar')) return
  const project = await makeProject(t)
  await project.copy('examples/junit/Hsmlab.java', 'test/released/kits/SigningTest.java')
  await compile(t, project, 'Hsmlab.java', 'SigningTest.java')
  for (const text of await twice(t, { cwd: project.folder }, toolOf(t, 'java'), ...launcher('SigningTest'))) {
    t.regex(text, / 4 tests successful/)
  }
})
