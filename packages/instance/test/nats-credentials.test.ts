import { X509Certificate } from 'node:crypto'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { newNkeySeed, nkeyOf } from '@hsmlab/adapter-nats'
import { natsOperator } from '@hsmlab/adapter-nats/testing'
import { createCa } from '@hsmlab/adapter-node'
import { addressesIn, hideLogins, splitAddress, withHiddenLogin } from '../src/nats/nats-address.ts'
import { readNatsCredentials } from '../src/nats/read-nats-credentials.ts'

type Arguments = Parameters<typeof readNatsCredentials>

const { certificate, privateKey } = createCa('client', Date.now() * 1000)
const SEED = newNkeySeed()
const CREDS = natsOperator().creds()

const fileOf = async (t: ExecutionContext, content: string | Uint8Array): Promise<string> => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-nats-file-'))
  t.teardown(() => rm(folder, { recursive: true }))
  await writeFile(join(folder, 'file'), content)
  return join(folder, 'file')
}

const read = async (options: Arguments[0], environment: Arguments[1] = {}, login?: string): Promise<unknown> => {
  const result = await readNatsCredentials(options, environment, login)
  return E.isLeft(result) ? result.left.message : result.right
}

const SAVED: Readonly<Record<string, (text: string) => string | Uint8Array>> = {
  'as they are': (text) => text,
  'without the last line end': (text) => text.trimEnd(),
  'with a byte order mark and CRLF': (text) => `\u{feff}${text.replaceAll('\n', '\r\n')}`,
  'in UTF-16': (text) => Buffer.from(`\u{feff}${text}`, 'utf16le'),
}

for (const [how, save] of Object.entries(SAVED)) {
  test(`files are read ${how}`, async (t) => {
    const file = (text: string): Promise<string> => fileOf(t, save(text))
    const options = {
      natsTlsca: await file(certificate),
      natsTlscert: await file(privateKey + certificate),
      natsCreds: await file(CREDS),
      natsUser: 'me',
      natsPasswordFile: await file('pass word\n'),
    }
    const expected = { ca: certificate, certificate, key: privateKey, creds: CREDS, user: 'me', password: 'pass word' }
    t.deepEqual(await read(options), expected)
    t.deepEqual(await read({ natsNkey: await file(`${SEED}\n${nkeyOf(SEED)}\n`) }), { nkeySeed: SEED })
  })
}

test('environment variables name the credential files, and options override them', async (t) => {
  const environment = {
    HSMLAB_NATS_CA: await fileOf(t, new X509Certificate(certificate).raw),
    HSMLAB_NATS_NKEY: await fileOf(t, SEED),
    HSMLAB_NATS_TOKEN: 'secret',
  }
  t.deepEqual(await read({}, environment), { ca: certificate, nkeySeed: SEED, token: 'secret' })
  const options = { natsCreds: await fileOf(t, CREDS), natsTokenFile: await fileOf(t, 'other\n') }
  t.deepEqual(await read(options, environment), { ca: certificate, creds: CREDS, token: 'other' })
})

test('an invalid file is refused with the cause, and no secret is quoted', async (t) => {
  const file = (text: string): Promise<string> => fileOf(t, text)
  const old = createCa('old', Date.UTC(2001, 0) * 1000)
  const mistakes: ReadonlyArray<readonly [Arguments[0], RegExp]> = [
    [{ natsTlsca: await file(privateKey) }, /^--nats-tlsca: .* it is a private key/],
    [{ natsTlsca: await file(certificate.replace(/\n.{64}/, '')) }, /cut off or altered/],
    [{ natsTlscert: await file(certificate) }, /Name the key's file with --nats-tlskey/],
    [{ natsTlscert: await file(certificate), natsTlskey: await file(old.privateKey) }, /not hold the key of/],
    [{ natsTlscert: await file(old.certificate + old.privateKey) }, /expired at 2011/],
    [{ natsTlskey: await file(privateKey) }, /add --nats-tlscert/],
    [{ natsNkey: SEED }, /takes the path of a file/],
    [{ natsNkey: await file(nkeyOf(SEED)) }, /public key/],
    [{ natsNkey: await file(CREDS) }, /with --nats-creds/],
    [{ natsCreds: await file(SEED) }, /with --nats-nkey/],
    [{ natsCreds: await file(CREDS.replace(/^SU.*/m, SEED)) }, /of different users/],
    [{ natsCreds: await file(CREDS), natsNkey: await file(SEED) }, /not both/],
    [{ natsTokenFile: await file(`${SEED}\nmore`) }, /more than one line/],
    [{ natsUser: 'me' }, /has no password/],
  ]
  for (const [options, cause] of mistakes) {
    const message = String(await read(options))
    t.regex(message, cause)
    t.false(message.includes(SEED))
  }
})

test('an address can contain a user and password, or a token', async (t) => {
  t.deepEqual(await read({}, {}, 'me:p%40ss:word'), { user: 'me', password: 'p@ss:word' })
  t.deepEqual(await read({}, {}, '100%'), { token: '100%' })
  t.deepEqual(await read({}, { HSMLAB_NATS_PASSWORD: 'secret' }, 'me'), { user: 'me', password: 'secret' })
  t.deepEqual(
    addressesIn('nats://me:a,#/@b@one:4222, tls://two').map((url) => splitAddress(url, 'nats')),
    [
      { url: 'nats://one:4222', login: 'me:a,#/@b' },
      { url: 'tls://two', login: undefined },
    ],
  )
})

test('credentials are passed to a new process outside its command line', (t) => {
  const url = 'nats://me:secret@one:4222'
  const { args, variables } = hideLogins(['--empty', `--nats=${url},nats://two`], [url, 'nats://two'])
  t.deepEqual(args, ['--empty', '--nats=nats://one:4222,nats://two'])
  t.is(withHiddenLogin('nats://one:4222', variables), url)
  t.is(withHiddenLogin('nats://two', variables), 'nats://two')
})
