import { readFile } from 'node:fs/promises'
import { delimiter, join } from 'node:path'
import type { ExecutionContext } from 'ava'
import type { Arguments } from '../support/instance.ts'
import { ownNetwork } from '../support/own-network.ts'
import { read, root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf, type ToolName } from '../support/tools.ts'
import { makeProject } from './project.ts'

export const SUITES = 'test/kits/python/guard'

/** A Python, and the folders for its PYTHONPATH. */
export type Python = readonly [ToolName, ...ToolName[]]
/** Its botocore ignores the endpoint variables. */
export const OLD_PYTHON: Python = ['pytest with xdist', 'boto3']
export const NEW_PYTHON: Python = ['pytest with mocks']

const PROFILE = 'region = us-east-1\nmax_attempts = 1\naws_access_key_id = AKIAOFTHEUSER\naws_secret_access_key = x\n'

/** A project whose commands run in a network with loopback only. stand_in.py serves the ports of its shell's settings. */
export const guardedProject = async (t: ExecutionContext, tools: Python) => {
  if (!hasTools(t, 'root', 'busybox', ...tools)) return undefined
  const [project, enter] = [await makeProject(t), await ownNetwork(t, toolOf(t, 'busybox'))]
  const folders = tools.slice(1).map((name) => toolOf(t, name))
  await project.copy(`${SUITES}/stand_in.py`, `${SUITES}/sitecustomize.py`)
  await project.write(
    '.aws/config',
    `[default]\n${PROFILE}[profile gateway]\n${PROFILE}endpoint_url = http://127.0.0.1:4567\n[profile remote]\nendpoint_url = http://gateway.test:4567\n`,
  )
  const env = {
    PATH: project.env['PATH'],
    TMPDIR: project.env['TMPDIR'],
    HOME: project.folder,
    PYTHONPATH: [project.folder, join(root, 'packages/testing/pytest'), ...folders].join(delimiter),
    PYTHONDONTWRITEBYTECODE: '1',
    PYTEST_PLUGINS: 'pytest_hsmlab.plugin',
    AWS_EC2_METADATA_DISABLED: 'true',
    AWS_ENDPOINT_URL: 'http://127.0.0.1:4566',
    AWS_ENDPOINT_URL_SQS: 'http://127.0.0.1:4568',
    HTTP_PROXY: 'http://127.0.0.1:3128',
    HTTPS_PROXY: 'http://127.0.0.1:3128',
  }
  const linesOf = async (name: string) => (await readFile(project.file(name), 'utf8')).split('\n').slice(0, -1)
  const python = async (...args: Arguments) => {
    const program = toolOf(t, tools[0])
    const result = await run(...enter(program, ['stand_in.py', program, ...args]), { cwd: project.folder, env })
    return { ...result, received: await linesOf('received') }
  }
  return {
    ...project,
    env,
    linesOf,
    python,
    pytest: (...args: Arguments) => python('-m', 'pytest', '--tb=short', ...args),
  }
}

/** Arguments of `mock.patch.dict(os.environ)`. */
const changesOf = (shell: NodeJS.ProcessEnv) => {
  const only = (values: NodeJS.ProcessEnv) => ({
    clear: true,
    values: { HOME: shell['HOME'], AWS_EC2_METADATA_DISABLED: 'true', ...values },
  })
  return {
    none: {},
    cleared: only({}),
    restored: only(shell),
    profile: only({ AWS_PROFILE: 'gateway' }),
    fips: only({ AWS_USE_FIPS_ENDPOINT: 'true', AWS_USE_DUALSTACK_ENDPOINT: 'true' }),
    endpoint: { values: { AWS_ENDPOINT_URL_KMS: 'https://vpce-1.kms.us-east-1.vpce.amazonaws.com' } },
  }
}

const LATE = ['late timer', 'atexit']
const OF_A_PROCESS = ['import', 'configure', 'sessionstart', 'sessionfinish', 'unconfigure', ...LATE]
const SCOPES = ['session', 'package', 'module', 'class', 'function']
const OF_A_TEST = [
  'runtest_setup',
  'runtest_teardown',
  ...SCOPES.flatMap((scope) => [`${scope} set-up`, `${scope} teardown`]),
]

/** `runner` is the process that runs the tests. */
export const MODES = {
  'one process': { args: [], processes: ['main'], runner: 'main' },
  xdist: { args: ['-n1'], processes: ['main', 'gw0'], runner: 'gw0' },
  '--collect-only': { args: ['--collect-only'], processes: ['main'], runner: undefined },
}

type Call = Readonly<Record<'process' | 'moment' | 'change' | 'outcome', string>>

const runMoments = async (t: ExecutionContext, tools: Python, ...args: Arguments) => {
  const project = await guardedProject(t, tools)
  if (project === undefined) return undefined
  await project.copy('examples/init/test_hsmlab.py')
  await project.write('test_plain.py', 'def test_plain(): pass\n')
  await project.write('conftest.py', read(`${SUITES}/moments.py`))
  await project.write('changes.json', JSON.stringify(changesOf(project.env)))
  const result = await project.pytest(...args)
  t.is(result.status, 0, result.text)
  return { ...result, calls: (await project.linesOf('outcomes')).map((line) => JSON.parse(line) as Call) }
}

const CHANGES = Object.keys(changesOf({}))

/** Each call of init's template must reach the cluster, or be refused with the cause of its moment. */
export const checkMoments = async (t: ExecutionContext, tools: Python, mode: (typeof MODES)[keyof typeof MODES]) => {
  const result = await runMoments(t, tools, '--hsmlab', 'test_hsmlab.py', ...mode.args)
  if (result === undefined) return
  t.deepEqual(result.received, [])
  for (const process of mode.processes) {
    const isRunner = process === mode.runner
    for (const moment of [...OF_A_PROCESS, ...(isRunner ? OF_A_TEST : [])]) {
      const calls: ReadonlyArray<Call> = result.calls.filter(
        (call) => call.process === process && call.moment === moment,
      )
      t.deepEqual(
        calls.map(({ change }) => change),
        CHANGES,
        `${process}, ${moment}`,
      )
      const ofRunner = LATE.includes(moment) ? /^HsmlabError: .*has stopped/ : /^encrypted$/
      for (const call of calls)
        t.regex(call.outcome, isRunner ? ofRunner : /^HsmlabError: .*has no cluster/, JSON.stringify(call))
    }
  }
}

/** Without the kit, the stand-in must receive each of those calls. */
export const checkControl = async (t: ExecutionContext, tools: Python) => {
  const result = await runMoments(t, tools, 'test_plain.py')
  if (result !== undefined) t.is(result.received.length, (OF_A_PROCESS.length + OF_A_TEST.length) * CHANGES.length)
}

export const checkRequestsAndPatches = async (t: ExecutionContext, tools: Python) => {
  const project = await guardedProject(t, tools)
  if (project === undefined) return
  await project.copy(`${SUITES}/test_requests.py`, `${SUITES}/test_patches.py`)
  const { text, received } = await project.pytest('--hsmlab')
  t.regex(text, /could not check this test.*no JSON.*= 1 failed, \d+ passed in/s)
  t.deepEqual(received, ['own', 'sqs', 'variable', 'file', 'file'])
}
