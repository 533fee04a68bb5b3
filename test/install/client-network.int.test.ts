import { copyFile, mkdir, readFile, utimes, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { ownAddress } from '../support/network.ts'
import { dataOf, PIN, startInstance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { requireTool, toolOf } from '../support/tools.ts'
import { installClient, PAIR } from './client-network-setup.ts'

/** Uses the installed client as if on another host, with only an address and the customer's CA. */

const SIGN = ['--sign', '--id', '05', '--mechanism', 'ECDSA-SHA256', '--input-file', 'message', '--output-file', 'out']

test.serial(
  'cloudhsm-cli and pkcs11-tool reach a cluster by its address, and survive the loss of a zone',
  async (t) => {
    if (requireTool(t, 'pkcs11-tool') === undefined) return
    const address = ownAddress()
    const instance = await startInstance(t, { permanent: true, args: ['--listen', address, '--host', address] })
    const { prefix, cli, configure, asUser } = await installClient(t, instance)
    const placeholder = 'Config key hostname has invalid value %%HSM_IP_ADDRESS%%'
    t.true(dataOf<string>(await cli('cluster', 'hsm-info')).startsWith(placeholder))
    t.true((await asUser('--list-objects')).text.includes(placeholder))

    t.is((await configure('cli', '-a', address)).status, 0)
    // Configures by cluster id, as AWS recommends. The resulting address is the endpoint's.
    const [cluster] = instance.ready.clusters
    const named = await configure(
      'pkcs11',
      '--cluster-id',
      cluster?.clusterId ?? '',
      '--endpoint',
      instance.ready.endpoint,
    )
    t.is(named.status, 0, named.text)
    await writeFile(join(prefix, 'message'), 'a message')
    t.is((await asUser(...PAIR)).status, 0)
    await instance.hsmlab('chaos', 'kill-az', 'us-east-1a')
    const signed = await asUser(...SIGN)
    t.is(signed.status, 0, signed.text)
    t.like(dataOf(await cli('key', 'list')), { total_key_count: 2 })
    await instance.hsmlab('chaos', 'heal')

    await configure('pkcs11', '--aes-key-wrap-mapping', 'no-pad')
    t.regex((await asUser('--list-mechanisms')).text, /^ +AES-KEY-WRAP,/m, "the program's own settings hold")
    t.regex((await cli('key', 'list', '--cluster-id', 'cluster-aaaaaaaaaaa')).text, /cluster-aaaaaaaaaaa/)

    const other = await startInstance(t)
    await copyFile(join(other.data, 'customerCA.crt'), join(prefix, 'etc/customerCA.crt'))
    t.regex(dataOf<string>(await cli('cluster', 'hsm-info')), /port 2223: its certificate is refused/)
    await instance.stop()
    t.regex((await asUser('--list-objects')).text, /C_Initialize failed: rv = CKR_GENERAL_ERROR/)
  },
)

test.serial('the client writes the cause of failed calls to the configured log file', async (t) => {
  if (requireTool(t, 'pkcs11-tool') === undefined) return
  const address = ownAddress()
  const instance = await startInstance(t, { permanent: true, args: ['--listen', address] })
  const { prefix, configure, asUser } = await installClient(t, instance)
  await configure('pkcs11', '-a', address)
  const log = join(prefix, 'run/cloudhsm-pkcs11.log')
  const refused = ['--pin', 'user1:wrong-password', '--list-objects']
  await asUser(...refused)
  const reason = /^\S+Z ERROR C_Login: CKR_PIN_INCORRECT: RET_USER_LOGIN_FAILURE \(HSM code 163\)\. Check the password/m
  t.regex(await readFile(log, 'utf8'), reason)

  await utimes(log, new Date(), new Date('2026-01-31T12:00:00Z'))
  await configure('pkcs11', '--log-level', 'debug')
  await asUser(...refused)
  t.regex(await readFile(`${log}.2026-01-31`, 'utf8'), reason)
  t.regex(await readFile(log, 'utf8'), /^\S+Z DEBUG C_OpenSession: CKR_OK$/m)
  await instance.stop()
  await asUser(...refused)
  t.regex(await readFile(log, 'utf8'), /ERROR \S+ port 2223: Connection refused/)
})

test.serial('~ in client settings expands to the home folder', async (t) => {
  if (requireTool(t, 'pkcs11-tool') === undefined) return
  const address = ownAddress()
  const instance = await startInstance(t, { args: ['--listen', address] })
  const { folder: HOME, file } = instance
  const variables = { HOME, CLOUDHSM_CONFIG_FILENAME: '~/own/etc/hsm.cfg' }
  const { cli, asUser } = await installClient(t, instance, variables)
  const cluster = { hsm_ca_file: '~/data/customerCA.crt', servers: [{ hostname: address }] }
  const logging = { log_file: '~/client.log', log_level: 'debug' }
  await mkdir(file('own/etc'), { recursive: true })
  await writeFile(file('own/etc/hsm.cfg'), JSON.stringify({ clusters: [{ cluster }], logging }))
  t.like(dataOf(await cli('key', 'list')), { total_key_count: 0 })
  t.is((await asUser(...PAIR)).status, 0)
  t.regex(await readFile(file('client.log'), 'utf8'), /key list: done[^]*C_OpenSession: CKR_OK/)

  const jar = requireTool(t, 'cloudhsm-jce.jar')
  if (jar === undefined) return
  const program = ['-cp', jar, join(root, 'test/jce/CloudHsmProgram.java'), PIN]
  const { status, text } = await run(toolOf(t, 'java'), program, { env: variables })
  t.is(status, 0, text)
})
