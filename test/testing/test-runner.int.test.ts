import { existsSync, readFileSync } from 'node:fs'
import { cp, mkdir, symlink, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import test, { type ExecutionContext } from 'ava'
import { NODE, ownProgram } from '@hsmlab/ports/programs'
import { temporaryFolder } from '../support/ci/machine.ts'
import { root } from '../support/repository.ts'
import { killGroup, launch, run } from '../support/run.ts'
import { until } from '../support/until.ts'

/** Runs the test runner and `.ci/run` in a small repository, whose scenarios are scripts. */

/** Leaves a daemon with its own session and an empty environment. */
const DAEMON = `const daemon = spawn(process.execPath, ['-e', 'setTimeout(() => {}, 600_000)'], { env: {}, detached: true, stdio: 'inherit' })
daemon.unref()
fs.writeFileSync('daemon', String(daemon.pid))`

/** Uses one processor second in a process that nobody waits for, and that exits before its part does. */
const ORPHAN = `const burn = 'while (process.cpuUsage().user + process.cpuUsage().system < 1e6); setTimeout(() => {}, 1000)'
spawn('/bin/sh', ['-c', '"$0" -e "$1" &', process.execPath, burn]).stdout.resume()`

const NOTE_SEED = "fs.appendFileSync('runs', process.env.HSMLAB_SEED + '\\n')"

const PARTS = {
  passes: NOTE_SEED,
  fails: `${NOTE_SEED}; process.exitCode = fs.existsSync('fixed') ? 0 : 1`,
  leaks: DAEMON,
  hangs: `${DAEMON}\nsetTimeout(() => {}, 600_000)`,
  orphan: ORPHAN,
}

/** A test file that notes each of its runs. */
const testFile = (
  name: string,
  body = '',
  top = '',
): string => `import fs from 'node:fs'; import test from 'ava'; ${top}
  test('${name} works', async (t) => { fs.appendFileSync('runs', '${name}\\n'); t.true(fs.existsSync('runs')); ${body} })`

const tiers = (cases = {}): string => `export const RUNS_ALONE = '', RUN_LAST = [], OFFLINE = [], MAIN_END_TO_END = [],
  SLOW_PACKAGE_TESTS = [], LONG_IN_CI = ['passes'], CASES_IN_CI = ${JSON.stringify(cases)}`

const makeRepository = async (t: ExecutionContext, files: Readonly<Record<string, string>> = {}) => {
  const cwd = await temporaryFolder(t)
  const write = async (path: string, text: string): Promise<void> => {
    await mkdir(dirname(join(cwd, path)), { recursive: true })
    await writeFile(join(cwd, path), text, { mode: 0o755 })
  }
  for (const path of ['.ci', 'scripts', 'ava.config.mjs', 'package.json', 'package-lock.json'])
    await cp(join(root, path), join(cwd, path), { recursive: true })
  await symlink(join(root, 'node_modules'), join(cwd, 'node_modules'))
  for (const folder of ['services', 'test']) await mkdir(join(cwd, folder))
  for (const name of ['one', 'two']) await write(`packages/${name}/package.json`, '{ "type": "module" }')
  for (const [name, script] of Object.entries(PARTS)) await write(`chaos/${name}.yaml`, script)
  const program = `import fs from 'node:fs'
    import { spawn } from '${pathToFileURL(join(root, 'packages/platform/ports/test/programs.ts')).href}'
    eval(fs.readFileSync(process.argv[4], 'utf8'))`
  await write('packages/cli/bin/hsmlab.mjs', program)
  await write('scripts/test-runner/long-seconds.json', '{ "chaos/hangs": 100 }')
  await write('scripts/test-runner/test-tiers.mjs', tiers())
  for (const [path, text] of Object.entries(files)) await write(path, text)
  const runner = ['scripts/test-runner/test.mjs', '--no-build']
  const options = { cwd, env: { PATH: `${cwd}/bin:${process.env['PATH']}` } }
  const read = (path: string): string => (existsSync(path) ? readFileSync(path, 'utf8') : '')
  const tests = (...args: ReadonlyArray<string>) => run(NODE, [...runner, ...args], options)
  return {
    write,
    tests,
    testsInCi: () => run(NODE, runner, { cwd, env: { ...options.env, CI: 'true' } }),
    realAva: (path: string) => run(NODE, ['node_modules/ava/entrypoints/cli.js', '--serial', path], options),
    runs: () => read(join(cwd, 'runs')).trim().split('\n'),
    start: (...args: ReadonlyArray<string>) => launch(NODE, [...runner, ...args], options),
    pending: async (...args: ReadonlyArray<string>) => (await tests('--resume', '--list', ...args)).text.match(/\S+/g),
    ci: () =>
      run(ownProgram(join(cwd, '.ci/run')), [], { cwd, env: { ...options.env, HSMLAB_TOOLS: join(cwd, 'tools') } }),
    daemon: async () => {
      const pid = read(join(cwd, 'daemon'))
      return pid === '' ? 'not started' : /^State:\s+[^Z\s]/m.test(read(`/proc/${pid}/status`)) ? 'running' : 'gone'
    },
  }
}

const [A, B, C] = ['packages/one/test/a.test.ts', 'packages/one/test/b.test.ts', 'packages/two/test/c.test.ts'] as const

test('--resume runs the files that failed, did not run or have a changed package, and counts the others', async (t) => {
  const { tests, runs, write, pending } = await makeRepository(t, {
    [A]: testFile('a'),
    [B]: testFile('b', "t.true(fs.existsSync('fixed'))"),
    [C]: testFile('c'),
    'test/subject/d.test.ts': testFile('d'),
  })
  const first = await tests()
  t.true(first.text.includes(`again: HSMLAB_SEED=1 npm test -- ${B}\n`), first.text)
  t.deepEqual([first.status, runs()], [1, ['a', 'b', 'c']])
  for (const path of ['fixed', 'runs', 'packages/two/src/new.ts']) await write(path, '')
  const resumed = await tests('--tier', 'all', '--resume')
  t.regex(resumed.text, / 1 files that passed earlier.*\n +1 of these passed before a change elsewhere/)
  t.regex(resumed.text, /^3 passed, 0 failed, 0 left out$/m)
  t.deepEqual([resumed.status, runs().toSorted(), await pending()], [0, ['b', 'c', 'd'], null])
})

const THROW = "throw new Error('planted')"
for (const [failure, text, expected] of [
  ['an error on import', testFile('a', '', THROW), [A]],
  ['a failed last hook', testFile('a', '', `test.after.always(() => { ${THROW} })`), [A]],
  ['a killed process', testFile('a', "process.kill(process.pid, 'SIGKILL')"), [A, B]],
  ['an unhandled rejection', testFile('a', "void Promise.reject(new Error('planted')); t.fail()"), [A, B]],
  ['a logged bug', testFile('a', "fs.writeFileSync(process.env.HSMLAB_BUG_FILE, 'planted'); t.fail()"), [A, B]],
] as const) {
  test(`after ${failure}, no file that may have caused it is stored as passed`, async (t) => {
    const { tests, pending } = await makeRepository(t, { [A]: text, [B]: testFile('b') })
    t.deepEqual([(await tests()).status, await pending()], [1, expected])
  })
}

const DROP = "await fs.promises.open('runs')"
for (const [where, body] of [
  ['the test', DROP],
  ['a program of the test', `programs.executeSync(programs.NODE, ['-e', "(async () => { ${DROP} })()"])`],
] as const) {
  test(`a file that ${where} drops while it is open fails the test`, async (t) => {
    const { tests } = await makeRepository(t, {
      [A]: testFile('a', body, `import * as programs from '@hsmlab/ports/programs';`),
    })
    const { status, text } = await tests()
    t.regex(text, /runs was dropped while it was open/)
    t.is(status, 1)
  })
}

test('a file has not passed if --match or a missing program left tests out', async (t) => {
  const files = { [A]: testFile('a'), [B]: testFile('b', "t.log('left out: no tool')") }
  const { tests, pending } = await makeRepository(t, files)
  t.regex((await tests()).text, /1 × no tool\n1 passed, 0 failed, 1 left out/)
  t.deepEqual(await pending(), [B])
  t.like(await tests('--match', 'no such title'), { status: 1, stderr: 'No test has run. Check --match.\n' })
  t.deepEqual(await pending(), [A, B])
})

test('only, skip and todo leave tests out and are counted, and CI refuses only', async (t) => {
  const { tests, testsInCi, runs } = await makeRepository(t, {
    [A]: testFile('a', '', "test.serial['only']('chosen', (t) => t.pass());"),
    [B]: testFile('b', '', "test.skip('skipped', (t) => t.fail()); test.todo('planned');"),
  })
  const { status, text } = await tests()
  t.regex(text, /2 × test\.skip.*\n +1 × test\.todo\n2 passed, 0 failed, 3 left out/)
  t.deepEqual([status, runs()], [0, ['b']])
  t.regex((await testsInCi()).text, /Remove \.only from "chosen".*^1 passed, 1 failed/ms)
})

const HOOKS = ['before', 'beforeEach', 'afterEach', 'afterEach.always', 'after', 'after.always']

/** A test file with each hook in both forms. Each step notes its context, and adds itself to it. The step named `failing` fails. */
const fileWithHooks = (failing: string): string => `import fs from 'node:fs'; import test from 'ava'
  const step = async (t, name) => {
    await null
    const passed = name.includes('afterEach') ? t.passed : ''
    fs.appendFileSync('runs', ['${failing}:', name, passed, Object.keys(t.context)].join(' ') + '\\n')
    t.context[name] = true
    t.not(name, '${failing}')
  }
  ${HOOKS.map((hook) => `test.${hook}('a title', step, '${hook}'); test.serial.${hook}((t) => step(t, 'serial ${hook}')); test.${hook}.skip(step, 'skipped')`).join('\n')}
  test('second', step, 'second')
  test.serial('first', (t) => {
    t.plan(1)
    t.teardown(() => fs.appendFileSync('runs', 'teardown\\n'))
    return step(t, 'first')
  })`

test('hooks run in the same order, with the same context and after the same failures as in ava', async (t) => {
  const failures = ['nothing', 'first', ...HOOKS]
  const pathOf = (index: number): string => `packages/one/test/${index}.test.ts`
  const { tests, realAva, runs, write, pending } = await makeRepository(t)
  for (const [index, failing] of failures.entries()) await write(pathOf(index), fileWithHooks(failing))
  await tests()
  const inPack = runs()
  t.deepEqual(await pending(), [...failures.keys()].slice(1).map(pathOf))
  await write('runs', '')
  for (const failing of failures) {
    await write('real.test.ts', fileWithHooks(failing))
    t.is((await realAva('real.test.ts')).status, failing === 'nothing' ? 0 : 1)
  }
  t.deepEqual(inPack, runs())
})

test('a feature of ava that a shared process lacks fails its file with a message', async (t) => {
  const { tests, write } = await makeRepository(t)
  const uses = [
    testFile('a', '', "test.serial['failing']('b', (t) => t.fail());"),
    testFile('a', '', 'test.macro(() => {});'),
    testFile('a', '', 'console.log(test.meta.file);'),
    testFile('a', 't.snapshot(1)'),
    testFile('a', '', 'test.beforeEach((t) => t.teardown(() => {}));'),
    testFile('a', 'test.after(() => {})'),
  ]
  for (const [index, text] of uses.entries()) await write(`packages/one/test/${index}.test.ts`, text)
  const { text } = await tests()
  for (const name of ['test.failing', 'test.macro', 'test.meta', 't.snapshot'])
    t.true(text.includes(`${name} is not supported`), text)
  t.regex(text, /not allowed in hooks.*must be declared while.*^0 passed, 6 failed/ms)
})

test('CI runs only the listed tests of a part, and fails if a title matches none', async (t) => {
  const { tests, write, pending } = await makeRepository(t, {
    'test/subject/part.long.ts': testFile('a', '', "test('another one', (t) => t.fail())"),
    'scripts/test-runner/test-tiers.mjs': tiers({ 'subject/part': ['a works'] }),
  })
  t.regex((await tests('--tier', 'long', '--ci')).text, /^2 passed, 0 failed/m)
  t.deepEqual([await pending('part', '--ci'), await pending('part')], [null, ['subject/part']])
  await write('scripts/test-runner/test-tiers.mjs', tiers({ 'subject/part': ['a works', 'a renamed test'] }))
  t.regex((await tests('part', '--ci')).text, /must match exactly one test.* 1 failed/s)
})

test('the processor time includes a process that nobody waits for', async (t) => {
  const { text } = await (await makeRepository(t)).tests('orphan')
  t.true(Number(/([\d.]+) s {2}chaos\/orphan/.exec(text)?.[1]) >= 1, text)
})

test('.ci/run runs no test after a failed check, and all tests after a failed test', async (t) => {
  const npm = (failing: string): string =>
    `#!/bin/sh\necho "$*" >>runs\necho 1 passed, 0 failed, 0 left out\n[ "$*" != '${failing}' ]`
  const files = { 'scripts/install-test-tools': '', 'packages/cli/bin/hsmlab.mjs': '', 'bin/npm': npm('run check') }
  const { ci, runs, write } = await makeRepository(t, files)
  const { status, text } = await ci()
  t.deepEqual([status, text.split('\n').at(-2), runs()], [1, '0 passed, 1 failed', ['ci', 'run check']])
  await write('bin/npm', npm('test'))
  await write('tools/oldest-node/node_modules/oldest/bin/node', '#!/bin/sh\necho v26.14.0')
  t.deepEqual([(await ci()).status, runs().slice(4)], [1, ['test', 'test', 'run test:ci -- --tier rest,long']])
})

test('--resume repeats a failed long part with its seed', async (t) => {
  const { tests, runs } = await makeRepository(t)
  for (const options of [[], ['--resume']]) t.is((await tests('passes', 'fails', ...options)).status, 1)
  t.deepEqual([runs().length, new Set(runs()).size], [3, 1])
})

test('each run of long parts has a new seed, except in CI', async (t) => {
  const { tests, runs } = await makeRepository(t)
  for (const options of [['--ci'], [], []]) await tests('passes', ...options)
  t.deepEqual([runs()[0], new Set(runs()).size], ['1', 3])
})

test('no process outlives a part that passes', async (t) => {
  const { tests, daemon } = await makeRepository(t)
  t.deepEqual([(await tests('leaks')).status, await daemon()], [0, 'gone'])
})

test('a part that exceeds its time fails, and its processes are stopped', async (t) => {
  const { tests, daemon } = await makeRepository(t)
  const { status, text } = await tests('hangs', '--timeout-factor', '0.03')
  t.regex(text, /TIMEOUT .* chaos\/hangs\n.*Stopped after 0.03 times its usual 100 s/s)
  t.is(status, 1)
  t.not(await daemon(), 'running')
})

test('no process outlives kill -9 of the runner', async (t) => {
  const { start, daemon } = await makeRepository(t)
  const runner = start('hangs')
  await until(daemon, (state) => state === 'running')
  killGroup(runner)
  t.is(await until(daemon, (state) => state !== 'running'), 'gone')
})
