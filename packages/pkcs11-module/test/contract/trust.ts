import { generateKeyPairSync, X509Certificate } from 'node:crypto'
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { serveTls } from '@hsmlab/adapter-node/local'
import { execute, requireProgram } from '@hsmlab/ports/programs'
import { ownAddress } from '../support/house.ts'
import { makeFolder } from '../support/native.ts'
import { type Build, type Rig, startIn, withRig } from './build.ts'

/** Tests which servers the module trusts, and which client certificate it presents. OpenSSL creates the certificates. */

type KeyName = 'root' | 'other' | 'p256' | 'p384'
const KEYS = {
  root: () => generateKeyPairSync('rsa', { modulusLength: 2048 }),
  other: () => generateKeyPairSync('rsa', { modulusLength: 2048 }),
  p256: () => generateKeyPairSync('ec', { namedCurve: 'P-256' }),
  p384: () => generateKeyPairSync('ec', { namedCurve: 'P-384' }),
}
const made = new Map<KeyName, ReturnType<(typeof KEYS)[KeyName]>>()
const keyOf = (name: KeyName) => (made.get(name) ?? made.set(name, KEYS[name]()).get(name) ?? KEYS[name]()).privateKey
const pemOf = (name: KeyName): string => keyOf(name).export({ type: 'pkcs8', format: 'pem' })

type Order = Readonly<{ name: string; key: KeyName; extensions?: string; options?: ReadonlyArray<string> }>

const CA = 'basicConstraints=critical,CA:TRUE'
const ROOT: Order = { name: '/CN=root', key: 'root', extensions: CA }
const MIDDLE: Order = { name: '/CN=middle', key: 'p384', extensions: CA }
const CLUSTER: Order = { name: '/CN=cluster', key: 'other', extensions: 'basicConstraints=CA:FALSE' }
const ORDINARY: Order = { name: '/CN=cluster/CN=listener', key: 'p256', extensions: 'keyUsage=digitalSignature' }
const PROXY: Order = { ...ORDINARY, extensions: 'proxyCertInfo=critical,language:id-ppl-inheritAll,pathlen:0' }

/** Issues PEM certificates. The first is self-signed, and each signs the next. */
const issue = async (t: ExecutionContext, orders: ReadonlyArray<Order>): Promise<ReadonlyArray<string> | undefined> => {
  const [openssl, cwd] = [requireProgram(t, 'openssl'), makeFolder(t)]
  if (openssl === undefined) return undefined
  for (const [i, { name, key, extensions = '', options = [] }] of orders.entries()) {
    writeFileSync(join(cwd, `${i}.key`), pemOf(key))
    writeFileSync(join(cwd, 'extensions'), extensions)
    await execute(openssl, ['req', '-new', '-key', `${i}.key`, '-subj', name, '-out', 'request'], { cwd })
    const issuer =
      i === 0 ? ['-signkey', '0.key'] : ['-CA', `${i - 1}.crt`, '-CAkey', `${i - 1}.key`, '-CAcreateserial']
    const extended = extensions === '' ? [] : ['-extfile', 'extensions']
    await execute(openssl, ['x509', '-req', '-in', 'request', ...issuer, ...extended, ...options, '-out', `${i}.crt`], {
      cwd,
    })
  }
  return orders.map((_, i) => readFileSync(join(cwd, `${i}.crt`), 'utf8'))
}

type Files = Readonly<Partial<Record<'hsm_ca_file' | 'client_cert_path' | 'client_key_path', string | Buffer>>>
/** `shown`: the client's certificates, if it has sent anything over TLS. */
type Outcome = Readonly<{ shown: string | undefined; told: string; asked: string | undefined }>

/** Calls C_Initialize against a server that presents `chain` without its first certificate and disconnects after the first byte. */
const connect = async (t: ExecutionContext, rig: Rig, chain: ReadonlyArray<string>, files: Files): Promise<Outcome> => {
  const [folder, host, port] = [makeFolder(t), ownAddress(), 2223]
  const identity = { privateKey: pemOf('p256'), certificates: chain.slice(1).toReversed().join('') }
  let shown: string | undefined
  let asked: string | undefined
  const listening = await serveTls({
    host,
    port,
    identity: async (name) => {
      asked = name
      return E.right(identity)
    },
    serve: (certificates) => (peer) => ({
      receive: () => {
        shown = certificates
        peer.close()
      },
      closed: () => undefined,
    }),
    refused: () => undefined,
  })
  if (E.isLeft(listening)) return t.fail(String(listening.left))
  t.teardown(listening.right.close)
  for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content)
  const paths = Object.fromEntries(Object.keys(files).map((name) => [name, name]))
  const cluster = { ...paths, cluster_id: 'cluster-a', servers: [{ hostname: host, port }] }
  mkdirSync(join(folder, 'etc'))
  writeFileSync(join(folder, 'etc/cloudhsm-pkcs11.cfg'), JSON.stringify({ clusters: [{ cluster }] }))
  const program = await startIn(t, rig, { HSMLAB_PKCS11_SOCKET: '', HSMLAB_DATA: rig.path(folder) })
  await program.say('initialize')
  await program.end()
  return { shown, told: program.told(), asked }
}

const changed = (order: Order, extensions: string): Order => ({ ...order, extensions })

/** The first certificate is the CA file. Without a reason the chain is trusted. */
const CHAINS: ReadonlyArray<readonly [string, ReadonlyArray<Order>, RegExp?]> = [
  ['a proxy certificate of the cluster', [ROOT, CLUSTER, PROXY]],
  ['a root and a cluster without extensions', [changed(ROOT, ''), changed(CLUSTER, ''), PROXY]],
  ['a CA between root and cluster', [changed(ROOT, `${CA},pathlen:1`), MIDDLE, CLUSTER, PROXY]],
  ['a cluster that is a CA', [ROOT, changed(CLUSTER, CA), ORDINARY]],
  ['an ordinary certificate of a cluster that is no CA', [ROOT, CLUSTER, ORDINARY], /invalid CA certificate/],
  [
    'an issuer that is no CA',
    [ROOT, changed(MIDDLE, 'basicConstraints=CA:FALSE'), CLUSTER, PROXY],
    /invalid CA certificate/,
  ],
  ['more CAs than the root allows', [changed(ROOT, `${CA},pathlen:0`), MIDDLE, CLUSTER, PROXY], /path length/],
  ['an expired cluster', [ROOT, { ...CLUSTER, options: ['-days', '-1'] }, PROXY], /has expired/],
  ['an expired root', [{ ...ROOT, options: ['-days', '-1'] }, CLUSTER, PROXY], /has expired/],
  [
    'a certificate for clients',
    [ROOT, changed(CLUSTER, CA), changed(ORDINARY, 'extendedKeyUsage=clientAuth')],
    /purpose/,
  ],
  ['an unknown critical extension', [ROOT, changed(CLUSTER, '1.2.3.4=critical,DER:0500'), PROXY], /critical extension/],
]

const derOf = (pem: string): Buffer => new X509Certificate(pem).raw

export const trustContract = (build: Build): void => {
  for (const [what, orders, reason] of CHAINS) {
    test(
      `a chain with ${what} is ${reason === undefined ? 'trusted' : 'refused'}`,
      withRig(build, async (t, rig) => {
        const chain = await issue(t, orders)
        if (chain === undefined) return
        const { shown, told, asked } = await connect(t, rig, chain, { hsm_ca_file: chain[0] ?? '' })
        t.deepEqual([shown, asked], [reason === undefined ? '' : undefined, 'cluster-a'], told)
        if (reason !== undefined) t.regex(told.split('its certificate is refused: ')[1] ?? told, reason)
      }),
    )
  }

  test(
    "only the CA file is trusted, in any format, and it may contain the cluster's own certificate",
    withRig(build, async (t, rig) => {
      const chain = await issue(t, [ROOT, CLUSTER, PROXY])
      if (chain === undefined) return
      const [root = '', cluster = ''] = chain
      const [namesake = ''] = (await issue(t, [{ ...ROOT, key: 'other' }])) ?? []
      const trusting = (hsm_ca_file: string | Buffer) => connect(t, rig, chain, { hsm_ca_file })
      const saved = Buffer.from(`\ufeff${root.replaceAll('\n', '\r\n')}`, 'utf16le')
      for (const file of [cluster, namesake + root, derOf(root), saved]) t.is((await trusting(file)).shown, '')
      const refused = [
        [namesake, /its certificate is refused/],
        ['text', /hsm_ca_file holds no certificate in PEM format/],
        [root.replace(/\n.*\n/, '\n'), /hsm_ca_file: ./],
      ] as const
      for (const [file, reason] of refused) {
        const { shown, told } = await trusting(file)
        t.is(shown, undefined)
        t.regex(told, reason)
        t.regex(told, /needs this cluster's customerCA\.crt/)
      }
    }),
  )

  test(
    'a client presents its configured certificate if it has the key',
    withRig(build, async (t, rig) => {
      const chain = await issue(t, [ROOT, CLUSTER, PROXY])
      if (chain === undefined) return
      const [root = '', own = '', onCurve = ''] = chain
      const showing = (client_cert_path: string, client_key_path: string | Buffer) =>
        connect(t, rig, chain, { hsm_ca_file: root, client_cert_path, client_key_path })
      const older = (['pem', 'der'] as const).map((format) =>
        keyOf('other').export({ type: 'pkcs1', format: format as 'der' }),
      )
      for (const key of [pemOf('other'), ...older]) {
        const { shown = '', told } = await showing(own, key)
        // OpenSSL adds the issuers that it knows.
        t.true(shown.startsWith(own), told)
      }
      t.like(await showing(own, pemOf('root')), { shown: undefined })
      t.regex((await showing(own, 'text')).told, /client_key_path holds no private key/)
      const { shown, told } = await showing(onCurve, pemOf('p256'))
      if (build.system === 'windows') t.regex(told, /client_key_path holds no RSA key/)
      else t.true(shown?.startsWith(onCurve), told)
    }),
  )
}
