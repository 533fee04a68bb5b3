import { readFile, writeFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import { ADMIN, type CliLogin, dataOf, type Instance, USER1 } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { requireTool } from '../support/tools.ts'

type Key = Readonly<{
  'key-reference': string
  attributes: Readonly<{ 'check-value': string }> & Readonly<Record<string, unknown>>
}>
type KeyResponse = Readonly<{ key: Key }>
type WrapResponse = Readonly<Record<string, string>>

type Bench = Readonly<{
  instance: Instance
  /** The `data` of a successful `cloudhsm-cli` command. `line` is split at spaces. */
  cli: <A>(line: string, as?: CliLogin) => Promise<A>
  /** The error message of a rejected command. */
  refused: (line: string, as?: CliLogin) => Promise<string>
  /** Runs `openssl` in the instance's folder and returns its output. */
  openssl: (line: string) => Promise<Buffer>
}>

const sharedInstance = shareInstance(test)

const bench = async (t: ExecutionContext): Promise<Bench | undefined> => {
  const openssl = requireTool(t, 'openssl')
  if (openssl === undefined) return undefined
  const instance = await sharedInstance()
  const asked = async (line: string, as: CliLogin, code: number) => {
    const result = await instance.cloudhsmCli(as, ...line.split(' '))
    t.is(result.status, code, `${line}: ${result.text}`)
    return result
  }
  return {
    instance,
    cli: async (line, as = USER1) => dataOf(await asked(line, as, 0)),
    refused: async (line, as = USER1) => dataOf(await asked(line, as, 1)),
    openssl: async (line) => {
      const result = await run(openssl, line.split(' '), { cwd: instance.folder })
      t.is(result.status, 0, `openssl ${line}: ${result.text}`)
      return result.stdout
    },
  }
}

/** Computes the check value of an AES key with OpenSSL. */
const checkValue = async ({ openssl, instance }: Bench, value: Buffer): Promise<string> => {
  await writeFile(instance.file('zeros'), Buffer.alloc(16))
  const block = await openssl(`enc -aes-${value.length * 8}-ecb -nopad -K ${value.toString('hex')} -in zeros`)
  return `0x${block.subarray(0, 3).toString('hex')}`
}

const RSA = 'key generate-asymmetric-pair rsa --modulus-size-bits 2048 --public-exponent 65537'
const OAEP = '--hash-function sha256 --mgf mgf1-sha256'
const OPENSSL_OAEP = '-pkeyopt rsa_padding_mode:oaep -pkeyopt rsa_oaep_md:sha256 -pkeyopt rsa_mgf1_md:sha256'

/** Creates an AES key in the HSM and keeps its value in the file `name` for OpenSSL. */
const shareAes = async (b: Bench, name: string, attributes: string): Promise<Buffer> => {
  const { cli, openssl, instance } = b
  await cli(`${RSA} --public-label ${name}-pub --private-label ${name}-prv --private-attributes unwrap=true`)
  await cli(`key generate-file --encoding pem --path ${instance.file(`${name}.pem`)} --filter attr.label=${name}-pub`)
  const value = await openssl('rand 32')
  await writeFile(instance.file(name), value)
  await openssl(`pkeyutl -encrypt -pubin -inkey ${name}.pem -in ${name} -out ${name}.wrapped ${OPENSSL_OAEP}`)
  const file = `--data-path ${instance.file(`${name}.wrapped`)} --key-type-class aes --label ${name}`
  const { key } = await cli<KeyResponse>(
    `key unwrap rsa-oaep --filter attr.label=${name}-prv ${OAEP} ${file} ${attributes}`,
  )
  if (key.attributes['check-value'] !== (await checkValue(b, value))) throw new Error('OpenSSL has another key')
  return value
}

const AES_METHODS = [
  ['aes-no-pad', 'id-aes256-wrap', 'a6a6a6a6a6a6a6a6'],
  ['aes-zero-pad', 'id-aes256-wrap-pad', 'a65959a6'],
] as const

test.serial(
  'key wrapping with RFC 3394, RFC 5649 and RSA-OAEP is interoperable with openssl in both directions',
  async (t) => {
    const b = await bench(t)
    if (b === undefined) return
    const { cli, openssl, instance } = b
    const shared = (await shareAes(b, 'shared', '--attributes wrap=true unwrap=true')).toString('hex')
    const { key } = await cli<KeyResponse>('key generate-symmetric aes --label payload --key-length-bytes 32')
    const filters = '--payload-filter attr.label=payload --wrapping-filter attr.label=shared'
    for (const [method, cipher, iv] of AES_METHODS) {
      const out = await cli<WrapResponse>(`key wrap ${method} ${filters} --path ${instance.file('out')}`)
      t.is(out['wrapped_key_data'], (await readFile(instance.file('out'))).toString('base64'))
      const there = await openssl(`enc -d -${cipher} -K ${shared} -iv ${iv} -in out`)
      t.is(await checkValue(b, there), key.attributes['check-value'], method)

      const value = await openssl('rand 16')
      await writeFile(instance.file('value'), value)
      await openssl(`enc -${cipher} -K ${shared} -iv ${iv} -in value -out in`)
      const file = `--data-path ${instance.file('in')} --key-type-class aes --label from-${method}`
      const { key: here } = await cli<KeyResponse>(`key unwrap ${method} --filter attr.label=shared ${file}`)
      t.like(here.attributes, { 'check-value': await checkValue(b, value), local: false, token: true })
    }
  },
)

test.serial('a private key of openssl is unwrapped with RSA-AES, signs, and is wrapped again', async (t) => {
  const b = await bench(t)
  if (b === undefined) return
  const { cli, openssl, instance } = b
  await cli(`${RSA} --public-label transport --private-label transport-prv --private-attributes unwrap=true`)
  await cli(`key generate-file --encoding pem --path ${instance.file('transport.pem')} --filter attr.label=transport`)
  await openssl('genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out ec.pem')
  await openssl('pkcs8 -topk8 -nocrypt -in ec.pem -outform DER -out ec.der')
  await openssl('pkey -in ec.pem -pubout -out ec-pub.pem')
  const between = await openssl('rand 32')
  await writeFile(instance.file('between'), between)
  await openssl(`pkeyutl -encrypt -pubin -inkey transport.pem -in between -out between.wrapped ${OPENSSL_OAEP}`)
  await openssl(`enc -id-aes256-wrap-pad -K ${between.toString('hex')} -iv a65959a6 -in ec.der -out ec.wrapped`)
  const parts = ['between.wrapped', 'ec.wrapped'].map((name) => readFile(instance.file(name)))
  await writeFile(instance.file('rsa-aes'), Buffer.concat(await Promise.all(parts)))
  const file = `--data-path ${instance.file('rsa-aes')} --key-type-class ec-private --label from-openssl`
  await cli(`key unwrap rsa-aes --filter attr.label=transport-prv ${OAEP} ${file} --attributes sign=true`)

  await writeFile(instance.file('message'), 'a message')
  const sign = 'crypto sign ecdsa --hash-function sha256 --key-filter attr.label=from-openssl'
  const { signature } = await cli<WrapResponse>(`${sign} --data-path ${instance.file('message')}`)
  const imported = `--path ${instance.file('ec-pub.pem')} --label openssl-pub --key-type-class ec-public`
  await cli(`key import pem ${imported} --attributes verify=true`)
  const check = 'crypto verify ecdsa --hash-function sha256 --key-filter attr.label=openssl-pub'
  const verified = await cli(`${check} --data-path ${instance.file('message')} --signature ${signature}`)
  t.deepEqual(verified, { message: 'Signature verified successfully' })

  await openssl('genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048 -out out.pem')
  await openssl('pkey -in out.pem -pubout -out out-pub.pem')
  const wrapping = `--path ${instance.file('out-pub.pem')} --label out --key-type-class rsa-public`
  await cli(`key import pem ${wrapping} --attributes wrap=true`)
  const filters = '--payload-filter attr.label=from-openssl --wrapping-filter attr.label=out'
  await cli(`key wrap rsa-aes ${filters} ${OAEP} --path ${instance.file('back')}`)
  const back = await readFile(instance.file('back'))
  await writeFile(instance.file('back.rsa'), back.subarray(0, 256))
  await writeFile(instance.file('back.aes'), back.subarray(256))
  const key = await openssl(`pkeyutl -decrypt -inkey out.pem -in back.rsa ${OPENSSL_OAEP}`)
  await openssl(`enc -d -id-aes256-wrap-pad -K ${key.toString('hex')} -iv a65959a6 -in back.aes -out back.der`)
  t.deepEqual(await openssl('pkey -inform DER -in back.der -pubout'), await readFile(instance.file('ec-pub.pem')))
})

test.serial('openssl verifies signatures of the HSMs, and the HSMs verify those of openssl', async (t) => {
  const b = await bench(t)
  if (b === undefined) return
  const { cli, openssl, instance, refused } = b
  const usage = '--public-attributes verify=true --private-attributes sign=true'
  await cli(`${RSA} --public-label signer-pub --private-label signer ${usage}`)
  await cli(`key generate-file --encoding pem --path ${instance.file('signer.pem')} --filter attr.label=signer-pub`)
  await openssl('genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:3072 -out there.pem')
  await openssl('pkey -in there.pem -pubout -out there-pub.pem')
  const imported = `--path ${instance.file('there-pub.pem')} --label there --key-type-class rsa-public`
  await cli(`key import pem ${imported} --attributes verify=true`)
  await writeFile(instance.file('document'), Buffer.alloc(100_000, 'words'))
  const data = `--data-path ${instance.file('document')}`
  for (const [method, options] of [
    ['rsa-pkcs', ''],
    ['rsa-pkcs-pss --mgf mgf1-sha512 --salt-length 32', '-sigopt rsa_padding_mode:pss -sigopt rsa_pss_saltlen:32 '],
  ] as const) {
    const args = `${method} --hash-function sha512`
    const { signature = '' } = await cli<WrapResponse>(`crypto sign ${args} --key-filter attr.label=signer ${data}`)
    await writeFile(instance.file('signature'), Buffer.from(signature, 'base64'))
    const output = await openssl(`dgst -sha512 ${options}-verify signer.pem -signature signature document`)
    t.is(output.toString(), 'Verified OK\n')

    await openssl(`dgst -sha512 ${options}-sign there.pem -out theirs document`)
    const check = `crypto verify ${args} --key-filter attr.label=there --signature-path ${instance.file('theirs')}`
    t.deepEqual(await cli(`${check} ${data}`), { message: 'Signature verified successfully' })
    t.is(await refused(`${check} --data AAAA`), 'Signature verification failed')
  }
})

test.serial('a key with wrap-with-trusted is wrapped only by a key that an admin has marked as trusted', async (t) => {
  const b = await bench(t)
  if (b === undefined) return
  const { cli, refused } = b
  const aes = 'key generate-symmetric aes --key-length-bytes 32'
  await cli(`${aes} --label guarded --attributes wrap-with-trusted=true`)
  await cli(`${aes} --label wrapping --attributes wrap=true unwrap=true`)
  const wrap = 'key wrap aes-zero-pad --payload-filter attr.label=guarded --wrapping-filter attr.label=wrapping'
  t.is(
    await refused(wrap),
    'The key "guarded" has CKA_WRAP_WITH_TRUSTED true, and the wrapping key "wrapping" has CKA_TRUSTED false.',
  )
  const trust = 'key set-attribute --filter attr.label=wrapping --name trusted --value true'
  t.is((await refused(trust)).length > 0, true, 'its owner cannot trust it')
  t.deepEqual(await cli(trust, ADMIN), { message: 'Attribute set successfully' })
  const { wrapped_key_data: data } = await cli<WrapResponse>(wrap)
  const unwrap = `key unwrap aes-zero-pad --filter attr.label=wrapping --key-type-class aes --label again --data ${data}`
  const { key } = await cli<KeyResponse>(unwrap)
  t.is(key.attributes['key-length-bytes'], 32)
})
