import { join } from 'node:path'
import test from 'ava'
import type { Profile } from '@hsmlab/profile'
import { newerOpenssl } from '../openssl/newer-openssl.ts'
import { privateHome } from '../own-program/private-home.ts'
import { registerProvider } from '../support/java-security.ts'
import { ownAddress } from '../support/network.ts'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { hasTools, toolOf } from '../support/tools.ts'

/** The installed client reaches a strict instance over the network, as AWS's client reaches its HSMs. */

const SCRIPT = join(root, 'test/install/guide-procedures.sh')
const OPENSSL = ['bash', 'openssl', 'libcloudhsm_openssl_engine.so', 'libcloudhsm_openssl_provider.so'] as const
const JAVA = ['cloudhsm-jce.jar', 'keytool', 'jarsigner'] as const

const address = ownAddress()
const instance = shareInstance(test, { args: ['--strict', '--capacity', 'hsm2m.medium', '--listen', address] })

/** The first procedure configures the client for the others. */
const PROCEDURES = [
  'configure_tools',
  'openssl_engine',
  'openssl_provider',
  'keytool_and_jarsigner',
  'jsse_key_store',
  'java_throttling',
]

for (const procedure of PROCEDURES) {
  test.serial(`the guide's procedure ${procedure} works with the installed client`, async (t) => {
    if (!hasTools(t, ...OPENSSL, ...JAVA, 'trixie')) return
    const home = await instance()
    const client = home.file('opt/cloudhsm')
    t.like(await home.hsmlab('install-client', '--prefix', client), { status: 0 })
    const env = {
      PATH: process.env['PATH'],
      NEWER_OPENSSL: await newerOpenssl(toolOf(t, 'trixie'), home.file('newer')),
      CLIENT: client,
      ADDRESS: address,
      ENDPOINT: home.ready.endpoint,
      CLUSTER_ID: home.ready.clusters[0]?.clusterId,
      CA: join(home.data, 'customerCA.crt'),
      OPENSSL_ENGINES: join(client, 'engines'),
      OPENSSL_MODULES: join(client, 'lib'),
      JAVA_TOOL_OPTIONS: await registerProvider(home),
    }
    const { status, text } = await run(toolOf(t, 'bash'), [SCRIPT, procedure], { cwd: home.folder, env })
    t.is(status, 0, text)
  })
}

test.serial('a profile reports OAEP in the engine and ECDSA with SHA-1', async (t) => {
  if (!hasTools(t, ...OPENSSL)) return
  const home = await privateHome(t)
  const script = `${PROGRAMS_ON_PATH}
    export CLIENT=$PWD/client OPENSSL_ENGINES=$PWD/client/engines
    hsmlab install-client --prefix "$CLIENT" && bash '${SCRIPT}' known_issues`
  const result = await home.hsmlab('run', '--no-strict', '--profile', '--json', '--', 'sh', '-c', script)
  t.is(result.status, 0, result.text)
  const profile = JSON.parse(result.stderr.trim().split('\n').at(-1) ?? '') as Profile
  const warnings = profile.verdict === 'warnings' ? profile.warnings.filter(({ rule }) => rule === 'not-strict') : []
  t.is(warnings.length, 2)
  for (const text of [/RSA-OAEP/, /weaker than the curve/]) t.regex(JSON.stringify(warnings), text)
})
