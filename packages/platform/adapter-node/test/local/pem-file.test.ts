import { generateKeyPairSync, X509Certificate } from 'node:crypto'
import { mkdtemp, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { readPemFile } from '../../src/local/index.ts'
import type { PemContent } from '../../src/local/pem-file.ts'
import { createCustomerCa } from '../../src/x509/customer-ca.ts'

const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
const certificate = createCustomerCa(Date.now() * 1000).certificate
const publicPem = publicKey.export({ type: 'spki', format: 'pem' })
const privatePem = privateKey.export({ type: 'pkcs8', format: 'pem' })

const read = async (name: string, content: PemContent, saved: string | Uint8Array): Promise<string> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-pem-'))
  const path = join(folder, name)
  await writeFile(path, saved)
  const found = await readPemFile(path, content)
  return E.isRight(found) ? found.right : found.left.replace(`${folder}/`, '')
}

for (const [how, saved] of [
  ['as OpenSSL writes it', certificate],
  ['with Windows line ends and a byte order mark', `\u{feff}${certificate.replaceAll('\n', '\r\n')}`],
  ['with the text that openssl x509 -text puts before it', `Certificate:\n    Data: Größe\n${certificate}`],
  ['indented, without a last line end', certificate.trimEnd().replaceAll(/^/gm, '    ')],
  ['in one line', certificate.replaceAll('\n', ' ')],
  ['in UTF-16, as Windows saves it', Buffer.from(`\u{feff}${certificate.replaceAll('\n', '\r\n')}`, 'utf16le')],
  ['in DER', new X509Certificate(certificate).raw],
] as const) {
  test(`a certificate is read ${how}`, async (t) => {
    t.is(await read(`${how}.crt`, 'certificate', saved), certificate)
  })
}

test('a chain keeps all its certificates, and DER keys are read', async (t) => {
  t.is(await read('chain', 'certificate', `${certificate}\n# root\n${certificate}`), certificate + certificate)
  t.is(await read('public.der', 'publicKey', publicKey.export({ type: 'spki', format: 'der' })), publicPem)
  t.is(await read('private.der', 'privateKey', privateKey.export({ type: 'pkcs8', format: 'der' })), privatePem)
})

test('the public key is preferred where a public or a private key is accepted', async (t) => {
  const either = async (saved: string): Promise<string> => {
    const path = join(await mkdtemp(join(tmpdir(), 'hsmlab-pem-')), 'key.pem')
    await writeFile(path, saved)
    const found = await readPemFile(path, 'publicKey', 'privateKey')
    return E.isRight(found) ? found.right : found.left.replace(path, 'x')
  }
  t.is(await either(privatePem), privatePem)
  t.is(await either(privatePem + publicPem), publicPem)
  t.is(await either(encrypted), 'x holds no public key in PEM format: it is a private key with a passphrase')
})

const encrypted = privateKey.export({ type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'x' })
for (const [what, content, saved, told] of [
  ['a private key', 'certificate', privatePem, 'holds no certificate in PEM format: it is a private key'],
  ['a private key', 'publicKey', privatePem, 'holds no public key in PEM format: it is a private key'],
  ['a public key', 'certificate', publicPem, 'holds no certificate in PEM format: it is a public key'],
  [
    'a key with a passphrase',
    'privateKey',
    encrypted,
    'holds no private key without a passphrase in PEM format: it is a private key with a passphrase',
  ],
  [
    'lower-case armour',
    'certificate',
    certificate.toLowerCase(),
    'holds no certificate in PEM format: it is PEM whose first or last line is altered',
  ],
  [
    'a certificate that is cut off',
    'certificate',
    certificate.slice(0, 300),
    'holds no certificate in PEM format: it is a certificate that is cut off or altered',
  ],
  [
    'PKCS #7',
    'certificate',
    '-----BEGIN PKCS7-----\nMIIB\n-----END PKCS7-----\n',
    'holds no certificate in PEM format: it is PKCS #7 (openssl pkcs7 -print_certs takes the certificates out)',
  ],
  ['two keys', 'publicKey', publicPem + publicPem, 'holds more than one public key'],
  ['other text', 'publicKey', 'nothing', 'holds no public key in PEM format'],
] as const) {
  test(`${what} is refused as a ${content}, and the error identifies it`, async (t) => {
    t.is(await read('x', content, saved), `x ${told}`)
  })
}

test('an empty file is reported as empty', async (t) => {
  t.is(await read('x', 'certificate', ''), 'x:1: is empty')
})
