import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { NODE_EXTRA_CA_CERTS } from '../install/installed.ts'
import { startInstance } from '../support/instance.ts'
import { sectionOf } from '../support/page.ts'
import { read } from '../support/repository.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { followGuide, GUIDE, hasValidToken, withPkcs11Provider } from './guide-setup.ts'

const URL_SECTION = 'Use a pkcs11: URL'

/** Prints whether a handshake has stopped the event loop for most of the HSM's delay. */
const SLOW_HANDSHAKE = `$ hsmlab chaos call C_Sign --latency 2s --times 1
$ cat > handshake.mjs <<'END'
import { readFileSync } from 'node:fs'
import { monitorEventLoopDelay } from 'node:perf_hooks'
import { setTimeout as sleep } from 'node:timers/promises'
import { connect, createServer } from 'node:tls'
import { once } from 'node:events'
const server = createServer({ key: readFileSync('server.key'), cert: readFileSync('server.crt') })
await once(server.listen(0, '127.0.0.1'), 'listening')
const delay = monitorEventLoopDelay()
delay.enable()
await sleep(100)
await once(connect({ ...server.address(), host: '127.0.0.1', servername: 'localhost', ca: readFileSync('ca.crt') }), 'secureConnect')
await sleep(100)
console.log('blocked:', delay.max > 1.5e9)
process.exit()
END
$ node --openssl-config=hsm.cnf handshake.mjs
blocked: true`

test("with npm's latest packages, a CA key issues a certificate that OpenSSL and curl accept", async (t) => {
  const instance = await startInstance(t, { args: ['--strict'] })
  await followGuide(t, instance, ['Issue a certificate and serve HTTPS'], {
    tools: ['openssl', 'curl', 'npm'],
    ports: [8443],
    preparation: `echo {} > package.json; npm() { NODE_EXTRA_CA_CERTS='${NODE_EXTRA_CA_CERTS ?? ''}' command npm "$@"; }`,
    checks: `$ openssl verify -check_ss_sig -CAfile ca.crt ca.crt\nca.crt: OK\n${SLOW_HANDSHAKE}`,
  })
})

test('pkcs11-provider signs with a URL, and a derived public key cannot verify', async (t) => {
  if (!hasTools(t, 'trixie')) return
  const preparation = withPkcs11Provider(toolOf(t, 'trixie'))
  const project = await followGuide(t, await startInstance(t, { args: ['--strict'] }), [URL_SECTION], { preparation })
  if (project === undefined) return
  const type = (lines: string) => project.type(`${preparation}\n${lines}`)
  const node = 'node --openssl-config=pkcs11.cnf'
  const signed = await type(`sh make-key.sh other; ${node} url.mjs`)
  t.true(await hasValidToken(project.folder, signed.text), signed.text)
  const derived = await type(`sed "s|readFileSync('jwt.pub')|key|" url.mjs > derived.mjs; ${node} derived.mjs`)
  t.regex(derived.text, /JWSSignatureVerificationFailed/)
  for (const slip of [`CLOUDHSM_PIN=user1:wrong-password ${node}`, `unset CLOUDHSM_PIN; ${node}`, 'node']) {
    const { status, text } = await type(`${slip} url.mjs`)
    t.is(status, 1, text)
    t.notRegex(text, /^ann /m)
  }
})

/** Prints `ALGORITHM yes` or `ALGORITHM no` for each argument. A result that the public key's file rejects is `invalid`. */
const TRY_ALGORITHMS = `
import { createPrivateKey, createPublicKey } from 'node:crypto'
import { readFileSync } from 'node:fs'
import * as jose from 'jose'
const [source, ...algorithms] = process.argv.slice(2)
const NAMES = [[/^ES256|^ECDH/, 'p256'], [/^ES384/, 'p384'], [/^ES512/, 'p521'], [/^[RP]S/, 'rsa'], [/^Ed/, 'ed'], [/^HS/, 'hmac'], [/KW$/, 'aes']]
const load = (name) => createPrivateKey(source === 'file' ? readFileSync(name + '.key')
  : { key: new URL('pkcs11:object=' + name), passphrase: process.env.CLOUDHSM_PIN })
const attempt = async (alg) => {
  const name = NAMES.find(([pattern]) => pattern.test(alg))?.[1] ?? alg
  const key = load(name)
  const publicKey = createPublicKey(readFileSync(name + '.pub'))
  if (/OAEP|ECDH|KW/.test(alg)) {
    const token = await new jose.EncryptJWT({ sub: 'yes' }).setProtectedHeader({ alg, enc: 'A256GCM' }).encrypt(publicKey)
    return (await jose.jwtDecrypt(token, key)).payload.sub
  }
  const token = await new jose.SignJWT({}).setProtectedHeader({ alg }).sign(key)
  return jose.jwtVerify(token, publicKey).then(() => 'yes', () => 'invalid')
}
for (const alg of algorithms) console.log(alg, await attempt(alg).catch(() => 'no'))
`

/** Each key may do all that its type can. Keys that the mode or `generate-file` refuses stay missing. */
const MAKE_KEYS = `
pair() {
  name=$1 uses=$2; shift 2
  sed "s/ec --curve secp256r1/$*/; s/sign=true/& $uses/" make-key.sh | sh -s "$name" || true
}
pair p256 derive=true ec --curve secp256r1
pair p384 '' ec --curve secp384r1
pair p521 '' ec --curve secp521r1
pair ed '' ec --curve ed25519
pair rsa decrypt=true rsa --modulus-size-bits 2048 --public-exponent 65537
for size in 44 65 87; do pair ML-DSA-$size '' ml-dsa --mldsa-algorithm ML-DSA-$size; done
cloudhsm-cli key generate-symmetric generic-secret --key-length-bytes 64 --label hmac --attributes sign=true
cloudhsm-cli key generate-symmetric aes --key-length-bytes 32 --label aes --attributes unwrap=true
for name in hmac aes; do
  cloudhsm-cli key generate-file --encoding cloudhsm-reference-pem --path $name.key --filter attr.label=$name && exit 1
done
true`

const ROWS = sectionOf(read(GUIDE), 'Algorithms')
  .split('\n')
  .filter((line) => line.startsWith('|'))
  .slice(2)
  .map((line) => line.split('|').map((cell) => cell.trim()))
  .flatMap(([, names = '', ...cells]) => names.split(', ').map((name) => ({ name, cells })))

for (const mode of ['FIPS', 'NON_FIPS']) {
  test(`the table of algorithms is correct in mode ${mode}`, async (t) => {
    if (!hasTools(t, 'trixie')) return
    const preparation = withPkcs11Provider(toolOf(t, 'trixie'))
    const project = await followGuide(t, await startInstance(t, { args: ['--mode', mode] }), [URL_SECTION], {
      preparation,
    })
    if (project === undefined) return
    const made = await project.type(MAKE_KEYS)
    t.is(made.status, 0, made.text)
    await writeFile(join(project.folder, 'try.mjs'), TRY_ALGORITHMS)
    t.true(ROWS.length > 15)
    for (const [column, start] of ['hsm.cnf try.mjs file', 'pkcs11.cnf try.mjs url'].entries()) {
      const names = ROWS.map(({ name }) => name).join(' ')
      const { stdout, text } = await project.type(`${preparation}\nnode --openssl-config=${start} ${names}`)
      const expected = ROWS.map(({ name, cells }) => `${name} ${cells[column] ?? ''}`).map((line) =>
        line.replace('in non-FIPS mode', mode === 'FIPS' ? 'no' : 'yes'),
      )
      t.deepEqual(stdout.toString().trimEnd().split('\n'), expected, text)
    }
  })
}
