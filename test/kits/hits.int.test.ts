import { join } from 'node:path'
import test from 'ava'
import { NODE, SH } from '@hsmlab/ports/programs'
import { read, root } from '../support/repository.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { compile, launcher } from './junit-setup.ts'
import { makeProject } from './project.ts'

const SUGGESTION = /did you mean ThrottlingException/
const OUTAGE = /1 fault hit no call\.\s+- kill-az/

test('pytest checks the fault of a fixture at the end of its scope, and redirects a client from before the start', async (t) => {
  if (!hasTools(t, 'pytest with PyKCS11', 'boto3')) return
  const project = await makeProject(t, {
    PYTHONPATH: `${join(root, 'packages/testing/pytest')}:${toolOf(t, 'boto3')}`,
    AWS_PROFILE: undefined,
  })
  await project.copy('test/kits/python/test_hits.py')
  await project.write('hsmlab.yaml', 'require-hit: true')
  const client =
    'boto3.client("kms", "us-east-1", endpoint_url=os.environ["AWS_ENDPOINT_URL"], aws_access_key_id="a", aws_secret_access_key="b")'
  await project.write('conftest.py', `import boto3, os\nearly = ${client}\npytest_plugins = ["pytest_hsmlab.plugin"]\n`)
  const { text } = await project.run(toolOf(t, 'pytest with PyKCS11'), '-B', '-m', 'pytest', '--hsmlab')
  for (const part of [/= 7 passed, 1 skipped, .*1 error/, OUTAGE, /None of these calls used the HSMs/, SUGGESTION])
    t.regex(text, part)
  t.is(project.strayRequests(), 0)
})

test('JUnit checks the fault of a class at its end, and sets its properties from before a static client until the exit', async (t) => {
  if (!hasTools(t, 'junit5', 'cloudhsm-jce.jar')) return
  const project = await makeProject(t)
  await project.copy('test/kits/java/HitsTest.java')
  await compile(t, project, 'HitsTest.java')
  const { text } = await project.run(toolOf(t, 'java'), '-Dhsmlab.options=--require-hit', ...launcher('HitsTest'))
  for (const part of [/ 2 tests successful/, / 1 containers failed/, OUTAGE, SUGGESTION, /kept at exit: true/])
    t.regex(text, part)
})

const NODE_SUITE = `import assert from 'node:assert/strict'
import * as runner from 'node:test'
import { isolateTests, startCluster } from 'hsmlab/testing'
const cluster = await startCluster({ requireHit: true })
await cluster.checkpoint()
await cluster.inject({ fault: 'call', function: 'C_Login', error: 'CKR_DEVICE_ERROR' })
await cluster.login()
await assert.rejects(cluster.reset(), /hsm.login \\(1\\)\\s+The client of cluster.login\\(\\) does not use PKCS#11/)
const { beforeAll } = isolateTests(cluster, runner)
runner.describe('is hit', () => {
  beforeAll(() => cluster.inject({ fault: 'slow-hsm', place: 'us-east-1a', millis: 1 }))
  runner.test('expects no call', async () => {
    await cluster.inject({ fault: 'aws', action: 'kms:*', error: 'ThrotlingException' })
    await cluster.inject({ fault: 'disk-slow', place: 'audit', millis: 1 })
    assert.deepEqual(await cluster.missedFaults(), ['aws kms:* --error ThrotlingException', 'disk-slow audit --millis 1'])
  })
  runner.test('logs in', () => cluster.login())
})
runner.describe('is missed', () => {
  beforeAll(() => cluster.inject({ fault: 'kill-az', zone: 'us-east-1a' }))
  runner.test('makes no call', () => {})
})`

test('the Node kit checks the fault of a block at its end, and that of a plain suite at its reset', async (t) => {
  const project = await makeProject(t)
  await project.write('suite.mjs', NODE_SUITE)
  const { status, text } = await project.run(NODE, '--test-reporter=tap', 'suite.mjs')
  for (const part of [/^ok 1 - is hit/m, /^not ok 2 - is missed/m, OUTAGE, SUGGESTION]) t.regex(text, part)
  t.is(status, 1)
})

const KILLING_SUITE = `import assert from 'node:assert/strict'
import * as runner from 'node:test'
import { isolateTests, startCluster } from 'hsmlab/testing'
const cluster = await startCluster({ requireHit: true })
isolateTests(cluster, runner)
runner.after(() => cluster.stop())
for (const service of ['region', 'controller', 'audit-sink'])
  runner.test(service, async () => {
    await cluster.inject({ fault: 'kill-service', service })
    await cluster.login()
  })
runner.test('client-proxy', async () => {
  const hsm = await cluster.login()
  await cluster.inject({ fault: 'kill-service', service: 'client-proxy' })
  await assert.rejects(hsm.random(1), /kill of the client proxy/)
  await assert.rejects(cluster.login(), { code: 'ServiceAway' })
  await cluster.heal()
  await cluster.login()
})`

test('a test of the Node kit passes while a service is killed, and the next test has that service again', async (t) => {
  const project = await makeProject(t)
  await project.write('suite.mjs', KILLING_SUITE)
  const { status, text } = await project.run(NODE, '--test-reporter=tap', 'suite.mjs')
  t.is(status, 0, text)
  t.regex(text, /^# pass 4$/m)
})

test('the recipe for Go fails a test whose fault hits nothing', async (t) => {
  if (!hasTools(t, 'go')) return
  const project = await makeProject(t, { GO: toolOf(t, 'go') })
  await project.copy('examples/go/go.mod', 'examples/go/hsmlab_test.go')
  await project.write('kms_test.go', read('examples/go/kms_test.go').replace('kms:Encrypt', 'kms:Decrypt'))
  await project.write('hsmlab.yaml', 'require-hit: true')
  const { text } = await project.run(SH, '-c', 'PATH=$PWD/node_modules/.bin:$PATH "$GO" test -tags hsmlab -vet=off')
  t.deepEqual(text.match(/--- FAIL: \w+/g), ['--- FAIL: TestEncryptionSurvivesAFailedCall'], text)
  t.regex(text, /hit no call/)
})
