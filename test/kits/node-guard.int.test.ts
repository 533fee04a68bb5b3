import test, { type ExecutionContext } from 'ava'
import { read } from '../support/repository.ts'
import { projectBesideAws, type Runner, SHELL_ENDPOINT } from './guard/beside-aws.ts'
import { controlCase, guardedCase } from './guard/template-cases.ts'

// node-guard.long.ts has all combinations.
test(...controlCase('node:test', 'an endpoint'))
test(...guardedCase('node:test', 'replaced', 'an endpoint'))
test(...guardedCase('vitest', 'cleared', 'AWS'))
test(...guardedCase('jest', 'assigned', 'an endpoint'))

const HEAD = `const assert = require('node:assert/strict')
const runner = require(typeof jest === 'undefined' ? 'node:test' : '@jest/globals')
const { isolateTests, startCluster } = require('hsmlab/testing')
const { redirected, refused, refusedBySocket } = require('./clients.cjs')
const isolate = (options) => {
  const started = startCluster(options)
  isolateTests(started, runner)
  ;(runner.afterAll ?? runner.after)(async () => (await started).stop())
  return started
}
`
const IN_ORDER = `module.exports = class {
  sort = (tests) => tests.toSorted((a, b) => a.path.localeCompare(b.path))
  cacheResults() {}
}`

/** Checks that these files pass in their order, and that the stand-in gets only the `expected` operations. */
const passes = async (t: ExecutionContext, runner: Runner, files: string[], expected: string[] = []) => {
  const project = await projectBesideAws(t, { AWS_ENDPOINT_URL: SHELL_ENDPOINT })
  if (project === undefined) return
  await project.write('in-order.cjs', IN_ORDER)
  for (const [index, text] of files.entries()) await project.write(`${index}.test.js`, text)
  const { status, text, received } = await project.runSuite(
    runner,
    ...(runner === 'jest' ? ['--testSequencer=./in-order.cjs', '--testNamePattern=^(?!deselected)'] : []),
  )
  t.deepEqual([status, received.map((line) => line.split('.').at(-1))], [0, expected], text)
  t.regex(text, /pass [1-9]|\d passed/)
}

test('a client that outlives its cluster reaches the next one', (t) =>
  passes(t, 'node:test', [
    `${HEAD}
    const { KMS } = require('@aws-sdk/client-kms')
    const kms = new KMS()
    for (const name of ['first', 'second']) runner.describe(name, () => {
      const started = isolate()
      runner.test('creates a key', async () =>
        new KMS((await started).clientConfig).describeKey({ KeyId: (await kms.createKey()).KeyMetadata.KeyId }))
    })`,
  ]))

test('a service that is not in `services` passes at all times, and children keep the variables until the last hook', (t) =>
  passes(
    t,
    'node:test',
    [
      `${HEAD}
      const saved = { ...process.env }
      const started = isolate({ services: ['kms'] })
      const early = refused['SDK 2, DynamoDB']()
      const isSteered = async () => assert.equal(process.env.AWS_ENDPOINT_URL_KMS, (await started).endpoint)
      runner.test('restores the environment', () => early.then(() => (process.env = { ...saved })))
      runner.test('has the variables again', isSteered)
      setImmediate(() => runner.after(() => refused['SDK 2, DynamoDB']().then(isSteered)))`,
    ],
    ['ListTables', 'ListTables'],
  ))

const DYNAMO_DB = "'https://dynamodb.us-east-1.amazonaws.com'"
const AFTER_THE_MOCK = `await assert.rejects(refused['SDK 2, DynamoDB'], /hsmlab does not have/)`

test('nock and msw still answer where the cluster cannot, and nothing leaves through them or after them', (t) =>
  passes(t, 'node:test', [
    `${HEAD}
    const nock = require(process.env.KIT_CLIENTS + '/nock')
    isolate()
    nock('https://kms.us-east-1.amazonaws.com').post('/').reply(200, {})
    const withoutCluster = redirected.https()
    runner.test('nock', async () => {
      await withoutCluster
      ${AFTER_THE_MOCK}
      await redirected['SDK 2']()
      nock(${DYNAMO_DB}).post('/').reply(200, { TableNames: ['a'] })
      assert.deepEqual((await refused['SDK 2, DynamoDB']()).TableNames, ['a'])
      nock.restore()
      await assert.rejects(redirected['SDK 2'], /was not sent/)
      await assert.rejects(refused.fetch)
    })`,
    `${HEAD}
    const load = require('node:module').createRequire(process.env.KIT_CLIENTS)
    const server = load('msw/node').setupServer()
    isolate()
    runner.test('msw', async () => {
      server.listen({ onUnhandledRequest: 'bypass' })
      ${AFTER_THE_MOCK}
      await assert.rejects(refused.fetch)
      server.use(load('msw').http.post(${DYNAMO_DB}, () => Response.json({ TableNames: ['a'] })))
      assert.deepEqual((await refused['SDK 2, DynamoDB']()).TableNames, ['a'])
      server.close()
      ${AFTER_THE_MOCK}
    })`,
  ]))

test("under jest, a file's mocks do not break the kit, and its guard does not affect the next file", (t) => {
  const withoutKit = `${HEAD}test('uses its own account', () => redirected['SDK 3']().then(refusedBySocket['fetch, kept']))`
  return passes(
    t,
    'jest',
    [
      read('test/kits/guard/mocks-of-jest.cjs'),
      withoutKit,
      `${HEAD}isolate(); test('deselected, so that no hook runs', () => {})`,
      withoutKit,
      `${HEAD}isolate(); test('is guarded', () => redirected['SDK 2']().then(() => assert.rejects(refusedBySocket['fetch, kept'])))`,
    ],
    Array.from({ length: 4 }, () => 'ListKeys'),
  )
})
