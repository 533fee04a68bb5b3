/** Follows the output of `hsmlab init --ci` in small projects with the real runners, in a network with only loopback. */

import { readFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { parse } from 'yaml'
import type { WorkflowJob } from '../support/ci/page-files.ts'
import { bin } from '../support/instance.ts'
import { ownNetwork } from '../support/own-network.ts'
import { read, root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, type ToolName, toolOf } from '../support/tools.ts'
import { makeProject } from './project.ts'

type Files = Readonly<Record<string, string>>
type Advice = Readonly<Record<'created' | 'remaining' | 'commands', ReadonlyArray<string>>>

const openShell = async (t: ExecutionContext, files: Files, setUp = '') => {
  const project = await makeProject(t, {
    NO_COLOR: '1',
    JAVA_TOOL_OPTIONS: '-XX:TieredStopAtLevel=1',
    npm_config_update_notifier: 'false',
  })
  const enter = await ownNetwork(t, toolOf(t, 'busybox'))
  for (const [path, text] of Object.entries(files)) await project.write(path, text)
  const type = (line: string) => {
    const [program, args] = enter(toolOf(t, 'bash'), ['-ec', `PATH=$PWD/node_modules/.bin:$PATH\n${setUp}\n${line}`])
    return run(program, args, { cwd: project.folder, env: project.env, millisMax: 600_000 })
  }
  const passes = async (line = 'false', output = /^/): Promise<string> => {
    const { status, text } = await type(line)
    t.deepEqual([status, output.test(text)], [0, true], `${line}\n${text}`)
    return text
  }
  const textOf = (path: string) => readFile(project.file(path), 'utf8')
  return {
    ...project,
    type,
    passes,
    init: async () => JSON.parse(await passes(`node '${bin('hsmlab')}' init --ci --json`)) as Advice,
    /** The job's two steps for the first test must pass. They must fail after each edit of the test, and without its file. */
    checkJob: async (path: string, ...edits: ReadonlyArray<readonly [RegExp, string]>) => {
      const { jobs } = parse(await textOf('.github/workflows/hsmlab.yml')) as { jobs: { test: WorkflowJob } }
      const [tests = '', check = ''] = jobs.test.steps.slice(-3).map((step) => step.run)
      const clean = 'rm -rf hsmlab-tests.* target build'
      await passes(`${clean}\n${tests}\n${check}`)
      const source = await textOf(path)
      for (const [pattern, replacement] of edits) {
        await project.write(path, source.replace(pattern, replacement))
        await passes(`${clean}\n${tests}`)
        t.is((await type(check)).status, 1, `the job passes with "${replacement}"`)
      }
      t.not((await type(`${clean} '${path}'\n${tests}\n${check}`)).status, 0)
      await project.write(path, source)
      t.is(project.strayRequests(), 0)
    },
  }
}

const manifest = (scripts: Files, runner: string, members: object = {}): string =>
  JSON.stringify({
    type: 'module',
    scripts,
    devDependencies: { [runner]: '*', hsmlab: 'file:hsmlab.tgz', '@aws-sdk/client-kms': '3' },
    ...members,
  })
const withoutHsmlab = (line: string): string =>
  `mv node_modules/{hsmlab,.away}; trap 'mv node_modules/{.away,hsmlab}' EXIT; ${line}`

const JEST = { transform: {}, testTimeout: 60_000 }
const ownTest = (module: string): string => `import { test } from '${module}'\ntest('own', () => {})`

/** The runner's tool, package.json, the project's own test, and the usual output before and with hsmlab's test. */
const NODE_PROJECTS: Readonly<Record<string, readonly [ToolName, string, string, RegExp, RegExp?]>> = {
  'jest with ES modules': [
    'jest',
    manifest({ test: 'NODE_OPTIONS=--experimental-vm-modules jest --testPathIgnorePatterns /dist/' }, 'jest', {
      jest: JEST,
    }),
    ownTest('@jest/globals'),
    /Tests: +1 passed, 1 total/,
    /Tests: +2 passed, 2 total/,
  ],
  'vitest in the middle of another script': [
    'vitest',
    manifest({ test: 'npm run unit', unit: 'vitest --passWithNoTests --testTimeout=60000 && echo done' }, 'vitest'),
    ownTest('vitest'),
    /Tests +1 passed \(1\)/,
    /Tests +2 passed \(2\)/,
  ],
  'node:test': ['npm', manifest({ test: 'node --test test/*' }, 'hsmlab'), ownTest('node:test'), /pass 1/, /pass 2/],
  mocha: [
    'mocha',
    manifest({ test: 'mocha --recursive' }, 'mocha'),
    "it('own', () => {})",
    /^(?!.*encryption).* 1 passing/s,
  ],
  ava: [
    'npm',
    manifest({ test: 'ava' }, 'ava'),
    "import test from 'ava'\ntest('own', (t) => t.pass())",
    /1 test passed/,
    /2 tests passed/,
  ],
}

for (const [name, [tool, packageJson, own, before, after]] of Object.entries(NODE_PROJECTS)) {
  test.serial(`init keeps the results of ${name}, and the job needs hsmlab's test`, async (t) => {
    if (!hasTools(t, 'root', 'busybox', tool)) return
    const { passes, init, checkJob } = await openShell(t, { 'package.json': packageJson, 'test/own.test.js': own })
    await passes(`ln -s '${join(root, 'node_modules/ava')}' node_modules`)
    await passes(`ln -s '${toolOf(t, tool)}' node_modules/.bin/${tool}`)
    await passes(`ln -s '${join(root, 'node_modules/.bin/ava')}' node_modules/.bin`)

    const needed = name === 'ava' ? 'hsmlab' : '@aws-sdk'
    await passes(`mv node_modules/{${needed},.needed}`)
    const early = await init()
    await passes(`mv node_modules/{.needed,${needed}}`)
    await passes(withoutHsmlab('npm test'), before)
    await passes(early.commands[0], /pass 1/)
    await passes(`rm ${early.created.join(' ')}`)

    const { created, commands } = await init()
    await passes('npm test', after ?? before)
    await passes(commands[0], /encryption survives|signing goes on|Tests +1 passed/)
    await passes(commands.at(-1), after ?? before)
    const emptyFile = tool === 'jest' || name === 'ava' ? [] : [[/^.*/s, ''] as const]
    await checkJob(created[1] ?? '', [/^(?:runner\.)?test(?=\()/m, '$&.skip'], ...emptyFile)
  })
}

test.serial("init keeps the results of pytest with moto, and the job needs hsmlab's test", async (t) => {
  if (!hasTools(t, 'root', 'busybox', 'pytest with mocks', 'pytest with PyKCS11')) return
  const own = `import boto3, moto
@moto.mock_aws
def test_secret():
    boto3.client("secretsmanager", region_name="us-east-1").create_secret(Name="a", SecretString="b")`
  const { passes, type, init, checkJob } = await openShell(
    t,
    { 'pytest.ini': '[pytest]\naddopts = --strict-markers -rs', 'tests/test_own.py': own },
    'unset AWS_PROFILE; export PIP_NO_INDEX=1 PATH=$PWD/.venv/bin:$PATH',
  )
  await passes(`'${toolOf(t, 'pytest with mocks')}' -m venv --system-site-packages .venv`)
  await passes(`printf '#!/bin/sh\nexec python -B -m pytest "$@"' >.venv/bin/pytest; chmod +x .venv/bin/pytest`)
  const { created, remaining, commands } = await init()
  const usual = /needs hsmlab.*1 passed, 1 skipped/s
  await passes(withoutHsmlab('pytest'), usual)
  // This Python has no boto3.
  await passes(`${toolOf(t, 'pytest with PyKCS11')} -B -m pytest ${created[1]}`, /1 skipped/)
  await passes(remaining[0]?.split('\n')[1])
  await passes('pytest', usual)
  await passes(commands[0], /= 1 passed/)
  t.regex((await type(commands.at(-1) ?? '')).text, /hsmlab does not have AWS Secrets Manager/)
  await checkJob(created[1] ?? '', [/"not config.*"/, 'True'])
})

const OWN_JAVA_TEST = `public class OwnTest {
  @org.junit.jupiter.api.Test
  public void hasItsJvmToItself() {
    if (System.getProperty("HSMLAB_DATA") != null) throw new AssertionError("hsmlab runs in this JVM");
  }
}`
const PLUGINS = /<build>.*<\/build>/s
  .exec(read('docs/testing/junit.md'))?.[0]
  .replace(/<configuration>.*<\/configuration>/s, '')
const pomWith = (dependencies: string): string => `<project>
  <modelVersion>4.0.0</modelVersion><groupId>a</groupId><artifactId>a</artifactId><version>1</version>
  <properties><maven.compiler.release>8</maven.compiler.release></properties>
  <dependencies>${dependencies}</dependencies>${PLUGINS}<profiles>STEP</profiles>
</project>`
const JUPITER = '<groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>5.11.4</version>'
const GRADLE = `plugins { id("java") }
repositories { mavenLocal() }
dependencies { testImplementation("junit:junit:4.13.2") }
STEP`

/** The project's jar stands for AWS's. Its provider must not be loaded. */
const AWS_JAR = `mkdir aws && echo 'package com.amazonaws.cloudhsm.jce.provider; public class CloudHsmProvider {}' >aws/CloudHsmProvider.java
javac -d aws aws/*.java && jar cf cloudhsm-jce.jar -C aws com`
const JCE_DEPENDENCY = `<dependency><groupId>com.example</groupId><artifactId>cloudhsm</artifactId><version>5</version>
  <scope>system</scope><systemPath>\${user.dir}/cloudhsm-jce.jar</systemPath></dependency>`
const GRADLE_WITH_JCE = GRADLE.replace('STEP', 'dependencies { implementation(files("cloudhsm-jce.jar")) }\nSTEP')

/** A daemon still writes to its folder after `--stop` has returned. */
const STOP_GRADLE = `gradle --stop; for pid in $(find .gradle-home/daemon -name 'daemon-*.log' -printf '%f ' | tr -cd '0-9 '); do
  while [ -e /proc/$pid/exe ]; do sleep 0.2; done
done`

/** The builds are offline. They need the plug-ins of the manual, JUnit 5.11.4 and JUnit 4.13.2 in Maven's local repository. */
const JAVA_PROJECTS = [
  ['Maven with JUnit 5', 'mvn', 'pom.xml', pomWith(`<dependency>${JUPITER}</dependency>`), OWN_JAVA_TEST],
  ['Maven without JUnit', 'mvn', 'pom.xml', pomWith(''), 'class Helper {}'],
  ['Gradle with JUnit 4', 'gradle', 'build.gradle', GRADLE, OWN_JAVA_TEST.replace('.jupiter.api', '')],
  ['Gradle with Kotlin', 'gradle', 'build.gradle.kts', GRADLE, OWN_JAVA_TEST.replace('.jupiter.api', '')],
  ["Maven with AWS's JCE provider", 'mvn', 'pom.xml', pomWith(JCE_DEPENDENCY), 'class Helper {}'],
  [
    "Gradle with AWS's JCE provider",
    'gradle',
    'build.gradle',
    GRADLE_WITH_JCE,
    OWN_JAVA_TEST.replace('.jupiter.api', ''),
  ],
  [
    "Kotlin with AWS's JCE provider",
    'gradle',
    'build.gradle.kts',
    GRADLE_WITH_JCE,
    OWN_JAVA_TEST.replace('.jupiter.api', ''),
  ],
] as const

for (const [name, tool, file, build, own] of JAVA_PROJECTS) {
  test.serial(`init keeps the results of ${name}, and the job needs hsmlab's test`, async (t) => {
    if (!hasTools(t, 'root', 'busybox', 'cloudhsm-jce.jar', tool)) return
    const options = tool === 'mvn' ? '--batch-mode' : '-Dorg.gradle.daemon.idletimeout=60000 -g .gradle-home'
    const { passes, type, write, init, checkJob, removeRetry } = await openShell(
      t,
      { [file]: build.replace('STEP', ''), 'src/test/java/OwnTest.java': own },
      `PATH=${dirname(process.execPath)}:${dirname(toolOf(t, tool))}:$PATH; ${tool}() { command ${tool} --offline ${options} "$@"; }`,
    )
    if (tool === 'gradle') t.teardown(() => type(STOP_GRADLE))
    if (name.includes('JCE')) await passes(AWS_JAR)
    const usual = `${tool} test; echo reports: $(find . -name hsmlab -prune -o -name 'TEST-*' -printf %f).`
    const ownResults = own.includes('OwnTest') ? /reports: TEST-OwnTest\.xml\.$/m : /reports: \.$/m
    const { created, remaining, commands } = await init()
    const [path = '', command = ''] = [created[1], commands[0]]
    await passes(usual, ownResults)
    await write(
      file,
      build.replace('STEP', () => remaining[0]?.replace(/.*/, '') ?? ''),
    )
    await checkJob(path, [/@Test/, '$& @org.junit.jupiter.api.Disabled'])
    await removeRetry(path)
    t.regex((await type(command)).text, /ProviderException/)
    t.notRegex(await passes(withoutHsmlab(usual), ownResults), /WARNING.*systemPath/)
  })
}
