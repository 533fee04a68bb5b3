import { generateKeyPairSync } from 'node:crypto'
import { mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import { readPublicKey } from '../../src/cloudhsm/public-key-file.ts'

const read = async (saved: string | Uint8Array): Promise<string> => {
  const path = join(mkdtempSync(join(tmpdir(), 'hsmlab-public-key-')), 'key')
  writeFileSync(path, saved)
  const found = await readPublicKey(path)
  return E.isRight(found) ? found.right : found.left.replace(path, 'x')
}

test('the public key is extracted from a private key in any OpenSSL format', async (t) => {
  const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const expected = toBase64(publicKey.export({ type: 'spki', format: 'der' }))
  for (const type of ['pkcs8', 'pkcs1'] as const) {
    t.is(await read(privateKey.export({ type, format: 'pem' })), expected)
    t.is(await read(privateKey.export({ type, format: 'der' })), expected)
  }
  t.is(await read(publicKey.export({ type: 'pkcs1', format: 'pem' })), expected)
})

test('an unsuitable key is rejected with a message that describes it', async (t) => {
  const small = generateKeyPairSync('rsa', { modulusLength: 1024 }).publicKey
  t.is(
    await read(small.export({ type: 'spki', format: 'pem' })),
    'x holds no RSA key of 2048 bits, but one of 1024 bits',
  )
  const curve = generateKeyPairSync('ec', { namedCurve: 'P-256' }).publicKey
  t.is(await read(curve.export({ type: 'spki', format: 'pem' })), 'x holds no RSA key of 2048 bits, but one of type ec')
})
