import { existsSync } from 'node:fs'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { freePort } from '@hsmlab/adapter-nats/testing'
import { BenchFailure, runTool, startServer, stopServer } from './run-tool.ts'

/** A PKCS#11 module with the keys of the load generator, and its environment variables. */
export type KeyHolder = Readonly<{ module: string; pin: string; env: Readonly<Record<string, string>> }>

export type TlsKey = 'ecdsa' | 'rsa'
export const TLS_KEYS: ReadonlyArray<TlsKey> = ['ecdsa', 'rsa']

/** The location of nginx's private keys. */
export type KeyPlace = Readonly<{
  /** Environment variables for nginx and its workers. */
  env: Readonly<Record<string, string>>
  /** OpenSSL's configuration. It is written to `openssl.cnf`. */
  openssl: string
  /** Lines for the main context of nginx. */
  main?: string
  /** Writes the certificate `<key>.pem` into the folder. Resolves to the value of `ssl_certificate_key`. */
  prepare: (folder: string, key: TlsKey) => Promise<string>
}>

/** One port for each kind of key. */
export type TlsServer = Readonly<{ ports: Readonly<Record<TlsKey, number>>; stop: () => Promise<void> }>

const NGINX = ['/usr/sbin/nginx', '/usr/local/sbin/nginx', '/usr/bin/nginx'].find((path) => existsSync(path))

/** The CKA_ID of each key, set by p11-bench.c. */
const IDS: Readonly<Record<TlsKey, string>> = { ecdsa: '%01', rsa: '%02' }
const keyUri = (key: TlsKey): string => `pkcs11:id=${IDS[key]};type=private`

/** The temporary folders of nginx. Its default folders belong to the nginx service of this machine. */
const TEMPORARY = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']

/** Names the tools that `startNginx` needs but cannot find. */
export const missingForTls = async (): Promise<string | undefined> => {
  if (NGINX === undefined) return 'nginx'
  try {
    await runTool('openssl', ['engine', 'pkcs11'])
    return undefined
  } catch (error) {
    if (error instanceof BenchFailure) return "openssl or its engine for PKCS#11 (Debian's libengine-pkcs11-openssl)"
    throw error
  }
}

const engineConfiguration = ({ module, pin }: KeyHolder): string => `openssl_conf = openssl_init
[openssl_init]
engines = engines
[engines]
pkcs11 = pkcs11
[pkcs11]
engine_id = pkcs11
MODULE_PATH = ${module}
PIN = ${pin}
init = 1
`

/** Keys in a PKCS#11 module, used through OpenSSL's PKCS#11 engine. */
export const keysInModule = (holder: KeyHolder): KeyPlace => ({
  env: holder.env,
  openssl: engineConfiguration(holder),
  prepare: async (folder, key) => {
    await certify(folder, holder, key)
    return `engine:pkcs11:${keyUri(key)}`
  },
})

type Site = Readonly<{ key: TlsKey; port: number; privateKey: string }>

const siteText = ({ key, port, privateKey }: Site): string => `  server {
    listen 127.0.0.1:${port} ssl;
    ssl_certificate ${key}.pem;
    ssl_certificate_key "${privateKey}";
    return 200 "Hello";
  }`

const nginxConfiguration = ({ env, main = '' }: KeyPlace, sites: ReadonlyArray<Site>): string => `
${process.getuid?.() === 0 ? 'user root root;' : ''}
worker_processes 2;
daemon off;
pid nginx.pid;
error_log stderr notice;
${main}
${[...Object.keys(env), 'OPENSSL_CONF'].map((name) => `env ${name};`).join('\n')}
events { }
http {
  access_log off;
  ssl_protocols TLSv1.3;
${TEMPORARY.map((name) => `  ${name}_temp_path ${name};`).join('\n')}
${sites.map(siteText).join('\n')}
}
`

const certify = (folder: string, { module, pin, env }: KeyHolder, key: TlsKey): Promise<string> => {
  const uri = `${keyUri(key)}?pin-value=${pin}`
  const args = [
    'req',
    '-engine',
    'pkcs11',
    '-keyform',
    'engine',
    '-key',
    uri,
    '-new',
    '-x509',
    '-subj',
    '/CN=localhost',
  ]
  return runTool('openssl', [...args, '-out', join(folder, `${key}.pem`)], { ...env, PKCS11_MODULE_PATH: module })
}

/** Starts nginx for TLS 1.3. See docs/recipes/nginx.md. */
export const startNginx = async (folder: string, place: KeyPlace): Promise<TlsServer> => {
  if (NGINX === undefined) throw new BenchFailure('nginx is not installed')
  await mkdir(folder, { recursive: true })
  const openssl = join(folder, 'openssl.cnf')
  await writeFile(openssl, place.openssl)
  const ports = { ecdsa: await freePort(), rsa: await freePort() }
  const sites: Site[] = []
  for (const key of TLS_KEYS) sites.push({ key, port: ports[key], privateKey: await place.prepare(folder, key) })
  await writeFile(join(folder, 'nginx.conf'), nginxConfiguration(place, sites))
  const { child } = await startServer(
    NGINX,
    ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr'],
    { ...place.env, OPENSSL_CONF: openssl },
    (_, errors) => errors.includes('start worker process '),
  )
  return { ports, stop: () => stopServer(child) }
}
