import { once } from 'node:events'
import { writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { ownAddress, remotePrograms } from '../support/network.ts'
import { files } from '../support/pkcs11.ts'
import { bin, makeHome, startInstance, up } from '../support/instance.ts'
import { run } from '../support/run.ts'

const KEY = ['--id', '01']

test.serial("a program on another host signs, given only an address and the customer's CA", async (t) => {
  const address = ownAddress()
  const instance = await startInstance(t, { permanent: true, args: ['--listen', address] })
  t.like(instance.ready, { network: `${address}:2223` })
  const programs = await remotePrograms(t, instance, address)
  if (programs === undefined) return
  const { asUser, openssl, exportKey, home } = programs
  await writeFile(home.file('message'), 'over the network')
  await asUser('--keypairgen', '--private', '--key-type', 'EC:prime256v1', ...KEY)
  const sign = ['--sign', '--mechanism', 'ECDSA-SHA256', '--signature-format', 'openssl', ...KEY]
  await asUser(...sign, ...files(programs, 'message', 'signature'))
  const verify = ['dgst', '-sha256', '-verify', await exportKey('01'), '-signature', 'signature', 'message']
  t.regex(await openssl(...verify), /Verified OK/)

  const shake = ['s_client', '-connect', `${address}:2223`, '-CAfile', 'customerCA.crt', '-verify_return_error']
  t.regex(await openssl(...shake, '-allow_proxy_certs'), /Verify return code: 0 \(ok\)/)

  await instance.stop()
  const silent = await programs.tool('--list-slots')
  t.true(silent.text.includes(`${address} port 2223: Connection refused. Does hsmlab up --listen run there?`))
  await up(t, instance, '--listen', address)
  await asUser(...sign, ...files(programs, 'message', 'signature'))
})

test.serial('an unusable --listen address is refused with the cause and a hint', async (t) => {
  const home = await makeHome(t)
  const start = (address: string) =>
    run(NODE, [bin('hsmlab'), 'up', '--data', home.data, '--port', '0', '--listen', address])
  const taken = ownAddress()
  const other = createServer().listen(2223, taken)
  t.teardown(() => other.close())
  await once(other, 'listening')
  t.is(
    (await start(taken)).text,
    `hsmlab: Port 2223 of ${taken} is in use: PKCS#11 programs cannot connect there. Choose another port with --listen ${taken}:PORT.\n`,
  )
  t.is(
    (await start('192.0.2.1')).text,
    'hsmlab: 192.0.2.1 is not an address of this machine. Choose one with --listen; 0.0.0.0 is all of them.\n',
  )
  t.regex((await start('everywhere')).text, /An address of this machine, such as 127\.0\.0\.1/)
})

test.serial('without a cluster, programs cannot connect and the log gives the reason', async (t) => {
  const address = ownAddress()
  const ready = await startInstance(t)
  const instance = await startInstance(t, { args: ['--empty', '--listen', address] })
  const programs = await remotePrograms(t, ready, address)
  if (programs === undefined) return
  const refused = await programs.tool('--list-slots')
  t.regex(refused.text, /it ended the connection without a certificate; the reason is in its log \(hsmlab logs\)/)
  t.regex(
    (await instance.hsmlab('logs')).text,
    /No cluster is initialized yet\. If none exists, run: aws cloudhsmv2 create-cluster/,
  )
})
