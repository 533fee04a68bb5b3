import { once } from 'node:events'
import { readFile, rm } from 'node:fs/promises'
import { delimiter, dirname } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { NODE, type Program } from '@hsmlab/ports/programs'
import { type Arguments, makeHome } from '../support/instance.ts'
import { filesUnder, root } from '../support/repository.ts'
import { killGroup, launch, run } from '../support/run.ts'
import { sharedOwner } from '../support/shared-instance.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { until } from '../support/until.ts'
import { followedRun } from './followed-run.ts'
import { failedIn, makeProject, missingOutput, resultsOf } from './project.ts'

const PAGE = 'docs/testing/pytest.md'
const PYTEST = ['-m', 'pytest', '-p', 'no:cacheprovider', '--tb=short']

const owner = sharedOwner(test)
let installed: Promise<string> | undefined

/** Installs the plug-in with pip, and returns the folder for PYTHONPATH. */
const install = async (python: Program): Promise<string> => {
  const { folder } = await makeHome(owner)
  const { status, text } = await run(python, ['-m', 'pip', 'install', '--no-index', '--no-deps', '-t', folder, root])
  if (status !== 0) throw new Error(text)
  return folder
}

const pytestProject = async (t: ExecutionContext, variables: NodeJS.ProcessEnv = {}) => {
  if (!hasTools(t, 'pytest with xdist', 'boto3', 'libhsmlab_pkcs11.so')) return undefined
  const python = toolOf(t, 'pytest with xdist')
  const PYTHONPATH = [await (installed ??= install(python)), toolOf(t, 'boto3')].join(delimiter)
  const project = await makeProject(t, { PYTHONPATH, ...variables })
  return {
    ...project,
    python,
    pytest: (...args: Arguments) => project.run(python, ...PYTEST, ...args),
    results: async () => resultsOf(await readFile(project.file('junit.xml'), 'utf8')),
  }
}

/** Records the processes that import it, and whether they have an instance. */
const CONFTEST = `import os, boto3
boto3.client("kms"), os.environ["HSMLAB_PKCS11_MODULE"]
with open("imports", "a") as file:
    print(os.environ.get("PYTEST_XDIST_WORKER", "main"), os.path.exists(os.environ["HSMLAB_DATA"]), file=file)
`

test.serial('the suite of the manual runs with two workers, and a profile counts the calls of both', async (t) => {
  const project = await pytestProject(t)
  if (project === undefined) return
  await project.writeFilesOf(PAGE)
  await project.write('conftest.py', CONFTEST)
  const { status, text, countOf } = await project.profile(
    project.python,
    ...PYTEST,
    '--hsmlab',
    '-n2',
    '--junitxml=junit.xml',
  )
  t.is(status, 1, text)
  t.is(missingOutput(PAGE, 'pytest --hsmlab -n 2 test_orders.py', text), undefined, text)
  t.regex((await project.results())['test_this_one_is_refused'] ?? '', /Fix: +Enable it with/)
  t.deepEqual([countOf('kms:Encrypt'), countOf('kms:Decrypt'), countOf('kms:ScheduleKeyDeletion')], [2, 2, 1])
  const imports = (await readFile(project.file('imports'), 'utf8')).trim().split('\n')
  t.deepEqual(imports.toSorted(), ['gw0 True', 'gw1 True', 'main False'])
  t.deepEqual([project.strayRequests(), await project.instanceFolders()], [0, []])
})

test.serial('the first test of the manual fails without its retry', async (t) => {
  const project = await pytestProject(t)
  if (project === undefined) return
  await project.writeFilesOf(PAGE)
  await project.removeRetry('test_orders.py')
  t.regex(
    (await project.pytest('--hsmlab', '-k', 'survives')).text,
    /kms:Decrypt: KMSInvalidStateException.*1 failed, 2 deselected/s,
  )
})

test.serial('each test gets a fresh cluster with the shared keys, and a failure gets its own refusals', async (t) => {
  const project = await pytestProject(t)
  if (project === undefined) return
  await project.copy('test/kits/python/test_lifecycle.py')
  await project.write('pytest.ini', '[pytest]\naddopts = --hsmlab --strict-markers\nhsmlab_options = --mode NON_FIPS\n')
  const { text } = await project.pytest('--junitxml=junit.xml')
  const results = await project.results()
  const expected = Object.keys(results).filter((name) => name.startsWith('test_fails_'))
  t.deepEqual(failedIn(results), expected.toSorted(), text)
  t.regex(results['test_fails_with_pkcs11'] ?? '', /refused 1 call:.*C_Login: CKR_PIN_INCORRECT/s)
  t.regex(results['test_fails_in_a_fixture'] ?? '', /refused 1 call:.*Cause: [^\n]*alias\/of-a-fixture/s)
  t.regex(results['test_fails_in_a_session_fixture'] ?? '', /refused 1 call:.*alias\/of-a-session-fixture/s)
  t.notRegex(results['test_fails_without_a_refusal'] ?? '', /- hsmlab -/)
  for (const name of ['test_fails_if_the_instance_dies', 'test_fails_without_an_instance'])
    t.regex(results[name] ?? '', /has stopped with the exit code 1.*killed by SIGKILL/s)
  t.deepEqual([project.strayRequests(), await project.instanceFolders()], [0, []])
})

test.serial('the faults, keys and clock jumps of a fixture last for its scope, and no longer', async (t) => {
  const project = await pytestProject(t)
  if (project === undefined) return
  await project.copy('test/kits/python/test_scopes.py')
  const { status, text } = await project.pytest('--hsmlab')
  t.is(status, 0, text)
})

test.serial(
  'a run is told of each test or shared group before its own fixtures, and HSMLAB_TEST selects one',
  async (t) => {
    const project = await pytestProject(t)
    if (project === undefined) return
    await project.copy('test/kits/python/test_units.py')
    const suite = await followedRun(t, project)
    const pytest = (variables: NodeJS.ProcessEnv, ...args: Arguments) =>
      suite(variables, project.python, ...PYTEST, '--hsmlab', ...args)
    const sized = (size: number) => [`begin test_units.py::test_sizes[${size}]`, 'test fixture', `size ${size}`]
    const wide = ['session fixture', 'module fixture']
    const shared = ['begin test_units.py::TestShared', 'class fixture', 'first', 'second']

    // As in a search, the suite must do without xdist's workers.
    const all = await pytest({ HSMLAB_RUN_IN_TURN: 'true' }, '-n2')
    t.deepEqual(all.steps.slice(0, -1), [...wide, ...sized(1), ...sized(2), ...shared], all.text)
    t.regex(all.steps.at(-1) ?? '', /^begin test_units\.py::test_fails_with_a_long_name\[x+\.{3}[\da-f]{16}$/)
    const group = await pytest({ HSMLAB_TEST: 'test_units.py::TestShared' })
    t.deepEqual([group.status, group.steps], [0, shared], group.text)
    const one = await pytest({ HSMLAB_TEST: 'test_units.py::test_sizes[2]' }, '-n1')
    t.deepEqual([one.status, one.steps], [0, [...wide, ...sized(2)]], one.text)
    t.regex(one.text, /= 1 passed/)
  },
)

test.serial('the conftest.py of the example runs and names only the test of HSMLAB_TEST', async (t) => {
  const project = await pytestProject(t)
  if (project === undefined) return
  await project.copy('examples/pytest/conftest.py')
  await project.write('test_two.py', 'def test_fails(): assert False\ndef test_passes(): pass\n')
  const suite = await followedRun(t, project)
  const result = await suite({ HSMLAB_TEST: 'test_two.py::test_passes' }, project.python, ...PYTEST)
  t.deepEqual([result.status, result.steps], [0, ['begin test_two.py::test_passes']], result.text)
})

test.serial('no instance starts for --collect-only, or for a project without --hsmlab', async (t) => {
  const project = await pytestProject(t)
  if (project === undefined) return
  await project.writeFilesOf(PAGE)
  await project.write('conftest.py', CONFTEST)
  const collected = await project.pytest('--hsmlab', '--collect-only', '-o', 'hsmlab_command=./missing')
  t.regex(collected.text, /3 tests collected/)

  const other = await pytestProject(t, { AWS_PROFILE: 'default' })
  await other?.writeFilesOf(PAGE)
  await other?.write(
    'test_other.py',
    'import os\ndef test_plain(): assert os.environ["AWS_PROFILE"] == "default"\ndef test_asks(hsmlab): pass\n',
  )
  t.regex(
    (await other?.pytest())?.text ?? '',
    /needs the option --hsmlab.*: pytest --hsmlab test_other\.py\n.*1 passed, 3 skipped, 1 error/s,
  )
})

test.serial('the collection leaves out the folder of an instance when TMPDIR is inside the project', async (t) => {
  const project = await pytestProject(t, { TMPDIR: 'build-files' })
  if (project === undefined) return
  await project.write('build-files/hsmlab-run-tests/test_own.py', 'def test_own(): pass\n')
  await project.write(
    'conftest.py',
    'import os, pathlib\npathlib.Path(os.environ["HSMLAB_DATA"], "test_inside.py").write_text("assert False")\n',
  )
  t.regex((await project.pytest('--hsmlab')).text, /= 1 passed/)
})

test.serial('a start that fails is reported with its cause, also by workers', async (t) => {
  const project = await pytestProject(t, { PATH: dirname(NODE) })
  if (project === undefined) return
  await project.write('test_plain.py', 'def test_plain(): pass\n')
  const refused = await project.pytest('--hsmlab', '-n1', '-o', 'hsmlab_options=--fixtures missing.yaml')
  t.not(refused.status, 0)
  t.regex(refused.text, /hsmlab did not start\. .*missing\.yaml/)
  await rm(project.file('node_modules'), { recursive: true })
  const env = { ...project.env, PATH: project.folder }
  const missing = await run(project.python, [...PYTEST, '--hsmlab'], { cwd: project.folder, env })
  t.is(missing.status, 4)
  t.regex(missing.text, /^ERROR: The command hsmlab is neither in node_modules/)
})

const startWaiting = async (t: ExecutionContext, variables: NodeJS.ProcessEnv) => {
  const project = await pytestProject(t, variables)
  if (project === undefined) return undefined
  await project.copy('test/kits/python/test_waits.py')
  const child = launch(project.python, [...PYTEST, '--hsmlab', '-s'], { cwd: project.folder, env: project.env })
  t.teardown(() => killGroup(child))
  let output = ''
  child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()))
  await until(
    async () => output,
    (text) => text.includes('waiting'),
  )
  t.is((await project.instanceFolders()).length, 1)
  return { ...project, child, output: () => output }
}

test.serial('after Ctrl-C, the fixtures clean up before the instance stops', async (t) => {
  const waiting = await startWaiting(t, {})
  if (waiting?.child.pid === undefined) return
  process.kill(-waiting.child.pid, 'SIGINT')
  await once(waiting.child, 'close')
  t.regex(waiting.output(), /cleaned up in a cluster that is ACTIVE/)
  t.deepEqual(await waiting.instanceFolders(), [])
})

test.serial('the instance stops after kill -9 of pytest, even if a forked child lives on', async (t) => {
  const waiting = await startWaiting(t, { FORKS: '1' })
  if (waiting === undefined) return
  waiting.child.kill('SIGKILL')
  t.deepEqual(await until(waiting.instanceFolders, (folders) => folders.length === 0), [])
})

test('pyflakes accepts the plug-in and the Python examples', async (t) => {
  if (!hasTools(t, 'pyflakes3')) return
  const files = ['packages/testing/pytest', 'examples/probe', 'examples/pytest', 'test/kits'].flatMap(filesUnder)
  const python = files.filter((path) => path.endsWith('.py'))
  const { status, text } = await run(toolOf(t, 'pyflakes3'), python, { cwd: root })
  t.is(status, 0, text)
})
