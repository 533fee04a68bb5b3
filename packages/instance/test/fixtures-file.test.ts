import { generateKeyPairSync } from 'node:crypto'
import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { type Fixtures, readFixtures } from '../src/fixtures/fixtures-file.ts'

const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-384' })
const PEM = privateKey.export({ format: 'pem', type: 'pkcs8' })
const [ONE, OTHER, READY_MADE] = ['111122223333', '444455556666', '000000000000']

const read = (file: string | object, ...accounts: ReadonlyArray<string>) =>
  readFixtures(typeof file === 'string' ? file : JSON.stringify(file), 'f.yaml', {
    people: accounts.map((account) => ({ account })),
  })

const fixturesOf = (...args: Parameters<typeof read>): Fixtures =>
  E.getOrElse((problem: string): Fixtures => {
    throw new Error(problem)
  })(read(...args))

const problemOf = (...args: Parameters<typeof read>): string =>
  E.match(
    (problem: string) => problem,
    () => 'accepted',
  )(read(...args))

test('unquoted digits get a hint to add quotes, and the error does not echo a password', (t) => {
  const problem = problemOf('users:\n  - name: app\n    password: 12345678\n')
  t.regex(problem, /^f\.yaml:3: users\.0\.password: .*Put it in quotes/)
  t.notRegex(problem, /12345678/)
  const others = [
    'keys: [{ label: a, id: 01 }]',
    'keys: [{ label: 7 }]',
    `kms: [{ material: ${'01'.repeat(32)} }]`,
    `account: ${ONE}`,
  ]
  for (const file of others) t.regex(problemOf(file), /Put it in quotes/, file)
})

test('unreadable key material gets an error with the accepted formats or a fix', (t) => {
  const encrypted = privateKey.export({ format: 'pem', type: 'pkcs8', cipher: 'aes-256-cbc', passphrase: 'secret' })
  const cases = [
    [
      'keys/signing.pem',
      /private RSA, EC or Ed25519 key in PEM, or .* base64 or hexadecimal, and not the name of a file/,
    ],
    [publicKey.export({ format: 'pem', type: 'spki' }), /public key only/],
    [encrypted, /has a password.*openssl pkey/],
    [PEM.replaceAll('\n', ' '), /material: \|/],
    [generateKeyPairSync('x25519').privateKey.export({ format: 'pem', type: 'pkcs8' }), /of the type x25519/],
  ] as const
  for (const [material, message] of cases) {
    t.regex(problemOf({ keys: [{ label: 'a', material }] }), message)
    t.regex(problemOf({ kms: [{ material }] }), message)
  }
})

test('the key type and spec are inferred from PEM and DER material', (t) => {
  const der = privateKey.export({ format: 'der', type: 'sec1' }).toString('base64').replaceAll(/.{64}/g, '$&\n')
  for (const material of [PEM, der]) {
    t.like(fixturesOf({ keys: [{ label: 'a', material }], kms: [{ material }] }), {
      keys: [{ type: 'ec-p384' }],
      kms: [{ spec: 'ECC_NIST_P384' }],
    })
  }
  const secret = { label: 'a', material: 'ab'.repeat(32) }
  t.like(fixturesOf({ keys: [secret, { ...secret, label: 'b', type: 'generic-secret' }] }).keys, [
    { type: 'aes' },
    { type: 'generic-secret' },
  ])
  t.regex(problemOf({ keys: [{ ...secret, type: 'aes-128' }] }), /which is 32 bytes in hexadecimal/)
  t.regex(problemOf({ keys: [{ label: 'a', type: 'dsa' }] }), /one of aes, .*ed25519/)
})

test('a KMS key without an id gets the same id at every start, regardless of its position in the file', (t) => {
  const idsOf = (kms: ReadonlyArray<object>) => fixturesOf({ kms }).kms.map(({ keyId }) => keyId)
  const ids = idsOf([{ alias: 'alias/a' }, {}, {}])
  t.is(new Set(ids).size, 3)
  t.regex(ids[0] ?? '', /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/)
  t.deepEqual(idsOf([{ alias: 'alias/new' }, { alias: 'alias/a' }, {}, {}]).slice(1), ids)
})

test("keys and buckets default to the IAM file's only account, and need an explicit account if there are several", (t) => {
  const file = { kms: [{ alias: 'alias/a' }], buckets: ['files'] }
  const inAccount = (account: string) => ({ kms: [{ account }], buckets: [{ account }] })
  t.like(fixturesOf(file), inAccount(READY_MADE))
  t.like(fixturesOf(file, ONE), inAccount(ONE))
  t.like(fixturesOf(file, ONE, READY_MADE), inAccount(READY_MADE))
  t.like(fixturesOf({ ...file, account: OTHER }, ONE, OTHER), inAccount(OTHER))
  t.regex(problemOf(file, ONE, OTHER), /kms\.0\.account: is needed.*111122223333, 444455556666/)
  t.regex(problemOf({ kms: [{ origin: 'AWS_CLOUDHSM' }] }, ONE), /key store is in the account 000000000000/)
})

test('entries that could not work as written are refused', (t) => {
  const cases = [
    ['keys: [{ label: a }, { label: a, type: rsa }]', /keys\.1\.label: an earlier key/],
    ['kms: [{ alias: alias/a }, { alias: [alias/b, alias/a] }]', /alias\/a is there twice/],
    ['kms: [{ origin: AWS_CLOUDHSM, spec: RSA_2048 }]', /SYMMETRIC_DEFAULT only/],
    ['buckets: [Files]', /lower-case letters/],
    ['{ kms: [{ alias: alias/orders }], buckets: [{ name: files, kmsKey: alias/order }] }', /one of alias\/orders/],
    [
      '{ users: [{ name: boss, password: password2, role: admin }], keys: [{ label: a, owner: boss }] }',
      /no crypto user/,
    ],
  ] as const
  for (const [file, message] of cases) t.regex(problemOf(file), message)
  for (const empty of ['', '# nothing yet', 'users:\nkms:\n']) t.is(problemOf(empty), 'accepted')
})
