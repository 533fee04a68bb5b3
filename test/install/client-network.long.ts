import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { ownAddress } from '../support/network.ts'
import { dataOf, startInstance } from '../support/instance.ts'
import { requireTool } from '../support/tools.ts'
import { makeFolder } from './installed.ts'
import { installClient, PAIR } from './client-network-setup.ts'

test.serial('all programs read the file that CLOUDHSM_CONFIG_FILENAME names', async (t) => {
  if (requireTool(t, 'pkcs11-tool') === undefined) return
  const address = ownAddress()
  const instance = await startInstance(t, { permanent: true, args: ['--listen', address] })
  const folder = await makeFolder(t)
  const file = join(folder, 'own/etc/hsm.json')
  const { prefix, cli, asUser, configure } = await installClient(t, instance, { CLOUDHSM_CONFIG_FILENAME: file })
  t.regex(dataOf<string>(await cli('cluster', 'hsm-info')), /Cannot read .*hsm\.json: there is no such file/)

  await mkdir(join(folder, 'own/etc'), { recursive: true })
  const server = `{ "enable": true,\r\n "hostname": "${address}" }`
  const trust = `"hsm_ca_file": "${join(prefix, 'etc/customerCA.crt')}"`
  const text = `{ "clusters": [ { "cluster": {\r\n "servers": [ ${server} ],\r\n ${trust} } } ] }\r\n`
  await writeFile(file, `\u{feff}${text}`)
  t.like(dataOf(await cli('key', 'list')), { total_key_count: 0 })
  t.is((await asUser(...PAIR)).status, 0)

  // The configure tools change only the files of their own installation.
  await configure('cli', '--log-level', 'error')
  t.is(await readFile(file, 'utf8'), `\u{feff}${text}`)
  await writeFile(file, text.replace(']', ''))
  t.regex(dataOf<string>(await cli('key', 'list')), /hsm\.json:\d+: /)
})
