import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { createCa, issueServerCertificate } from '@hsmlab/adapter-node'
import { NODE } from '@hsmlab/ports/programs'
import { bin, exportsOf, type Instance, startInstance, up } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'

/** The environment that `hsmlab env` produces in a shell that starts with only `before`. */
const shellOf = async ({ data }: Instance, before: NodeJS.ProcessEnv, ...args: ReadonlyArray<string>) => {
  const { PATH, HOME } = process.env
  const env = { PATH, HOME, ...before }
  return { ...env, ...exportsOf((await run(NODE, [bin('hsmlab'), 'env', '--data', data, ...args], { env })).text) }
}

test('the endpoint serves HTTPS on the same port, and OpenSSL trusts it through hsmlab env, even after a restart', async (t) => {
  if (!hasTools(t, 'openssl')) return
  const instance = await startInstance(t, { permanent: true, args: ['--empty'] })
  const env: NodeJS.ProcessEnv = await shellOf(instance, { SSL_CERT_DIR: '/of/the/user' })
  t.regex(env['SSL_CERT_DIR'] ?? '', /^\/.*:\/of\/the\/user$/)
  t.is(env['AWS_CA_BUNDLE'], undefined)
  await instance.stop()
  const { host } = new URL((await up(t, instance, '--empty')).ready.endpoint)
  for (const name of [
    ['-verify_ip', '127.0.0.1'],
    ['-verify_hostname', 'localhost'],
  ]) {
    const { text } = await run(toolOf(t, 'openssl'), ['s_client', '-connect', host, ...name], { env })
    t.regex(text, /Verify return code: 0 \(ok\)/)
  }
})

test("with --https the AWS CLI and Node use HTTPS, and the user's own CAs remain trusted", async (t) => {
  if (!hasTools(t, 'aws')) return
  const instance = await startInstance(t, { args: ['--empty'] })
  const own = createCa('of a company', Date.now() * 1000).certificate
  writeFileSync(instance.file('own.pem'), own)
  const before = { AWS_CA_BUNDLE: instance.file('own.pem'), NODE_EXTRA_CA_CERTS: instance.file('own.pem') }
  const env: NodeJS.ProcessEnv = await shellOf(instance, before, '--https')
  const endpoint = instance.ready.endpoint.replace('http', 'https')
  t.is(env['AWS_ENDPOINT_URL'], endpoint)
  for (const name of Object.keys(before)) t.true(readFileSync(env[name] ?? '', 'utf8').includes(own), name)
  t.deepEqual(await shellOf(instance, env, '--https'), env, 'a second time changes nothing')
  const created = await run(toolOf(t, 'aws'), ['--endpoint-url', endpoint, 'kms', 'create-key'], { env })
  t.regex(created.text, /"KeyState": "Enabled"/)
  t.is(
    (
      await run(NODE, ['-p', `fetch('${endpoint}/health').then(({ status }) => console.log(status)), ''`], { env })
    ).text.trim(),
    '200',
  )
  t.notRegex((await instance.hsmlab('env', '--format', 'dotenv')).text, /SSL_CERT_DIR|CA_BUNDLE/)
})

test("a shell of hsmlab env trusts the CA's key only for the endpoint's names, also on a data folder of 1.0.0", async (t) => {
  if (!hasTools(t, 'openssl')) return
  const instance = await startInstance(t, { permanent: true, args: ['--empty'] })
  await instance.stop()
  const path = join(instance.data, 'services/region/endpoint-ca.json')
  const unlimited = createCa('hsmlab endpoint of 1.0.0', Date.now() * 1000)
  writeFileSync(path, JSON.stringify(unlimited))
  await up(t, instance, '--empty')
  const env = await shellOf(instance, {})
  const isTrusted = async (ca: typeof unlimited, host: string, purpose = 'sslserver') => {
    const input = issueServerCertificate(ca, [host], Date.now() * 1000).certificate
    return (await run(toolOf(t, 'openssl'), ['verify', '-purpose', purpose], { env, input })).status === 0
  }
  const ca = JSON.parse(readFileSync(path, 'utf8'))
  for (const host of ['localhost', 'bucket.s3.localhost', 'region', '127.0.0.1', '::1'])
    t.true(await isTrusted(ca, host), host)
  for (const host of ['bank.example', 'www.region', 'notlocalhost', '192.0.2.1', '2001:db8::1'])
    t.false(await isTrusted(ca, host), host)
  t.false(await isTrusted(ca, 'localhost', 'sslclient'))
  t.false(await isTrusted(unlimited, 'localhost'))
})
