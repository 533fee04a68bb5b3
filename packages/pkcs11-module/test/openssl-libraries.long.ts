import { copyFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { fromBase64, toBase64, utf8Bytes } from '@hsmlab/base'
import {
  curveOfEcParams,
  ecParams,
  ecPointOf,
  ecReferenceKey,
  ecSpki,
  ed25519Params,
  type KeyReference,
  referenceInfo,
} from '@hsmlab/crypto'
import { CKM } from '@hsmlab/pkcs11'
import { execute, leaveOut, requireProgram } from '@hsmlab/ports/programs'
import { opensslEngine, opensslProvider } from '../src/index.ts'
import { type TokenServer, openTokenServer } from './support/house.ts'
import { compile, keySources, makeFolder, requireModule, sources } from './support/native.ts'

/** The libraries for OpenSSL under valgrind and the sanitizers. */

const PIN = 'user1:password1'

const pem = (label: string, der: Uint8Array): string =>
  `-----BEGIN ${label}-----\n${(toBase64(der).match(/.{1,64}/g) ?? []).join('\n')}\n-----END ${label}-----\n`

type GeneratedKey = Readonly<{ reference: KeyReference; point: Uint8Array }>

/** Generates a key pair in the cluster with these CKA_EC_PARAMS. */
const makeKey = async (
  t: ExecutionContext,
  { cluster }: TokenServer,
  parameters: Uint8Array,
): Promise<GeneratedKey> => {
  const application = cluster.openApplication('test', { keyAvailabilityCheck: false })
  await application.login('crypto-user', 'user1', utf8Bytes('password1'))
  const options = { mechanism: CKM.CKM_EC_KEY_PAIR_GEN, tag: 0 }
  const template = { CKA_TOKEN: true, CKA_EC_PARAMS: toBase64(parameters), CKA_VERIFY: true }
  const created = await application.generateKeyPair(template, { CKA_TOKEN: true, CKA_SIGN: true }, options)
  if (E.isLeft(created)) return t.fail(JSON.stringify(created.left))
  const { handle, attributes } = created.right.privateKey
  const checkValue = fromBase64(attributes.CKA_CHECK_VALUE ?? toBase64(new Uint8Array(0)))
  return { reference: { handle, checkValue }, point: fromBase64(attributes.CKA_EC_POINT ?? toBase64(checkValue)) }
}

for (const sanitizer of ['thread', 'address,undefined']) {
  test.serial(`threads and a child process sign with one key, under the sanitizer ${sanitizer}`, async (t) => {
    const setarch = requireProgram(t, 'setarch')
    if (setarch === undefined || requireModule(t) === undefined) return
    const tokenServer = await openTokenServer(t)
    const { reference } = await makeKey(t, tokenServer, ecParams('secp256r1'))
    const options = ['-O1', `-fsanitize=${sanitizer}`, '-DPKCS11_HIDDEN', ...sources, ...keySources]
    const program = await compile('references', ...options)
    const check = Buffer.from(reference.checkValue ?? []).toString('hex')
    // Some kernels map memory at addresses that ThreadSanitizer does not expect.
    const args = ['-R', program, reference.handle.toString(16), check, '50']
    const env = { ...process.env, ...tokenServer.env, CLOUDHSM_PIN: PIN }
    await t.notThrowsAsync(execute(setarch, args, { env }))
  })
}

test.serial('valgrind sees no error in openssl with the engine and with the provider', async (t) => {
  const [engine, provider] = [opensslEngine(), opensslProvider()]
  if (engine === undefined || provider === undefined) return leaveOut(t, 'the libraries for OpenSSL are not built')
  const [valgrind, command] = [requireProgram(t, 'valgrind'), requireProgram(t, 'openssl')]
  if (valgrind === undefined || command === undefined) return
  const folder = makeFolder(t)
  const tokenServer = await openTokenServer(t, 'NON_FIPS')
  const ec = await makeKey(t, tokenServer, ecParams('secp256r1'))
  const edwards = await makeKey(t, tokenServer, ed25519Params())
  const curve = curveOfEcParams(ecParams('secp256r1')) ?? 'secp256r1'
  const point = ecPointOf(ec.point) ?? ec.point
  const ordinary = pem('EC PRIVATE KEY', ecReferenceKey(curve, point, ec.reference))
  const reference = pem('HSMLAB KEY REFERENCE', referenceInfo(ecSpki(curve, point), ec.reference))
  writeFileSync(join(folder, 'ec.key'), reference + ordinary)
  writeFileSync(join(folder, 'ed.key'), pem('HSMLAB KEY REFERENCE', referenceInfo(edwards.point, edwards.reference)))
  writeFileSync(join(folder, 'letter'), 'Meet me at noon.\n')
  const openssl = async (library: string, variable: string, ...args: ReadonlyArray<string>): Promise<void> => {
    copyFileSync(library, join(folder, 'cloudhsm.so'))
    const env = { ...process.env, ...tokenServer.env, CLOUDHSM_PIN: PIN, [variable]: folder }
    const watched = ['--quiet', '--error-exitcode=9', '--leak-check=full', '--errors-for-leak-kinds=definite', command]
    await t.notThrowsAsync(execute(valgrind, [...watched, ...args], { cwd: folder, env }), args.join(' '))
  }
  const signed = ['-sign', 'ec.key', '-out', 'signature', 'letter']
  await openssl(engine, 'OPENSSL_ENGINES', 'dgst', '-engine', 'cloudhsm', '-sha256', ...signed)
  const providers = ['-provider', 'default', '-provider', 'cloudhsm']
  await openssl(provider, 'OPENSSL_MODULES', 'dgst', ...providers, '-sha256', ...signed)
  await openssl(provider, 'OPENSSL_MODULES', 'dgst', '-provider', 'cloudhsm', '-provider', 'default', ...signed)
  const message = ['-rawin', '-inkey', 'ed.key', '-in', 'letter', '-out', 'signature']
  await openssl(provider, 'OPENSSL_MODULES', 'pkeyutl', ...providers, '-sign', ...message)
})
