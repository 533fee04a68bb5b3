import { copyFile, readFile, stat, writeFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import { inTrixie, type ModuleName, MODULES, requireTool } from '../support/tools.ts'
import { type SoftToken, serveSoftToken, PIN, runner } from './soft-token.ts'

const P11_KIT = '/usr/lib/x86_64-linux-gnu/pkcs11/p11-kit-client.so'

type Bench = SoftToken &
  Readonly<{ module: string; inside: (...argv: ReadonlyArray<string>) => string; asUser: Bench['inside'] }>

/** The path of a module as Debian 13's programs see it, or undefined if the module is missing. */
const seenModule = async (t: ExecutionContext, name: ModuleName, { file }: SoftToken): Promise<string | undefined> => {
  if (name === 'p11-kit-client.so') return P11_KIT
  const module = requireTool(t, name)
  if (module === undefined) return undefined
  await copyFile(module, file(name))
  return `/mnt/${name}`
}

/**
 * Defines a test of Debian 13's programs on a soft token, for each module. Their p11-kit (0.25) passes mechanisms that Debian 12's filters
 * out, and their pkcs11-tool supports more mechanisms.
 */
const inDebian13 = (title: string, run: (t: ExecutionContext, bench: Bench) => Promise<void>): void => {
  for (const name of MODULES) {
    test.serial(`${title} (${name})`, async (t) => {
      const root = requireTool(t, 'trixie')
      if (root === undefined) return
      const token = await serveSoftToken(t)
      const module = await seenModule(t, name, token)
      if (module === undefined) return
      const call = runner(token.folder, '/mnt', { PKCS11_PROVIDER_MODULE: module })
      const inside: Bench['inside'] = (...argv) => {
        const [command, args] = inTrixie(root, token.folder, argv)
        const { status, text } = call(command, ...args)
        t.is(status, 0, `${argv.join(' ')}\n${text}`)
        return text
      }
      const asUser: Bench['inside'] = (...args) =>
        inside('pkcs11-tool', '--module', module, '--login', '--pin', PIN, ...args)
      await run(t, { ...token, module, inside, asUser })
    })
  }
}

/**
 * Encrypts with a caller-supplied IV, which p11-kit's library accepts. hsmlab's module behaves like CloudHSM: the HSM generates the IV, and
 * pkcs11-tool does not print it.
 */
const throughP11Kit =
  (inside: Bench['inside']): Bench['inside'] =>
  (...args) =>
    inside('pkcs11-tool', '--module', P11_KIT, '--login', '--pin', PIN, ...args)

const files = (input: string, output: string) => ['--input-file', `/mnt/${input}`, '--output-file', `/mnt/${output}`]

inDebian13(
  'hashed ECDSA and hashed PSS are signed, and OpenSSL verifies them',
  async (t, { module, inside, asUser, file }) => {
    await writeFile(file('message'), 'a message')
    asUser('--keypairgen', '--key-type', 'EC:prime256v1', '--id', '01', '--private', '--usage-sign')
    asUser('--keypairgen', '--key-type', 'rsa:2048', '--id', '02', '--private', '--usage-sign')
    const sign = ['--sign', ...files('message', 'signature')]
    asUser(...sign, '--mechanism', 'ECDSA-SHA256', '--id', '01', '--signature-format', 'openssl')
    const verify = (id: string, ...options: ReadonlyArray<string>) => {
      inside('pkcs11-tool', '--module', module, '--read-object', '--type', 'pubkey', '--id', id, '-o', '/mnt/key.der')
      inside('openssl', 'pkey', '-pubin', '-inform', 'DER', '-in', '/mnt/key.der', '-out', '/mnt/key.pem')
      const given = ['-verify', '/mnt/key.pem', '-signature', '/mnt/signature', '/mnt/message']
      return inside('openssl', 'dgst', '-sha256', ...options, ...given)
    }
    t.regex(verify('01'), /Verified OK/)
    asUser(...sign, '--mechanism', 'SHA256-RSA-PKCS-PSS', '--id', '02')
    t.regex(verify('02', '-sigopt', 'rsa_padding_mode:pss', '-sigopt', 'rsa_pss_saltlen:32'), /Verified OK/)
  },
)

inDebian13('AES in CBC, CBC with padding and GCM comes back', async (t, { inside, asUser, file }) => {
  asUser('--keygen', '--key-type', 'AES:32', '--id', '03', '--private', '--usage-decrypt')
  const comesBack = async (seal: Bench['inside'], plain: string, ...mechanism: ReadonlyArray<string>) => {
    await writeFile(file('plain'), plain)
    const withKey = ['--id', '03', '--mechanism', ...mechanism]
    seal('--encrypt', ...withKey, ...files('plain', 'cipher'))
    asUser('--decrypt', ...withKey, ...files('cipher', 'again'))
    t.is(await readFile(file('again'), 'utf8'), plain)
    t.not(await readFile(file('cipher'), 'utf8'), plain)
  }
  const block = ['--iv', '000102030405060708090a0b0c0d0e0f']
  const blocks = 'two whole blocks, 32 characters.'
  await comesBack(asUser, blocks.repeat(100), 'AES-CBC', ...block)
  await comesBack(asUser, `${blocks.repeat(100)} and more`, 'AES-CBC-PAD', ...block)
  // pkcs11-tool splits input longer than its buffer into parts, which AES-GCM does not support.
  const gcm = ['--iv', '000102030405060708090a0b', '--aad', '00112233', '--tag-bits-len', '128']
  await comesBack(throughP11Kit(inside), 'a message', 'AES-GCM', ...gcm)
})

inDebian13('an AES key goes out under AES-GCM and comes back', async (t, { inside, asUser }) => {
  const value = (text: string): string | undefined => /VALUE: +([0-9a-f]{64})/.exec(text)?.[1]
  asUser('--keygen', '--key-type', 'AES:32', '--id', '06', '--private', '--usage-wrap')
  const created = value(asUser('--keygen', '--key-type', 'AES:32', '--id', '07', '--private', '--extractable'))
  const gcm = ['--mechanism', 'AES-GCM', '--iv', '000102030405060708090a0b', '--tag-bits-len', '128', '--id', '06']
  throughP11Kit(inside)('--wrap', ...gcm, '--application-id', '07', '--output-file', '/mnt/wrapped')
  const back = ['--input-file', '/mnt/wrapped', '--key-type', 'AES:', '--application-id', '08', '--extractable']
  t.is(value(asUser('--unwrap', ...gcm, ...back)), created)
  t.truthy(created)
})

inDebian13('pkcs11-tool makes an HMAC', async (t, { asUser, file }) => {
  asUser('--keygen', '--key-type', 'GENERIC:32', '--id', '04', '--private', '--usage-sign')
  await writeFile(file('message'), 'a message')
  asUser('--sign', '--mechanism', 'SHA256-HMAC', '--id', '04', ...files('message', 'mac'))
  t.is((await stat(file('mac'))).size, 32)
})

inDebian13('OpenSSL 3.5 signs through pkcs11-provider', async (t, { module, inside, asUser, file }) => {
  await writeFile(file('message'), 'a message')
  asUser('--keypairgen', '--key-type', 'EC:prime256v1', '--label', 'provided', '--id', '05', '--private')
  const key = `pkcs11:token=hsm1;object=provided;type=private?pin-value=${PIN}`
  const providers = ['-provider', 'pkcs11', '-provider', 'default', '-propquery', '?provider=pkcs11']
  inside('openssl', 'dgst', ...providers, '-sha256', '-sign', key, '-out', '/mnt/signature', '/mnt/message')
  inside('pkcs11-tool', '--module', module, '--read-object', '--type', 'pubkey', '--id', '05', '-o', '/mnt/key.der')
  inside('openssl', 'pkey', '-pubin', '-inform', 'DER', '-in', '/mnt/key.der', '-out', '/mnt/key.pem')
  const given = ['-verify', '/mnt/key.pem', '-signature', '/mnt/signature', '/mnt/message']
  t.regex(inside('openssl', 'dgst', '-sha256', ...given), /Verified OK/)
})
