import test from 'ava'
import { dataOf, startInstance, USER1 } from '../support/instance.ts'
import { systemPrograms } from '../support/pkcs11.ts'
import { shareInstance } from '../support/shared-instance.ts'

/** Checks hsmlab against behaviour that users measured on hsm2m.medium with Client SDK 5.18. */

const sharedInstance = shareInstance(test)
const MODULE = 'libhsmlab_pkcs11.so'

test.serial('the token information matches an hsm2m.medium', async (t) => {
  const programs = systemPrograms(t, await sharedInstance(), MODULE)
  if (programs === undefined) return
  const { text } = await programs.succeeds('--list-slots')
  t.regex(text, /token manufacturer : CloudHSM\n +token model +: LS2\n/)
  t.regex(text, /firmware version +: 10\.23/)
  t.regex((await programs.succeeds('--show-info')).text, /Cryptoki version 2\.40[^]*\(ver 5\.18\)/)
})

test.serial('without its rule, CKA_PRIVATE false is accepted unless it is configured to fail', async (t) => {
  const instance = await startInstance(t, { args: ['--allow-rule', 'non-private-key'] })
  const programs = systemPrograms(t, instance, MODULE)
  if (programs === undefined) return
  const pair = ['--keypairgen', '--key-type', 'EC:prime256v1', '--id', '21']
  await programs.asUser(...pair)
  await instance.configure('configure-pkcs11', '--disable-non-private-keys')
  const refused = await programs.tool('--login', '--pin', 'user1:password1', ...pair)
  t.regex(refused.text, /CKR_ATTRIBUTE_VALUE_INVALID/)
  await instance.configure('configure-pkcs11', '--enable-non-private-keys')
  await programs.asUser(...pair)
})

type KeyResponse = Readonly<{
  key: Readonly<{ 'key-info': Readonly<Record<string, unknown>>; attributes: Readonly<Record<string, unknown>> }>
}>

test.serial('a non-extractable key cannot be made extractable', async (t) => {
  const { cloudhsmCli } = await sharedInstance()
  const attributes = ['--attributes', 'extractable=false']
  const size = ['--key-length-bytes', '32']
  await cloudhsmCli(USER1, 'key', 'generate-symmetric', 'aes', '--label', 'fixed', ...size, ...attributes)
  const change = ['--filter', 'attr.label=fixed', '--name', 'extractable', '--value', 'true']
  t.is(
    dataOf(await cloudhsmCli(USER1, 'key', 'set-attribute', ...change)),
    'Attribute extractable cannot be set to the value true by the user for this operation',
  )
})

test.serial('by default a new private key is extractable and cannot sign, and RSA requires an exponent', async (t) => {
  const { cloudhsmCli } = await sharedInstance()
  const labels = ['--public-label', 'public', '--private-label', 'private']
  const pair = ['key', 'generate-asymmetric-pair']
  const created = dataOf<Readonly<{ private_key: KeyResponse['key'] }>>(
    await cloudhsmCli(USER1, ...pair, 'ec', ...labels, '--curve', 'secp256r1'),
  )
  t.like(created.private_key.attributes, { extractable: true, sign: false })
  const refused = await cloudhsmCli(USER1, ...pair, 'rsa', ...labels, '--modulus-size-bits', '2048')
  t.is(refused.status, 2)
  t.regex(refused.stderr, /required arguments.*--public-exponent <PUBLIC_EXPONENT>/s)
})

test.serial('cluster-coverage counts only the available HSMs', async (t) => {
  const { cloudhsmCli, hsmlab } = await sharedInstance()
  await hsmlab('chaos', 'kill-az', 'us-east-1a')
  const size = ['--key-length-bytes', '32']
  const created = dataOf<KeyResponse>(
    await cloudhsmCli(USER1, 'key', 'generate-symmetric', 'aes', '--label', 'two', ...size),
  )
  t.like(created.key['key-info'], { 'cluster-coverage': 'full' })
  await hsmlab('chaos', 'heal')
})
