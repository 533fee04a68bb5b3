import { readFile, writeFile } from 'node:fs/promises'
import type { ExecutionContext } from 'ava'
import { type Home, PIN, USER1 } from '../support/instance.ts'
import { type CommandResult, run } from '../support/run.ts'
import { toolOf } from '../support/tools.ts'

export type OpenSsl = (...args: ReadonlyArray<string>) => Promise<CommandResult>

/** Runs `openssl` in the home's folder. `env` selects the CloudHSM library. A failed command fails the test. */
export const opensslIn =
  (t: ExecutionContext, { folder }: Home, env: NodeJS.ProcessEnv): OpenSsl =>
  async (...args) => {
    const result = await run(toolOf(t, 'openssl'), args, {
      cwd: folder,
      env: { ...process.env, CLOUDHSM_PIN: PIN, ...env },
    })
    t.is(result.status, 0, `openssl ${args.join(' ')}\n${result.text}`)
    return result
  }

const GENERATE = {
  rsa: ['rsa', '--modulus-size-bits', '2048', '--public-exponent', '65537'],
  ec: ['ec', '--curve', 'prime256v1'],
  ed25519: ['ec', '--curve', 'ed25519'],
  'ml-dsa': ['ml-dsa', '--mldsa-algorithm', 'ML-DSA-65'],
} as const
export type Kind = keyof typeof GENERATE

/** Generates a key pair with `cloudhsm-cli` and writes `<name>.key`, a reference file for the private key. */
export const makeReference = async (
  t: ExecutionContext,
  home: Home,
  kind: Kind,
  name: string,
  encoding = 'reference-pem',
): Promise<void> => {
  const usage = kind === 'rsa' ? ['sign=true', 'decrypt=true'] : ['sign=true']
  const labels = ['--public-label', name, '--private-label', name, '--private-attributes', ...usage]
  const created = await home.cloudhsmCli(USER1, 'key', 'generate-asymmetric-pair', ...GENERATE[kind], ...labels)
  t.is(created.status, 0, created.text)
  const args = ['--encoding', encoding, '--path', home.file(`${name}.key`)]
  const filter = ['--filter', `attr.label=${name}`, 'attr.class=private-key']
  const written = await home.cloudhsmCli(USER1, 'key', 'generate-file', ...args, ...filter)
  t.is(written.status, 0, written.text)
}

/** Certifies `rsa.key` and `ec.key` as `rsa.crt` and `ec.crt`, and signs a message with them. `args` select the library. */
export const useKeys = async (
  t: ExecutionContext,
  home: Home,
  openssl: OpenSsl,
  ...args: ReadonlyArray<string>
): Promise<void> => {
  await writeFile(home.file('letter'), 'Meet me at noon.\n')
  for (const key of ['rsa', 'ec']) {
    const [csr, crt, pub] = [`${key}.csr`, `${key}.crt`, `${key}.pub`]
    const signer = ['-signkey', `${key}.key`]
    await openssl('req', '-new', ...args, '-key', `${key}.key`, '-subj', '/CN=localhost', '-out', csr)
    await openssl('x509', '-req', '-days', '9', ...args, '-in', csr, ...signer, '-out', crt)
    await openssl('verify', '-check_ss_sig', '-CAfile', crt, crt)
    await openssl('x509', '-in', crt, '-noout', '-pubkey', '-out', pub)
    for (const digest of [key === 'rsa' ? '-sha1' : '-sha256', '-sha512']) {
      await openssl('dgst', ...args, digest, '-sign', `${key}.key`, '-out', 'signature', 'letter')
      await openssl('dgst', digest, '-verify', pub, '-signature', 'signature', 'letter')
    }
    const signed = ['-signer', crt, '-inkey', `${key}.key`, '-in', 'letter', '-out', 'letter.cms']
    await openssl('cms', '-sign', ...args, ...signed)
    t.regex((await openssl('cms', '-verify', '-CAfile', crt, '-in', 'letter.cms')).text, /noon/)
  }
}

/** Creates `plain.key`, an ordinary key, and its certificate. Resolves to the path of a file with all certificates. */
export const certifySite = async (home: Home, openssl: OpenSsl): Promise<string> => {
  const plain = ['-newkey', 'rsa:2048', '-noenc', '-keyout', 'plain.key', '-out', 'plain.crt']
  await openssl('req', '-x509', '-subj', '/CN=plain.example', ...plain)
  const certificates = await Promise.all(['rsa.crt', 'ec.crt', 'plain.crt'].map((name) => readFile(home.file(name))))
  await writeFile(home.file('site.crt'), Buffer.concat(certificates))
  return home.file('site.crt')
}
