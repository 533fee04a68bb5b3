import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { followGuide } from './guide-setup.ts'

/** Only a signature in the file's own cluster fails when that cluster has lost its zones. Each test follows a reset. */
const suite = (name: string, header: string): string => `
${header}
const { execFileSync } = require('node:child_process')
const { createPrivateKey, sign, verify } = require('node:crypto')
const { readFileSync } = require('node:fs')
const { ok, throws } = require('node:assert')
const { isolateTests, startCluster } = require('hsmlab/testing')

const started = startCluster()
const { beforeAll } = isolateTests(started, runner)
const data = Buffer.from('data')
const makeKey = async (label) => {
  execFileSync('sh', ['make-key.sh', label], { env: (await started).environment })
  return { key: createPrivateKey(readFileSync(label + '.key')), publicKey: readFileSync(label + '.pub') }
}
const signs = ({ key, publicKey }) => ok(verify('sha256', data, publicKey, sign('sha256', data, key)))
let lasting, earlier
beforeAll(async () => signs((lasting = await makeKey('${name}-lasting'))))
for (const round of [1, 2]) {
  runner.test('round ' + round, async () => {
    const cluster = await started
    const fresh = await makeKey('${name}')
    if (earlier) throws(() => signs(earlier), /CloudHSM cannot sign/)
    signs(lasting)
    signs((earlier = fresh))
    for (const zone of 'abc') await cluster.inject({ fault: 'kill-az', zone: cluster.region + zone })
    throws(() => signs(fresh), /CloudHSM cannot sign/)
  })
}
`

const REQUIRE = "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url)"

test("the provider follows each file's cluster through resets, although the shell names another instance", async (t) => {
  if (!hasTools(t, 'vitest', 'jest')) return
  const project = await followGuide(t, await startInstance(t), ['Test with the kit'])
  if (project === undefined) return
  const headers = {
    'node.test.cjs': "const runner = require('node:test')",
    'vitest.test.mjs': `import * as runner from 'vitest'; ${REQUIRE}`,
    'jest.test.js': "const runner = require('@jest/globals')",
  }
  for (const [ending, header] of Object.entries(headers)) {
    for (const name of [`a.${ending}`, `b.${ending}`]) await writeFile(join(project.folder, name), suite(name, header))
  }
  await writeFile(join(project.folder, 'package.json'), '{ "jest": { "transform": {} } }')
  const options = 'export NO_COLOR=1 NODE_OPTIONS=--openssl-config=$PWD/hsm.cnf; node'
  const [vitest, jest] = [toolOf(t, 'vitest'), toolOf(t, 'jest')]
  const commands = [
    ['node --openssl-config=hsm.cnf --test --test-concurrency=2 ?.node.test.cjs', /pass 4/],
    [`unset HSMLAB_DATA; ${options} --test a.node.test.cjs`, /pass 2/],
    [`${options} '${vitest}' run vitest.test --maxWorkers=2 --testTimeout=90000`, /4 passed/],
    // One process uses two clusters in turn.
    [`${options} '${jest}' jest.test --runInBand --testTimeout=90000`, /4 passed/],
  ] as const
  for (const [command, passed] of commands) {
    const { status, text } = await project.type(command)
    t.is(status, 0, `${command}\n${text}`)
    t.regex(text, passed)
  }
})
