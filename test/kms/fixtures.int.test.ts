import { generateKeyPairSync, verify } from 'node:crypto'
import { writeFile } from 'node:fs/promises'
import * as kms from '@aws-sdk/client-kms'
import * as s3 from '@aws-sdk/client-s3'
import test from 'ava'
import { systemPrograms } from '../support/pkcs11.ts'
import { makeHome, up, USER1 } from '../support/instance.ts'
import { checkedClient } from './clients.ts'

const ID = '11112222-3333-4444-5555-666677778888'
const MATERIAL = Buffer.alloc(32, 7)
const pair = generateKeyPairSync('ec', { namedCurve: 'P-256' })
const PEM = pair.privateKey.export({ format: 'pem', type: 'sec1' })

const indented = (text: string, spaces: number): string => text.trimEnd().replaceAll(/^/gm, ' '.repeat(spaces))

const FILE = `# What the tests of an application expect.
users:
  - { name: app, password: appPassword1 }
keys:
  - label: signing
    id: '01'
    owner: app
    material: |
${indented(PEM, 6)}
kms:
  - id: ${ID}
    alias: alias/orders
    material: ${MATERIAL.toString('base64')}
  - id: aaaabbbb-cccc-dddd-eeee-ffff00001111
    spec: ECC_NIST_P256
    material: |
${indented(PEM, 6)}
`

test('fixtures exist after every start, and a restart does not change them', async (t) => {
  const home = await makeHome(t)
  const path = home.file('fixtures.yaml')
  await writeFile(path, FILE)
  const first = await up(t, home, '--fixtures', path)
  const client = checkedClient(t, first.ready.endpoint, undefined)
  const { CiphertextBlob, KeyId } = await client.send(
    new kms.EncryptCommand({ KeyId: 'alias/orders', Plaintext: Buffer.from('hello') }),
  )
  t.is(KeyId, `arn:aws:kms:us-east-1:000000000000:key/${ID}`)
  const signed = await client.send(
    new kms.SignCommand({
      KeyId: 'aaaabbbb-cccc-dddd-eeee-ffff00001111',
      Message: Buffer.from('hello'),
      SigningAlgorithm: 'ECDSA_SHA_256',
    }),
  )
  t.true(verify('sha256', Buffer.from('hello'), pair.publicKey, Buffer.from(signed.Signature ?? [])))
  const records = async () => (await home.asked<Readonly<{ kms: Readonly<{ records: number }> }>>('replay')).kms.records
  const before = await records()
  await first.stop()

  const second = await up(t, home, '--fixtures', path)
  t.is(await records(), before + 1, 'the uses of the keys were written down, and nothing else')
  const keys = await home.cloudhsmCli({ role: 'crypto-user', pin: 'app:appPassword1' }, 'key', 'list')
  t.regex(keys.text, /"total_key_count": 1/)
  const again = checkedClient(t, second.ready.endpoint, undefined)
  const opened = await again.send(new kms.DecryptCommand({ CiphertextBlob }))
  t.is(Buffer.from(opened.Plaintext ?? []).toString(), 'hello')
})

test('an error in the fixtures file is reported with its line', async (t) => {
  const home = await makeHome(t)
  const path = home.file('fixtures.yaml')
  await writeFile(path, 'users:\n  - name: app\n    pasword: appPassword1\n')
  const { status, text } = await home.hsmlab('up', '--port', '0', '--fixtures', path)
  t.not(status, 0)
  t.regex(text, /fixtures\.yaml:3: users\.0\.pasword: there is no such member; did you mean password\?/)
})

const WITHOUT_IDS = `keys:
  - { label: wrap }
  - { label: mac, type: generic-secret }
  - { label: web, type: rsa }
  - { label: signer, id: '0a', type: ec }
kms:
  - { alias: alias/drawn, origin: AWS_CLOUDHSM }
  - { alias: alias/fixed, origin: AWS_CLOUDHSM, material: ${MATERIAL.toString('base64')} }
  - { spec: HMAC_256 }
buckets:
  - plain
  - { name: invoices, kmsKey: alias/drawn, versioning: true }
`

test('fixture keys without material or ids, key store keys and buckets are created only once', async (t) => {
  const [home, elsewhere] = [await makeHome(t), await makeHome(t)]
  const path = home.file('fixtures.yaml')
  await writeFile(path, WITHOUT_IDS)
  const made = async () => {
    const replayed = await home.asked<Readonly<Record<'kms' | 's3', Readonly<{ records: number }>>>>('replay')
    const { clusters } = await home.status()
    return [
      replayed.kms.records,
      replayed.s3.records,
      Math.max(...(clusters[0]?.hsms ?? []).map(({ keys = 0 }) => keys)),
    ]
  }
  const first = await up(t, home, '--fixtures', path)
  const before = await made()
  await first.stop()
  const second = await up(t, home, '--fixtures', path)
  t.deepEqual(await made(), before)
  t.regex((await home.cloudhsmCli(USER1, 'key', 'list')).text, /"total_key_count": 6/)

  const { endpoint } = second.ready
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'any' }
  const storage = new s3.S3Client({ endpoint, region: 'us-east-1', credentials, forcePathStyle: true })
  const client = checkedClient(t, endpoint, undefined)
  const { KeyMetadata } = await client.send(new kms.DescribeKeyCommand({ KeyId: 'alias/drawn' }))
  t.is(KeyMetadata?.Origin, 'AWS_CLOUDHSM')
  const put = await storage.send(new s3.PutObjectCommand({ Bucket: 'invoices', Key: 'a', Body: 'text' }))
  t.is(put.SSEKMSKeyId, KeyMetadata?.Arn)
  t.truthy(put.VersionId)
  t.is((await storage.send(new s3.ListBucketsCommand({}))).Buckets?.length, 2)

  const { CiphertextBlob } = await client.send(
    new kms.EncryptCommand({ KeyId: 'alias/fixed', Plaintext: Buffer.from('hello') }),
  )
  const other = checkedClient(t, (await up(t, elsewhere, '--fixtures', path)).ready.endpoint, undefined)
  const opened = await other.send(new kms.DecryptCommand({ CiphertextBlob }))
  t.is(Buffer.from(opened.Plaintext ?? []).toString(), 'hello')

  const programs = systemPrograms(t, { ...home, ...second }, 'libhsmlab_pkcs11.so')
  if (programs === undefined) return
  const signing = ['--sign', '--id', '0a', '--mechanism', 'ECDSA-SHA256', '--signature-format', 'openssl']
  await programs.asUser(...signing, '--input-file', path, '--output-file', 'signature')
  await programs.openssl('dgst', '-sha256', '-verify', await programs.exportKey('0a'), '-signature', 'signature', path)
})

test('the error for key material of the wrong length states the length that the key spec requires', async (t) => {
  const home = await makeHome(t)
  await writeFile(home.file('short.yaml'), `kms: [{ alias: alias/short, material: ${'ab'.repeat(16)} }]`)
  const { text } = await home.hsmlab('up', '--empty', '--port', '0', '--no-console', '--fixtures', 'short.yaml')
  t.regex(text, /alias\/short could not be created: .* takes 32 bytes .* The material is 16 bytes in hexadecimal/)
})
