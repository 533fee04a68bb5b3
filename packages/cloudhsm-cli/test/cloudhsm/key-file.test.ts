import { createPrivateKey, createPublicKey, ECDH, generateKeyPairSync } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { type CurveName, CURVES, ecSpki } from '@hsmlab/crypto'
import { workbench } from '../support/workbench.ts'

test('an imported public key is exported unchanged', async (t) => {
  const { done, file } = await workbench(t)
  const keys = {
    'ec-public': generateKeyPairSync('ec', { namedCurve: 'P-521' }).publicKey,
    'rsa-public': generateKeyPairSync('rsa', { modulusLength: 3072 }).publicKey,
  }
  for (const [kind, key] of Object.entries(keys)) {
    const pem = key.export({ type: 'spki', format: 'pem' })
    writeFileSync(file('in.pem'), pem)
    const { key: imported } = await done<Readonly<{ key: Readonly<{ attributes: object }> }>>(
      `key import pem --path ${file('in.pem')} --label ${kind} --key-type-class ${kind}`,
    )
    t.like(imported.attributes, { class: 'public-key', local: false, token: true, sensitive: false, verify: false })
    const written = await done(`key generate-file --encoding pem --path ${file('out.pem')} --filter attr.label=${kind}`)
    t.deepEqual(written, { message: 'Successfully generated key file' })
    t.is(readFileSync(file('out.pem'), 'utf8'), pem)
  }
})

test('a compressed point is expanded on import', async (t) => {
  const { done, file } = await workbench(t)
  for (const [name, curve] of Object.entries(CURVES)) {
    const { opensslName, bytes } = curve
    const { publicKey } = generateKeyPairSync('ec', { namedCurve: opensslName })
    const spki = publicKey.export({ type: 'spki', format: 'der' })
    const half = ECDH.convertKey(spki.subarray(-1 - 2 * bytes), opensslName, undefined, undefined, 'compressed')
    const compressed = ecSpki(name as CurveName, Buffer.from(half))
    writeFileSync(file('in.der'), compressed)
    await done(`key import pem --path ${file('in.der')} --label ${name} --key-type-class ec-public`)
    await done(`key generate-file --encoding pem --path ${file('out.pem')} --filter attr.label=${name}`)
    t.is(readFileSync(file('out.pem'), 'utf8'), publicKey.export({ type: 'spki', format: 'pem' }))
  }
})

test('files without the expected public key are not imported', async (t) => {
  const { cli, file } = await workbench(t)
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  const line = `key import pem --path ${file('in.pem')} --label x --key-type-class`
  for (const [text, kind, message] of [
    [
      privateKey.export({ type: 'pkcs8', format: 'pem' }),
      'ec-public',
      `${file('in.pem')} holds no public key in PEM format: it is a private key`,
    ],
    [
      publicKey.export({ type: 'spki', format: 'pem' }),
      'rsa-public',
      'The key in the PEM file has another type than --key-type-class: ec',
    ],
    ['nothing', 'ec-public', `${file('in.pem')} holds no public key in PEM format`],
  ] as const) {
    writeFileSync(file('in.pem'), text)
    t.like(await cli(`${line} ${kind}`), { code: 1, data: message })
  }
})

const blocksOf = (pem: string): ReadonlyArray<string> =>
  [...pem.matchAll(/-----BEGIN ([A-Z ]+)-----.*?-----END \1-----/gs)].map(([, label = '']) => label)

test('OpenSSL reads an RSA or EC reference file as that key', async (t) => {
  const { done, file } = await workbench(t)
  await done(
    'key generate-asymmetric-pair rsa --modulus-size-bits 2048 --public-exponent 65537 --public-label rsa --private-label rsa',
  )
  await done('key generate-asymmetric-pair ec --curve secp521r1 --public-label ec --private-label ec')
  for (const [label, type] of [
    ['rsa', 'RSA PRIVATE KEY'],
    ['ec', 'EC PRIVATE KEY'],
  ]) {
    await done(
      `key generate-file --encoding pem --path ${file('pub')} --filter attr.label=${label} attr.class=public-key`,
    )
    const filter = `--path ${file('key')} --filter attr.label=${label} attr.class=private-key`
    await done(`key generate-file --encoding reference-pem ${filter}`)
    const text = readFileSync(file('key'), 'utf8')
    t.deepEqual(blocksOf(text), ['HSMLAB KEY REFERENCE', type])
    const ordinary = createPrivateKey(text.slice(text.indexOf(`-----BEGIN ${type}`)))
    const publicKey = createPublicKey(ordinary).export({ type: 'spki', format: 'pem' })
    t.is(publicKey, readFileSync(file('pub'), 'utf8'))
    await done(`key generate-file --encoding cloudhsm-reference-pem ${filter}`)
    t.true(text.startsWith(readFileSync(file('key'), 'utf8')))
  }
})

test('reference files for Ed25519 and ML-DSA keys work only with the provider', async (t) => {
  const { cli, done, file } = await workbench(t)
  await done('key generate-asymmetric-pair ec --curve ed25519 --public-label ed --private-label ed')
  await done('key generate-asymmetric-pair ml-dsa --mldsa-algorithm ML-DSA-44 --public-label ml --private-label ml')
  for (const label of ['ed', 'ml']) {
    const filter = `--path ${file('key')} --filter attr.label=${label} attr.class=private-key`
    const refused = await cli(`key generate-file --encoding reference-pem ${filter}`)
    t.regex(String(refused.data), /only with RSA and EC keys. Use cloudhsm-reference-pem/)
    t.false(existsSync(file('key')))
    await done(`key generate-file --encoding cloudhsm-reference-pem ${filter}`)
    t.deepEqual(blocksOf(readFileSync(file('key'), 'utf8')), ['HSMLAB KEY REFERENCE'])
    rmSync(file('key'))
  }
  await done('key delete --filter attr.label=ml attr.class=public-key')
  const alone = await cli(
    `key generate-file --encoding cloudhsm-reference-pem --path ${file('key')} --filter attr.label=ml`,
  )
  t.regex(String(alone.data), /^The public key of this pair is missing/)
})

test('an encoding that does not fit the key is refused', async (t) => {
  const { cli, done, file } = await workbench(t)
  await done('key generate-asymmetric-pair ec --curve prime256v1 --public-label pub --private-label prv')
  for (const [encoding, label, message] of [
    ['pem', 'prv', 'Encoding pem works only with public keys'],
    ['reference-pem', 'pub', 'Encoding reference-pem works only with private keys'],
    ['ksp-key-reference', 'pub', 'Encoding ksp-key-reference works only with private keys'],
  ] as const) {
    const refused = await cli(
      `key generate-file --encoding ${encoding} --path ${file('key')} --filter attr.label=${label}`,
    )
    t.is(refused.code, 1)
    t.regex(String(refused.data), new RegExp(message))
  }
  t.false(existsSync(file('key')))
})

test('references for Windows are written for one key, or for all private keys', async (t) => {
  const { cli, done, file } = await workbench(t)
  for (const label of ['one', 'two']) {
    await done(`key generate-asymmetric-pair ec --curve prime256v1 --public-label ${label} --private-label ${label}`)
  }
  const ksp = 'key generate-file --encoding ksp-key-reference'
  await done(`${ksp} --path ${file('one')} --filter attr.label=one attr.class=private-key`)
  await done(`${ksp} --path ${file('keys')} --all`)
  const texts = readdirSync(file('keys')).map((name) => readFileSync(join(file('keys'), name), 'utf8'))
  t.is(texts.length, 2)
  t.true(texts.includes(readFileSync(file('one'), 'utf8')))
  const refused = await cli(`key generate-file --encoding reference-pem --path ${file('keys')} --all`)
  t.is(refused.data, '--all works only with --encoding ksp-key-reference')
})
