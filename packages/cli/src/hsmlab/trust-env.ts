import { createHash, X509Certificate } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdir, readFile, rename, writeFile } from 'node:fs/promises'
import { delimiter, dirname, join } from 'node:path'
import type { Environment } from '@hsmlab/adapter-node/local'
import type { Variable } from '@hsmlab/instance'

/** The system CA bundles of Debian, Red Hat and Alpine. Windows has no such file, so Node's built-in CAs are used there. */
const SYSTEM_BUNDLES = ['/etc/ssl/certs/ca-certificates.crt', '/etc/pki/tls/certs/ca-bundle.crt', '/etc/ssl/cert.pem']
const SYSTEM_FOLDERS = ['/etc/ssl/certs', '/etc/pki/tls/certs']

/** The last OID arc of each attribute in the subject names of our CAs (RFC 4519). */
const ARCS: Readonly<Record<string, number>> = { O: 10, CN: 3 }

const der = (tag: number, ...parts: ReadonlyArray<Uint8Array>): Buffer => {
  const content = Buffer.concat(parts)
  return Buffer.concat([Uint8Array.of(tag, content.length), content])
}

/** The output of `openssl x509 -subject_hash`. OpenSSL finds a CA in a folder under that name, plus `.0`. */
const subjectHash = (ca: string): string => {
  const parts = new X509Certificate(ca).subject.split('\n').map((line) => {
    const [attribute = '', text = ''] = line.split('=')
    const type = der(0x06, Uint8Array.of(0x55, 4, ARCS[attribute] ?? 0))
    return der(0x31, der(0x30, type, der(0x0c, Buffer.from(text.toLowerCase()))))
  })
  return createHash('sha1').update(Buffer.concat(parts)).digest().readUInt32LE().toString(16).padStart(8, '0')
}

/** Writes a file atomically unless it exists. The file's name is derived from its content, so it never needs an update. */
const keep = async (path: string, text: string): Promise<string> => {
  if (existsSync(path)) return path
  await mkdir(dirname(path), { recursive: true })
  await writeFile(`${path}.${process.pid}`, text)
  await rename(`${path}.${process.pid}`, path)
  return path
}

const firstOf = (paths: ReadonlyArray<string | undefined>): string | undefined =>
  paths.find((path) => path !== undefined && path !== '' && existsSync(path))

/** Loaded on demand, because few commands need TLS. */
const builtInCas = (): string => process.getBuiltinModule('node:tls').rootCertificates.join('\n')

export type TrustOptions = Readonly<{
  /** The CA certificate of the AWS endpoint, in PEM format. */
  ca: string
  /** The folder for the files that the variables refer to. */
  folder: string
  environment: Environment
  /** Whether all programs should use HTTPS. */
  isForAll: boolean
}>

/**
 * Returns variables that make programs trust the AWS endpoint in addition to their current CAs. A missing `SSL_CERT_DIR` is harmless, but a
 * missing bundle causes errors, and rclone refuses `AWS_CA_BUNDLE`. The bundle is therefore set only on request, or if an existing bundle
 * would override `SSL_CERT_DIR`. Rejects with the system error.
 */
export const trustVariables = async ({
  ca,
  folder,
  environment,
  isForAll,
}: TrustOptions): Promise<ReadonlyArray<Variable>> => {
  // Each CA has its own folder, so that a shell does not trust the CAs that it has replaced.
  const own = await keep(join(folder, subjectHash(ca), `${subjectHash(ca)}.0`), ca)
  const bundle = async (others: string | undefined, otherwise = ''): Promise<string> => {
    const before = others === undefined ? otherwise : await readFile(others, 'utf8')
    if (before === '') return own
    if (others !== undefined && before.includes(ca)) return others
    const text = `${before}\n${ca}`
    return keep(join(folder, `bundle-${createHash('sha256').update(text).digest('hex').slice(0, 12)}.pem`), text)
  }
  const { SSL_CERT_DIR: folders, SSL_CERT_FILE, AWS_CA_BUNDLE, NODE_EXTRA_CA_CERTS } = environment
  const others = folders ? folders.split(delimiter) : SYSTEM_FOLDERS.filter((each) => existsSync(each))
  const forAws = firstOf([AWS_CA_BUNDLE, environment['REQUESTS_CA_BUNDLE'], SSL_CERT_FILE, ...SYSTEM_BUNDLES])
  const values = {
    HSMLAB_ENDPOINT_CA: own,
    SSL_CERT_DIR: [...new Set([dirname(own), ...others])].join(delimiter),
    ...((isForAll || Boolean(AWS_CA_BUNDLE)) && { AWS_CA_BUNDLE: await bundle(forAws, builtInCas()) }),
    ...(isForAll && { NODE_EXTRA_CA_CERTS: await bundle(firstOf([NODE_EXTRA_CA_CERTS])) }),
  }
  return Object.entries(values).map(([name, value]) => ({ name, value }))
}
