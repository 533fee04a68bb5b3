import { writeFile } from 'node:fs/promises'
import test from 'ava'
import { succeeds } from '../support/cluster.ts'
import { until } from '../support/until.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { dataOf, PIN, startInstance, USER1 } from '../support/instance.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { wireSigners } from '../support/signers.ts'
import { requireTool } from '../support/tools.ts'
import { failuresInLostZone, javaProgram } from './strict-setup.ts'

const strictInstance = shareInstance(test, { args: ['--strict'] })

test.serial('in strict mode, in-flight signatures in a lost zone fail, and later ones succeed', async (t) => {
  const instance = await strictInstance()
  t.true((await instance.status()).strict)
  t.regex((await instance.hsmlab('status')).text, /^hsmlab .* strict\s/)
  const failures = await failuresInLostZone(t, instance, await wireSigners(t, instance, 6))
  t.regex([...failures].join('\n'), /^.*CKR_DEVICE_ERROR.*$/)
})

test.serial('with --default-retry-mode off, in-flight signatures in a lost zone fail', async (t) => {
  const instance = await startInstance(t, { args: ['--no-strict'] })
  t.false((await instance.status()).strict)
  t.is((await instance.configure('configure-pkcs11', '--default-retry-mode', 'off')).status, 0)
  const failures = await failuresInLostZone(t, instance, await wireSigners(t, instance, 6))
  t.regex([...failures].join('\n'), /^.*CKR_DEVICE_ERROR.*$/)
})

test.serial('in strict mode, pkcs11-tool requests that CloudHSM rejects are rejected', async (t) => {
  const instance = await strictInstance()
  const programs = systemPrograms(t, instance)
  if (programs === undefined) return
  const { asUser, tool, seen } = programs
  const pair = ['--keypairgen', '--key-type', 'rsa:2048', '--id', '0a', '--usage-decrypt']
  t.regex((await tool('--login', '--pin', PIN, ...pair)).text, /CKR_ATTRIBUTE_VALUE_INVALID/)
  await asUser(...pair, '--private')
  await writeFile(instance.file('ciphertext'), Buffer.alloc(256, 1))
  const decrypt = ['--decrypt', '--mechanism', 'RSA-PKCS', '--id', '0a', '--input-file', seen('ciphertext')]
  const { status, text } = await tool('--login', '--pin', PIN, ...decrypt)
  t.not(status, 0)
  t.notRegex(text, /C_DecryptInit/)
  t.regex((await tool('--list-slots')).text, /pin min\/max +: 8\/32/)
})

test.serial('in strict mode, cloudhsm-cli refuses the attribute token', async (t) => {
  const { cloudhsmCli } = await strictInstance()
  const pair = 'generate-asymmetric-pair ec --curve secp256r1 --public-label a --private-label b'
  for (const line of [
    'generate-symmetric aes --label a --key-length-bytes 32 --attributes sign=true token=true',
    `${pair} --public-attributes token=true`,
    `${pair} --session --private-attributes token=false`,
  ]) {
    const result = await cloudhsmCli(USER1, 'key', ...line.split(' '))
    t.is(dataOf(result), 'Token key attribute cannot be supplied via optional attributes')
    t.regex(result.stderr, /^hint: Leave the attribute out/)
  }
})

test.serial('in strict mode, an explicit JCE login is lost when the connection to the cluster drops', async (t) => {
  const jar = requireTool(t, 'cloudhsm-jce.jar')
  if (jar === undefined) return
  const instance = await strictInstance()
  const java = javaProgram(t, jar, instance.data)
  t.is(await java('provider', 'login', 'key', 'encrypt', 'search'), 'done, done, done, done, done')
  t.regex(await java('provider'), /ProviderInitializationException: HSM connection is already initialized/)
  await succeeds(t, instance, 'chaos', 'cut', 'proxy')
  await until(
    () => java('search'),
    (answer) => answer === 'not logged in',
  )
  await succeeds(t, instance, 'chaos', 'heal')
  t.is(await java('encrypt', 'login', 'encrypt'), 'not logged in, done, done')
})
