import { readFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import { type CommandLine } from '../support/run.ts'
import { MODULES } from '../support/tools.ts'
import {
  type Command,
  type SoftToken,
  type SoftTokenOptions,
  serveSoftToken,
  PIN,
  requireTools,
  type Tools,
} from './soft-token.ts'

type Bench = SoftToken & Tools & Readonly<{ words: CommandLine; asUser: Command }>

/** Defines a test of `pkcs11-tool` key management for each module, on its own soft token. */
const onBench = (
  title: string,
  options: SoftTokenOptions,
  run: (t: ExecutionContext, bench: Bench) => Promise<void> | void,
): void => {
  for (const name of MODULES) {
    test.serial(`${title} (${name})`, async (t) => {
      const tools = requireTools(t, name)
      if (tools === undefined) return
      const token = await serveSoftToken(t, {}, options)
      const words: CommandLine = [tools.pkcs11Tool, '--module', tools.module, '--login', '--pin', PIN]
      const asUser: Command = (...args) => token.succeeds(tools.pkcs11Tool, ...words.slice(1), ...args)
      await run(t, { ...token, ...tools, words, asUser })
    })
  }
}

const id = (value: string): ReadonlyArray<string> => ['--id', value, '--private']

onBench('pkcs11-tool imports keys that OpenSSL made, and signs with them', {}, (t, bench) => {
  const { asUser, succeeds, openssl, file } = bench
  for (const [at, make] of [
    ['01', ['genpkey', '-algorithm', 'RSA', '-pkeyopt', 'rsa_keygen_bits:2048']],
    ['02', ['genpkey', '-algorithm', 'EC', '-pkeyopt', 'ec_paramgen_curve:P-256']],
  ] as const) {
    succeeds(openssl, ...make, '-out', file('key.pem'))
    // pkcs11-tool reads EC keys only in the traditional format.
    succeeds(openssl, 'pkey', '-traditional', '-in', file('key.pem'), '-outform', 'DER', '-out', file('key.der'))
    succeeds(openssl, 'pkey', '-in', file('key.pem'), '-pubout', '-out', file('public.pem'))
    asUser('--write-object', file('key.der'), '--type', 'privkey', ...id(at), '--usage-sign')
    succeeds(openssl, 'dgst', '-sha256', '-binary', '-out', file('digest'), file('key.pem'))
    const files = ['--input-file', file(at === '01' ? 'key.pem' : 'digest'), '--output-file', file('signature')]
    const mechanism = at === '01' ? ['SHA256-RSA-PKCS'] : ['ECDSA', '--signature-format', 'openssl']
    asUser('--sign', '--id', at, ...files, '--mechanism', ...mechanism)
    const given = ['-verify', file('public.pem'), '-signature', file('signature'), file('key.pem')]
    t.regex(succeeds(openssl, 'dgst', '-sha256', ...given).text, /Verified OK/)
  }
})

const VALUE = /VALUE: +([0-9a-f]{64})/

onBench('pkcs11-tool wraps an AES key under an RSA key and gets it back', { mode: 'NON_FIPS' }, (t, bench) => {
  const { asUser, file } = bench
  asUser('--keypairgen', '--key-type', 'rsa:2048', ...id('03'), '--usage-wrap')
  const [, value] = VALUE.exec(asUser('--keygen', '--key-type', 'AES:32', ...id('04'), '--extractable').text) ?? []
  t.truthy(value, 'a key that is extractable and not sensitive shows its value')
  const rsa = ['--mechanism', 'RSA-PKCS', '--id', '03']
  asUser('--wrap', ...rsa, '--application-id', '04', '--output-file', file('wrapped'))
  const back = ['--input-file', file('wrapped'), '--key-type', 'AES:', '--application-id', '05', '--extractable']
  t.is(VALUE.exec(asUser('--unwrap', ...rsa, ...back).text)?.[1], value)
})

onBench('in FIPS mode no key is wrapped by RSA with PKCS#1 padding', {}, (t, { asUser, run, words, file }) => {
  asUser('--keypairgen', '--key-type', 'rsa:2048', ...id('06'), '--usage-wrap')
  asUser('--keygen', '--key-type', 'AES:32', ...id('07'), '--extractable')
  const [command, ...args] = words
  const wrap = ['--wrap', '--mechanism', 'RSA-PKCS', '--id', '06', '--application-id', '07', '-o', file('wrapped')]
  t.regex(run(command, ...args, ...wrap).text, /CKR_MECHANISM_INVALID/)
})

onBench('pkcs11-tool keeps a certificate where that is switched on', { certificateStorage: true }, async (t, bench) => {
  const { asUser, succeeds, openssl, file } = bench
  const request = ['req', '-new', '-x509', '-newkey', 'rsa:2048', '-nodes', '-keyout', file('key.pem')]
  succeeds(openssl, ...request, '-subj', '/CN=kept', '-outform', 'DER', '-out', file('certificate'))
  asUser('--write-object', file('certificate'), '--type', 'cert', '--id', '08', '--label', 'kept')
  t.regex(asUser('--list-objects', '--type', 'cert').text, /Certificate Object; type = X.509 cert\s+label: +kept/)
  asUser('--read-object', '--type', 'cert', '--id', '08', '--output-file', file('again'))
  t.deepEqual(await readFile(file('again')), await readFile(file('certificate')))
  asUser('--delete-object', '--type', 'cert', '--id', '08')
  t.notRegex(asUser('--list-objects').text, /Certificate Object/)
})

onBench('the self-test of pkcs11-tool finds no error', {}, (t, { asUser }) => {
  asUser('--keypairgen', '--key-type', 'rsa:2048', ...id('09'), '--usage-sign', '--usage-decrypt')
  const { text } = asUser('--test')
  t.regex(text, /No errors/)
  t.regex(text, /RSA-X-509: OK/)
})
