import { copyFile, mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { findAbove } from '@hsmlab/adapter-node/local'
import { opensslEngine, opensslProvider } from '@hsmlab/pkcs11-module'
import type { KeyPlace, TlsKey } from './nginx.ts'
import { runTool } from './run-tool.ts'

/** A running instance that holds the load generator's keys. */
type Holder = Readonly<{ data: string; socket: string; pin: string }>

/** The CKA_ID of each key, set by p11-bench.c. */
const IDS: Readonly<Record<TlsKey, string>> = { ecdsa: '0x01', rsa: '0x02' }

export const CLI = findAbove(import.meta.url, 'packages/cli/bin/cloudhsm-cli.mjs')

const PLAIN = 'openssl_conf = openssl_init\n[openssl_init]\n'

const SELF_SIGNED = ['req', '-new', '-x509', '-subj', '/CN=localhost']

/** An ordinary file. */
export const keyInFile: KeyPlace = {
  env: {},
  openssl: PLAIN,
  prepare: async (folder, key) => {
    const file = join(folder, `${key}.key`)
    const kind = key === 'rsa' ? ['rsa:2048'] : ['ec', '-pkeyopt', 'ec_paramgen_curve:P-256']
    await runTool('openssl', [
      ...SELF_SIGNED,
      '-noenc',
      '-newkey',
      ...kind,
      '-keyout',
      file,
      '-out',
      join(folder, `${key}.pem`),
    ])
    return file
  },
}

/** Writes a key file that refers to a key in the HSMs. */
const writeReference = async ({ data, pin }: Holder, path: string, key: TlsKey): Promise<void> => {
  const env = { HSMLAB_DATA: data, CLOUDHSM_ROLE: 'crypto-user', CLOUDHSM_PIN: pin }
  const filter = ['--filter', `attr.id=${IDS[key]}`, 'attr.class=private-key']
  await runTool(
    process.execPath,
    [CLI, 'key', 'generate-file', '--encoding', 'reference-pem', '--path', path, ...filter],
    env,
  )
}

/** `args` and `env` select the OpenSSL library. */
const referred = (
  holder: Holder,
  place: Omit<KeyPlace, 'prepare'>,
  args: ReadonlyArray<string>,
  configuration: string,
) => ({
  ...place,
  prepare: async (folder: string, key: TlsKey): Promise<string> => {
    const file = join(folder, `${key}.key`)
    await writeReference(holder, file, key)
    const env = { ...place.env, OPENSSL_CONF: join(folder, configuration) }
    await runTool('openssl', [...SELF_SIGNED, ...args, '-key', file, '-out', join(folder, `${key}.pem`)], env)
    return file
  },
})

const environment = ({ socket, pin }: Holder) => ({ HSMLAB_PKCS11_SOCKET: socket, CLOUDHSM_PIN: pin })

const PROVIDERS = `openssl_conf = openssl_init
[openssl_init]
providers = provider_sect
[provider_sect]
default = default_sect
cloudhsm = cloudhsm_sect
[default_sect]
activate = 1
[cloudhsm_sect]
activate = 1
`

const libraryIn = async (folder: string, library: string): Promise<string> => {
  await mkdir(folder, { recursive: true })
  await copyFile(library, join(folder, 'cloudhsm.so'))
  return folder
}

/** Uses the `cloudhsm` engine. Returns `undefined` if the engine does not load on this machine. */
export const keyOfEngine = async (folder: string, holder: Holder): Promise<KeyPlace | undefined> => {
  const library = opensslEngine()
  if (library === undefined) return undefined
  const env = { ...environment(holder), OPENSSL_ENGINES: await libraryIn(folder, library) }
  const place = { env, openssl: PLAIN, main: 'ssl_engine cloudhsm;' }
  return referred(holder, place, ['-engine', 'cloudhsm'], 'openssl.cnf')
}

/** Whether this machine's OpenSSL has at least version 3.2, which AWS's provider needs. */
const supportsProvider = async (): Promise<boolean> => {
  const [major = 0, minor = 0] = (await runTool('openssl', ['version'])).match(/\d+/g)?.map(Number) ?? []
  return major > 3 || (major === 3 && minor >= 2)
}

/** Uses the `cloudhsm` provider. Returns `undefined` if the provider does not load on this machine. */
export const keyOfProvider = async (folder: string, holder: Holder): Promise<KeyPlace | undefined> => {
  const library = opensslProvider()
  if (library === undefined || !(await supportsProvider())) return undefined
  const env = { ...environment(holder), OPENSSL_MODULES: await libraryIn(folder, library) }
  return referred(holder, { env, openssl: PROVIDERS }, [], 'openssl.cnf')
}
