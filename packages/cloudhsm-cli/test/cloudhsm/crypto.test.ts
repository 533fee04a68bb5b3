import {
  constants,
  createHash,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  randomBytes,
  sign,
  verify,
} from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import test from 'ava'
import { STRICT } from '@hsmlab/ports'
import { type Workbench, workbench } from '../support/workbench.ts'

type SignResponse = Readonly<{ 'key-reference': string; signature: string }>

const VERIFIED = { message: 'Signature verified successfully' }
const usage = '--public-attributes verify=true --private-attributes sign=true'
const pair = (kind: string) => `key generate-asymmetric-pair ${kind} --public-label pub --private-label prv ${usage}`
const RSA = pair('rsa --modulus-size-bits 2048 --public-exponent 65537')

/** The public key of the pair, for OpenSSL. */
const publicKeyOf = async ({ done, file }: Workbench): Promise<KeyObject> => {
  await done(`key generate-file --encoding pem --path ${file('pub.pem')} --filter attr.label=pub`)
  return createPublicKey(readFileSync(file('pub.pem')))
}

const PSS = '--mgf mgf1-sha384 --salt-length 20'
const METHODS = [
  {
    method: 'ecdsa --hash-function sha384',
    make: pair('ec --curve secp384r1'),
    options: { dsaEncoding: 'ieee-p1363' },
  },
  { method: 'rsa-pkcs --hash-function sha384', make: RSA, options: {} },
  {
    method: `rsa-pkcs-pss --hash-function sha384 ${PSS}`,
    make: RSA,
    options: { padding: constants.RSA_PKCS1_PSS_PADDING, saltLength: 20 },
  },
] as const

for (const { method, make, options } of METHODS) {
  const [name = ''] = method.split(' ')
  test(`${name}: signatures are interoperable with OpenSSL in both directions`, async (t) => {
    const bench = await workbench(t)
    await bench.done(make)
    const key = await publicKeyOf(bench)
    const message = randomBytes(300)
    writeFileSync(bench.file('message'), message)
    const digest = createHash('sha384').update(message).digest('base64')
    const data = [
      `--data ${message.toString('base64')}`,
      `--data-path ${bench.file('message')}`,
      `--data ${digest} --data-type digest`,
    ]
    for (const given of data) {
      const { signature, ...rest } = await bench.done<SignResponse>(
        `crypto sign ${method} --key-filter attr.label=prv ${given}`,
      )
      t.deepEqual(Object.keys(rest), ['key-reference'])
      t.true(verify('sha384', message, { key, ...options }, Buffer.from(signature, 'base64')), given)
      const check = `crypto verify ${method} --key-filter attr.label=pub`
      t.deepEqual(await bench.done(`${check} ${given} --signature ${signature}`), VERIFIED)
      const other = `${check} --data AAAA --signature ${signature}`
      t.like(await bench.cli(other), { code: 1, data: 'Signature verification failed' })
      t.like(await bench.cli(`${check} ${given} --signature AAAA`), { code: 1, data: 'Signature verification failed' })
    }
  })
}

test('an OpenSSL signature verifies with a public key from a PEM file', async (t) => {
  const bench = await workbench(t)
  const message = randomBytes(64)
  for (const [kind, method, { publicKey, privateKey }, options] of [
    ['ec', 'ecdsa', generateKeyPairSync('ec', { namedCurve: 'P-256' }), { dsaEncoding: 'ieee-p1363' }],
    ['rsa', 'rsa-pkcs', generateKeyPairSync('rsa', { modulusLength: 2048 }), {}],
  ] as const) {
    writeFileSync(bench.file('key.pem'), publicKey.export({ type: 'spki', format: 'pem' }))
    const from = `--path ${bench.file('key.pem')} --label ${kind} --key-type-class ${kind}-public`
    await bench.done(`key import pem ${from} --attributes verify=true`)
    writeFileSync(bench.file('signature'), sign('sha256', message, { key: privateKey, ...options }))
    const given = `--data ${message.toString('base64')} --signature-path ${bench.file('signature')}`
    const line = `crypto verify ${method} --hash-function sha256 --key-filter attr.label=${kind} ${given}`
    t.deepEqual(await bench.done(line), VERIFIED)
  }
})

test('Ed25519 signs the message, Ed25519ph its digest', async (t) => {
  const bench = await workbench(t)
  await bench.done(pair('ec --curve ed25519'))
  const key = await publicKeyOf(bench)
  const message = randomBytes(100)
  const data = `--data ${message.toString('base64')}`
  const { signature } = await bench.done<SignResponse>(`crypto sign ed25519 --key-filter attr.label=prv ${data}`)
  t.true(verify(null, message, key, Buffer.from(signature, 'base64')))
  const digest = createHash('sha512').update(message).digest('base64')
  const ph = (verb: string, label: string) =>
    `crypto ${verb} ed25519ph --hash-function sha512 --key-filter attr.label=${label}`
  const prehashed = await bench.done<SignResponse>(`${ph('sign', 'prv')} ${data} --data-type raw`)
  t.not(prehashed.signature, signature)
  const check = `${ph('verify', 'pub')} --data ${digest} --data-type digest --signature ${prehashed.signature}`
  t.deepEqual(await bench.done(check), VERIFIED)
  writeFileSync(bench.file('long'), randomBytes(16_001))
  const long = await bench.cli(`crypto sign ed25519 --key-filter attr.label=prv --data-path ${bench.file('long')}`)
  t.like(long, { code: 1, data: 'The data is longer than 16000 bytes' })
})

test('ML-DSA signs messages and an externally computed mu', async (t) => {
  const bench = await workbench(t)
  const created = await bench.done<
    Readonly<Record<string, Readonly<{ attributes: Readonly<Record<string, unknown>> }>>>
  >(pair('ml-dsa --mldsa-algorithm ML-DSA-44'))
  t.like(created['public_key']?.attributes, { 'mldsa-algorithm': 'ML-DSA-44', 'key-length-bytes': 1312 })
  t.like(created['private_key']?.attributes, { 'key-type': 'ml-dsa', 'key-length-bytes': 2560 })
  const names = Object.keys(created['private_key']?.attributes ?? {})
  t.is(names[names.indexOf('private') + 1], 'mldsa-algorithm')
  // External mu: SHAKE256 over the digest of the public key, two zeros and the message (FIPS 204 §6.2).
  await bench.done(`key generate-file --encoding pem --path ${bench.file('pub.pem')} --filter attr.label=pub`)
  const spki = Buffer.from(readFileSync(bench.file('pub.pem'), 'utf8').split('\n').slice(1, -2).join(''), 'base64')
  const shake = (...parts: ReadonlyArray<Buffer>) =>
    createHash('shake256', { outputLength: 64 }).update(Buffer.concat(parts)).digest()
  const message = randomBytes(40)
  const mu = shake(shake(spki.subarray(-1312)), Buffer.alloc(2), message).toString('base64')
  const line = (verb: string, label: string) =>
    `crypto ${verb} ml-dsa --hash-function shake256 --key-filter attr.label=${label}`
  const { signature } = await bench.done<SignResponse>(
    `${line('sign', 'prv')} --data-type raw --data ${message.toString('base64')}`,
  )
  const check = `${line('verify', 'pub')} --signature ${signature}`
  t.deepEqual(await bench.done(`${check} --data-type external-mu --data ${mu}`), VERIFIED)
})

test('a digest of another length, a missing file and a hash of another family are refused', async (t) => {
  const bench = await workbench(t)
  await bench.done(RSA)
  const sha256 = 'crypto sign rsa-pkcs --hash-function sha256 --key-filter attr.label=prv'
  for (const [line, message] of [
    [
      `${sha256} --data AAAA --data-type digest`,
      'The digest is not a DER DigestInfo of sha256 (RFC 8017, section 9.2)',
    ],
    [`${sha256.replace('rsa-pkcs', 'ecdsa')} --data AAAA --data-type digest`, 'A digest of sha256 has 32 bytes, not 3'],
    [
      `${sha256} --data-path ${bench.file('none')}`,
      `Cannot read ${bench.file('none')}: there is no such file or folder (ENOENT)`,
    ],
    [
      `${sha256.replace('rsa-pkcs', 'rsa-pkcs-pss')} --data AAAA ${PSS}`,
      'The mask generation function must be of the same hash as --hash-function',
    ],
  ] as const) {
    t.like(await bench.cli(line), { code: 1, data: message })
  }
})

test('FIPS mode allows signing with SHA-1 but rejects Ed25519 key generation', async (t) => {
  const bench = await workbench(t, 'FIPS')
  await bench.done(pair('ec --curve prime256v1'))
  await bench.done('crypto sign ecdsa --hash-function sha1 --key-filter attr.label=prv --data AAAA')
  t.is((await bench.cli(pair('ec --curve ed25519'))).code, 1)
})

test('in strict mode, only FIPS clusters refuse ECDSA with a hash that is weaker than the curve', async (t) => {
  const line = 'crypto sign ecdsa --key-filter attr.label=prv --data AAAA --hash-function'
  const [fips, other] = [await workbench(t, 'FIPS', STRICT), await workbench(t, 'NON_FIPS', STRICT)]
  for (const { done } of [fips, other]) await done(pair('ec --curve secp384r1'))
  const data = 'Digest security strength (128) is weaker than the key security strength (192)'
  t.like(await fips.cli(line, 'sha256'), { code: 1, data })
  await fips.done(line, 'sha384')
  await other.done(line, 'sha256')
})

test('the digest for rsa-pkcs is a DigestInfo, and strict mode refuses a bare hash', async (t) => {
  const bench = await workbench(t, 'FIPS', STRICT)
  await bench.done(RSA)
  const message = randomBytes(30)
  const hash = createHash('sha256').update(message).digest()
  const info = Buffer.concat([Buffer.from('3031300d060960864801650304020105000420', 'hex'), hash])
  const how = (label: string, digest: Buffer) =>
    `rsa-pkcs --hash-function sha256 --key-filter attr.label=${label} --data-type digest --data ${digest.toString('base64')}`
  const { signature } = await bench.done<SignResponse>(`crypto sign ${how('prv', info)}`)
  t.true(verify('sha256', message, await publicKeyOf(bench), Buffer.from(signature, 'base64')))
  t.deepEqual(await bench.done(`crypto verify ${how('pub', info)} --signature ${signature}`), VERIFIED)
  for (const line of [
    `crypto sign ${how('prv', hash)}`,
    `crypto verify ${how('pub', hash)} --signature ${signature}`,
  ]) {
    t.regex(String((await bench.cli(line)).data), /^The digest is a bare hash/)
  }
})
