import {
  constants,
  createCipheriv,
  createDecipheriv,
  generateKeyPairSync,
  type KeyObject,
  privateDecrypt,
  publicEncrypt,
  randomBytes,
} from 'node:crypto'
import { readFileSync, writeFileSync } from 'node:fs'
import test, { type ExecutionContext } from 'ava'
import { type Workbench, workbench } from '../support/workbench.ts'

type Key = Readonly<{
  'key-reference': string
  'key-info': Readonly<Record<string, unknown>>
  attributes: Readonly<{ 'check-value': string }> & Readonly<Record<string, unknown>>
}>
type KeyResponse = Readonly<{ key: Key }>
type WrapResponse = Readonly<Record<string, string>>

/** The check value of an AES key: the first bytes of an encrypted block of zeros. */
const checkValue = (value: Buffer): string => {
  const block = createCipheriv(`aes-${value.length * 8}-ecb`, value, null).update(Buffer.alloc(16))
  return `0x${block.subarray(0, 3).toString('hex')}`
}

const oaep = { padding: constants.RSA_PKCS1_OAEP_PADDING, oaepHash: 'sha256' } as const
const OAEP = '--hash-function sha256 --mgf mgf1-sha256'

/** An AES key that OpenSSL also has. OpenSSL wraps it with an RSA key of the HSM, and the HSM unwraps it. */
const sharedKey = async ({ done, file }: Workbench): Promise<Buffer> => {
  const rsa = 'key generate-asymmetric-pair rsa --modulus-size-bits 2048 --public-exponent 65537'
  await done(`${rsa} --public-label pub --private-label prv --private-attributes unwrap=true`)
  await done(`key generate-file --encoding pem --path ${file('pub.pem')} --filter attr.label=pub`)
  const value = randomBytes(32)
  const data = publicEncrypt({ key: readFileSync(file('pub.pem')), ...oaep }, value).toString('base64')
  const aes = `--key-type-class aes --label shared --data ${data} --attributes wrap=true unwrap=true`
  const { key } = await done<KeyResponse>(`key unwrap rsa-oaep --filter attr.label=prv ${OAEP} ${aes}`)
  if (key.attributes['check-value'] !== checkValue(value)) throw new Error('the shared key is another one')
  return value
}

const withPadding = (value: Buffer): Buffer => {
  const count = 8 - (value.length % 8)
  return Buffer.concat([value, Buffer.alloc(count, count)])
}

const RFC_3394 = ['id-aes256-wrap', Buffer.alloc(8, 0xa6)] as const
const RFC_5649 = ['id-aes256-wrap-pad', Buffer.from('a65959a6', 'hex')] as const

const wrapThere = ([name, iv]: typeof RFC_3394 | typeof RFC_5649, key: Buffer, value: Buffer): Buffer => {
  const cipher = createCipheriv(name, key, iv)
  return Buffer.concat([cipher.update(value), cipher.final()])
}
const unwrapThere = ([name, iv]: typeof RFC_3394 | typeof RFC_5649, key: Buffer, wrapped: Buffer): Buffer => {
  const decipher = createDecipheriv(name, key, iv)
  return Buffer.concat([decipher.update(wrapped), decipher.final()])
}

/** For each method: how OpenSSL wraps and unwraps, and the size of a wrapped 16-byte key in AWS's samples. */
const AES_METHODS = {
  'aes-no-pad': {
    wrap: (key: Buffer, value: Buffer) => wrapThere(RFC_3394, key, value),
    unwrap: (key: Buffer, wrapped: Buffer) => unwrapThere(RFC_3394, key, wrapped),
    length: 24,
  },
  'aes-zero-pad': {
    wrap: (key: Buffer, value: Buffer) => wrapThere(RFC_5649, key, value),
    unwrap: (key: Buffer, wrapped: Buffer) => unwrapThere(RFC_5649, key, wrapped),
    length: 24,
  },
  'aes-pkcs5-pad': {
    wrap: (key: Buffer, value: Buffer) => wrapThere(RFC_3394, key, withPadding(value)),
    unwrap: (key: Buffer, wrapped: Buffer) => unwrapThere(RFC_3394, key, wrapped).subarray(0, -8),
    length: 32,
  },
} as const

test('AES key wrap is interoperable with OpenSSL in both directions', async (t) => {
  const bench = await workbench(t)
  const { done } = bench
  const shared = await sharedKey(bench)
  const { key: payload } = await done<KeyResponse>('key generate-symmetric aes --label payload --key-length-bytes 16')
  for (const [method, there] of Object.entries(AES_METHODS)) {
    const wrap = `key wrap ${method} --payload-filter attr.label=payload --wrapping-filter attr.label=shared`
    const wrapped = await done<WrapResponse>(wrap)
    t.deepEqual(Object.keys(wrapped), ['payload_key_reference', 'wrapping_key_reference', 'wrapped_key_data'])
    t.is(wrapped['payload_key_reference'], payload['key-reference'])
    const data = Buffer.from(wrapped['wrapped_key_data'] ?? '', 'base64')
    t.is(data.length, there.length, method)
    t.is(checkValue(there.unwrap(shared, data)), payload.attributes['check-value'])

    const value = randomBytes(24)
    const back = there.wrap(shared, value).toString('base64')
    const unwrap = `key unwrap ${method} --filter attr.label=shared --key-type-class aes --label back-${method}`
    const { key } = await done<KeyResponse>(`${unwrap} --data ${back}`)
    t.like(key.attributes, {
      'check-value': checkValue(value),
      'key-length-bytes': 24,
      token: true,
      sign: true,
      verify: true,
      sensitive: true,
      extractable: true,
      local: false,
      'always-sensitive': false,
      'never-extractable': false,
    })
  }
})

test("GCM wrapping returns the HSM's IV separately or prepends it", async (t) => {
  const bench = await workbench(t)
  const { done, cli } = bench
  const shared = await sharedKey(bench)
  const { key: payload } = await done<KeyResponse>('key generate-symmetric aes --label payload --key-length-bytes 16')
  const filters = '--payload-filter attr.label=payload --wrapping-filter attr.label=shared'
  const open = (iv: Buffer, sealed: Buffer): Buffer => {
    const decipher = createDecipheriv('aes-256-gcm', shared, iv, { authTagLength: 8 })
    decipher.setAAD(Buffer.of(0x10)).setAuthTag(sealed.subarray(-8))
    return Buffer.concat([decipher.update(sealed.subarray(0, -8)), decipher.final()])
  }
  const apart = await done<WrapResponse>(`key wrap aes-gcm ${filters} --tag-length-bits 64 --aad 0x10`)
  t.deepEqual(Object.keys(apart), ['payload_key_reference', 'wrapping_key_reference', 'iv', 'wrapped_key_data'])
  t.regex(apart['iv'] ?? '', /^0x[0-9a-f]{24}$/)
  const sealed = Buffer.from(apart['wrapped_key_data'] ?? '', 'base64')
  t.is(sealed.length, 24)
  const iv = Buffer.from((apart['iv'] ?? '').slice(2), 'hex')
  t.is(checkValue(open(iv, sealed)), payload.attributes['check-value'])

  const inFront = await done<WrapResponse>(`key wrap cloudhsm-aes-gcm ${filters} --tag-length-bits 64 --aad 0x10`)
  const whole = Buffer.from(inFront['wrapped_key_data'] ?? '', 'base64')
  t.is(whole.length, 36)
  t.is(checkValue(open(whole.subarray(0, 12), whole.subarray(12))), payload.attributes['check-value'])

  const unwrap = (method: string) =>
    `key unwrap ${method} --filter attr.label=shared --key-type-class aes --label back --tag-length-bits 64`
  const back = [`${unwrap('aes-gcm')} --iv ${apart['iv']} --data ${apart['wrapped_key_data']}`]
  back.push(`${unwrap('cloudhsm-aes-gcm')} --data ${inFront['wrapped_key_data']}`)
  for (const line of back) {
    const { key } = await done<KeyResponse>(`${line} --aad 10`)
    t.is(key.attributes['check-value'], payload.attributes['check-value'])
    t.is((await cli(`${line} --aad 0x11`)).code, 1)
  }
})

const importPublic = async (t: ExecutionContext, { done, file }: Workbench): Promise<KeyObject> => {
  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  writeFileSync(file('there.pem'), publicKey.export({ type: 'spki', format: 'pem' }))
  const line = `key import pem --path ${file('there.pem')} --label there --key-type-class rsa-public`
  const imported = await done<KeyResponse & Readonly<{ message: string }>>(`${line} --attributes wrap=true`)
  t.is(imported.message, 'Successfully imported key')
  return privateKey
}

test('a key is wrapped with an RSA key whose private half only OpenSSL has', async (t) => {
  const bench = await workbench(t)
  const key = await importPublic(t, bench)
  const { key: payload } = await bench.done<KeyResponse>(
    'key generate-symmetric aes --label payload --key-length-bytes 16',
  )
  const filters = '--payload-filter attr.label=payload --wrapping-filter attr.label=there'
  const wrapped = async (method: string, options = '') => {
    const answer = await bench.done<WrapResponse>(`key wrap ${method} ${filters}${options}`)
    const names = Object.keys(answer)
    return { names, data: Buffer.from(answer[names.at(-1) ?? ''] ?? '', 'base64') }
  }
  const hyphens = ['payload-key-reference', 'wrapping-key-reference', 'wrapped-key-data']
  const direct = await wrapped('rsa-oaep', ` ${OAEP}`)
  t.deepEqual(direct.names, hyphens)
  t.is(checkValue(privateDecrypt({ key, ...oaep }, direct.data)), payload.attributes['check-value'])

  const through = await wrapped('rsa-aes', ` ${OAEP}`)
  t.deepEqual(through.names, hyphens)
  t.is(through.data.length, 280)
  const between = privateDecrypt({ key, ...oaep }, through.data.subarray(0, 256))
  t.is(checkValue(unwrapThere(RFC_5649, between, through.data.subarray(256))), payload.attributes['check-value'])

  const old = await wrapped('rsa-pkcs')
  t.deepEqual(old.names, ['payload_key_reference', 'wrapping_key_reference', 'wrapped_key_data'])
  t.is(old.data.length, 256)
})

test('a private key from OpenSSL is unwrapped from a file as a session key or a token key', async (t) => {
  const bench = await workbench(t)
  const shared = await sharedKey(bench)
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' })
  writeFileSync(bench.file('wrapped'), wrapThere(RFC_5649, shared, privateKey.export({ type: 'pkcs8', format: 'der' })))
  const unwrap = 'key unwrap aes-zero-pad --filter attr.label=shared --key-type-class ec-private --label mine'
  const line = `${unwrap} --data-path ${bench.file('wrapped')} --attributes sign=true`
  const { key } = await bench.done<KeyResponse>(line)
  t.like(key.attributes, { class: 'private-key', 'key-type': 'ec', curve: 'prime256v1', sign: true, local: false })
  const { x = '' } = publicKey.export({ format: 'jwk' })
  t.true(String(key.attributes['ec-point']).includes(Buffer.from(x, 'base64url').toString('hex')))
  const { key: passing } = await bench.done<KeyResponse>(`${line} extractable=false --session`)
  t.like(passing.attributes, { token: false, extractable: false })
  t.is(passing['key-info']['cluster-coverage'], 'session')

  const there = `--payload-filter key-reference=${key['key-reference']} --wrapping-filter attr.label=shared`
  await bench.done(`key wrap aes-zero-pad ${there} --path ${bench.file('again')}`)
  const pkcs8 = unwrapThere(RFC_5649, shared, readFileSync(bench.file('again')))
  t.true(pkcs8.includes(Buffer.from(privateKey.export({ format: 'jwk' }).d ?? '', 'base64url')))
})

test('keys that cannot be wrapped and unreadable input are rejected with a message', async (t) => {
  const bench = await workbench(t)
  await sharedKey(bench)
  await bench.done('key generate-symmetric aes --label fixed --key-length-bytes 16 --attributes extractable=false')
  const wrap = 'key wrap aes-no-pad --payload-filter attr.label=fixed --wrapping-filter attr.label=shared'
  t.like(await bench.cli(wrap), { code: 1, data: 'The key "fixed" has CKA_EXTRACTABLE false.' })
  const unwrap = (method: string) => `key unwrap ${method} --filter attr.label=shared --key-type-class aes --label x`
  for (const [line, message] of [
    [`${unwrap('aes-no-pad')} --data !`, 'Invalid value for --data: expected base64'],
    [
      `${unwrap('aes-no-pad')} --data-path ${bench.file('none')}`,
      `Cannot read ${bench.file('none')}: there is no such file or folder (ENOENT)`,
    ],
    [`${unwrap('aes-gcm')} --iv 0x00 --tag-length-bits 64 --data AAAA`, 'Invalid value for --iv: expected 12 bytes'],
    [
      `${unwrap('aes-gcm')} --iv x --tag-length-bits 64 --data AAAA`,
      'Invalid value for --iv: expected hexadecimal digits',
    ],
    [
      `${unwrap('rsa-oaep')} --hash-function sha256 --mgf mgf1-sha1 --data AAAA`,
      'The mask generation function must be of the same hash as --hash-function',
    ],
  ] as const) {
    t.like(await bench.cli(line), { code: 1, data: message })
  }
  const both = await bench.cli(`${unwrap('aes-no-pad')} --data AAAA --data-path x`)
  t.regex(both.errors, /'--data-path <DATA_PATH>' cannot be used with '--data <DATA>'/)
  const neither = await bench.cli(unwrap('aes-no-pad'))
  t.regex(neither.errors, /not provided:\n {2}<--data-path <DATA_PATH>\|--data <DATA>>\n/)
})
