import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin, makeHome, type Arguments } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { example, NODE_TEST } from './examples-setup.ts'

/** Runs a command under `hsmlab run`, asserts that it succeeds, and returns its output. */
const underHsmlab = async (t: ExecutionContext, more: NodeJS.ProcessEnv, ...command: Arguments): Promise<string> => {
  const { folder } = await makeHome(t)
  const options = { cwd: folder, env: { ...process.env, ...more } }
  const { status, text } = await run(NODE, [bin('hsmlab'), 'run', '--', ...command], options)
  t.is(status, 0, text)
  return text
}

test.serial('the example for node:test passes', async (t) => {
  t.regex(await underHsmlab(t, {}, NODE, ...NODE_TEST, example('node-test/kms.test.js')), /^# pass 4$/m)
})

test.serial('the example for pytest passes', async (t) => {
  if (!hasTools(t, 'pytest with PyKCS11', 'boto3', 'libhsmlab_pkcs11.so')) return
  const env = { PYTHONPATH: toolOf(t, 'boto3'), PYTHONDONTWRITEBYTECODE: '1' }
  const pytest = [toolOf(t, 'pytest with PyKCS11'), '-m', 'pytest', '-p', 'no:cacheprovider', example('pytest')]
  t.regex(await underHsmlab(t, env, ...pytest), /= 5 passed/)
})

test.serial('the example for JUnit 5 passes', async (t) => {
  if (!hasTools(t, 'junit5', 'cloudhsm-jce.jar')) return
  t.regex(await underHsmlab(t, { HSMLAB: bin('hsmlab') }, example('junit/run')), / 4 tests successful/)
})
