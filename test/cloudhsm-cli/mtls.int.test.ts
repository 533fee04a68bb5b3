import { readFile, writeFile } from 'node:fs/promises'
import test from 'ava'
import { hsmsOf, replaceHsm } from '../support/cluster.ts'
import { ownAddress, remotePrograms } from '../support/network.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { PIN, startInstance, type Arguments } from '../support/instance.ts'
import { openPrompt, type Prompt } from '../support/prompt.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

const login = ({ run: type }: Prompt) => type('login --username admin --role admin', ['Enter password: ', 'password1'])

test.serial('with mTLS enforced, HSMs accept only clients with a certificate from the customer', async (t) => {
  const opensslPath = requireTool(t, 'openssl')
  const address = ownAddress()
  const instance = await startInstance(t, { args: ['--listen', address] })
  const { file, folder } = instance
  const prompt = await openPrompt(t, instance)
  const programs = systemPrograms(t, instance)
  if (opensslPath === undefined || prompt === undefined || programs === undefined) return
  const openssl = async (...args: Arguments): Promise<void> => {
    const { status, text } = await run(opensslPath, args, { cwd: folder })
    t.is(status, 0, text)
  }
  const pair = ['-newkey', 'rsa:2048', '-nodes']
  await openssl('req', '-x509', ...pair, '-keyout', 'ca.key', '-subj', '/CN=clients', '-days', '30', '-out', 'ca.crt')
  await openssl('req', ...pair, '-keyout', 'client.key', '-subj', '/CN=a client', '-out', 'client.csr')
  await writeFile(file('client.ext'), 'extendedKeyUsage=clientAuth\nkeyUsage=digitalSignature\n')
  const issue = ['x509', '-req', '-in', 'client.csr', '-CA', 'ca.crt', '-CAkey', 'ca.key', '-CAcreateserial']
  await openssl(...issue, '-days', '30', '-extfile', 'client.ext', '-out', 'client.crt')

  await login(prompt)
  const anchor = {
    'certificate-reference': '0x01',
    certificate: await readFile(file('ca.crt'), 'utf8'),
    'cluster-coverage': 'full',
  }
  const registered = await prompt.run(`cluster mtls register-trust-anchor --path ${file('ca.crt')}`)
  t.deepEqual(registered, { error_code: 0, data: { trust_anchor: anchor } })
  const enforce = 'cluster mtls set-enforcement --level cluster'
  t.is((await prompt.run(enforce)).error_code, 1, 'who has no certificate would lock himself out')

  const certificate = [
    '--client-cert-hsm-tls-file',
    file('client.crt'),
    '--client-key-hsm-tls-file',
    file('client.key'),
  ]
  const configured = await instance.configure('configure-cli', ...certificate)
  t.is(configured.status, 0, configured.text)
  const trusted = await openPrompt(t, instance)
  if (trusted === undefined) return
  t.is((await login(trusted)).error_code, 0)
  const enforced = { error_code: 0, data: { message: 'Mtls enforcement level set to Cluster successfully' } }
  t.deepEqual(await trusted.run(enforce), enforced)
  const level = { error_code: 0, data: { 'mtls-enforcement-level': 'cluster' } }
  t.deepEqual(await trusted.run('cluster mtls get-enforcement'), level)

  t.is((await prompt.run('user list')).error_code, 1, 'a connection without a certificate has ended')
  const listing = ['--login', '--pin', PIN, '--list-objects']
  t.not((await programs.tool(...listing)).status, 0)
  await instance.configure('configure-pkcs11', ...certificate)
  await programs.succeeds(...listing)

  const stranger = await remotePrograms(t, instance, address)
  const known = await remotePrograms(t, instance, address, ...certificate)
  t.regex((await stranger?.tool('--list-slots'))?.text ?? '', /The cluster wants a client certificate/)
  await known?.succeeds(...listing)
  await openssl('req', '-x509', ...pair, '-keyout', 'own.key', '-subj', '/CN=a stranger', '-out', 'own.crt')
  const own = ['--client-cert-hsm-tls-file', file('own.crt'), '--client-key-hsm-tls-file', file('own.key')]
  const unknown = await remotePrograms(t, instance, address, ...own)
  t.regex((await unknown?.tool('--list-slots'))?.text ?? '', /No trust anchor of the cluster has signed the client/)

  // A new HSM restores the mTLS settings from the backup.
  const [first] = await hsmsOf(instance)
  await replaceHsm(t, instance, first)
  t.deepEqual(await trusted.run('cluster mtls get-enforcement'), level)
  const anchors = { error_code: 0, data: { trust_anchors: [anchor] } }
  t.deepEqual(await trusted.run('cluster mtls list-trust-anchors'), anchors)
  await trusted.quit()
  await prompt.quit()
})
