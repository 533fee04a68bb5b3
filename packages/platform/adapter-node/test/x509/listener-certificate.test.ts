import {
  createPrivateKey,
  generateKeyPairSync,
  randomBytes,
  sign as signWith,
  verify as verifyWith,
  X509Certificate,
} from 'node:crypto'
import test from 'ava'
import { createHardwareRoots, hardwareIssuer, listenerPrivateKey, listenerPublicKey } from '../../src/index.ts'
import { isOfCustomer } from '../../src/x509/listener-chain.ts'
import { pemBlocks } from '../../src/x509/pem.ts'
import { opensslFolder } from './openssl-ca.ts'

const nowMicros = Date.now() * 1000
const issuer = hardwareIssuer(createHardwareRoots(nowMicros))
const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
const clusterKey = Uint8Array.from(privateKey.export({ type: 'pkcs8', format: 'der' }))
const storedKey = randomBytes(32)
const listenerKey = listenerPublicKey(storedKey)
const openssl = opensslFolder()
test.after.always(() => openssl.close())

/** The extensions that `x509 -req` writes into the cluster certificate. The empty string gives a version 1 certificate. */
const CLUSTERS = ['', 'basicConstraints=CA:FALSE\nkeyUsage=digitalSignature\n', 'basicConstraints=critical,CA:TRUE\n']

for (const extensions of CLUSTERS) {
  const title = `a listener's certificate chains to the CA of a cluster whose certificate has ${JSON.stringify(extensions)}`
  test.serial(title, (t) => {
    if (!openssl.isInstalled(t)) return
    const hsm = { clusterKey, serialNumber: 'A1', partition: 1, mode: 'FIPS', nowMicros } as const
    openssl.write('cluster.csr', issuer.issueIdentity(hsm).clusterCsr)
    openssl.write('cluster.ext', extensions)
    const ca = ['-newkey', 'rsa:2048', '-nodes', '-keyout', 'ca.key', '-subj', '/CN=customer', '-out', 'ca.crt']
    openssl.run('req', '-x509', ...ca)
    const sign = ['x509', '-req', '-in', 'cluster.csr', '-CA', 'ca.crt', '-CAkey', 'ca.key', '-CAcreateserial']
    const clusterCertificate = openssl.run(...sign, ...(extensions === '' ? [] : ['-extfile', 'cluster.ext']))
    openssl.write('cluster.crt', clusterCertificate)
    const listener = issuer.certifyListener({ clusterKey, clusterCertificate, listenerKey, nowMicros })
    openssl.write('listener.crt', listener)
    const verify = ['verify', '-allow_proxy_certs', '-CAfile', 'ca.crt', '-purpose', 'sslserver']
    t.is(openssl.run(...verify, '-untrusted', 'cluster.crt', 'listener.crt'), 'listener.crt: OK\n')
    t.throws(() => openssl.run(...verify, 'listener.crt'))
    const byCluster = ['verify', '-partial_chain', '-allow_proxy_certs', '-CAfile', 'cluster.crt']
    t.is(openssl.run(...byCluster, 'listener.crt'), 'listener.crt: OK\n')

    const chain = pemBlocks(listener + clusterCertificate, 'CERTIFICATE')
    const customerCa = openssl.run('x509', '-in', 'ca.crt')
    t.true(isOfCustomer(chain, customerCa, Date.now()))
    t.true(isOfCustomer(chain, clusterCertificate, Date.now()), "the cluster's own certificate will do")
    t.false(isOfCustomer(chain.slice(0, 1), customerCa, Date.now()), 'nobody vouches for the listener')
    t.false(isOfCustomer(chain, customerCa, Date.now() + 100 * 365 * 86_400_000), 'it has expired')
    openssl.run('req', '-x509', ...ca)
    t.false(isOfCustomer(chain, openssl.run('x509', '-in', 'ca.crt'), Date.now()), 'a CA of the same name')
  })
}

test('the listener has the private key for its P-256 certificate and for a certificate from an earlier release', (t) => {
  const { d = '', x = '' } = generateKeyPairSync('ed25519').privateKey.export({ format: 'jwk' })
  const [stored, earlier] = [Buffer.from(d, 'base64url'), Buffer.from(x, 'base64url')]
  const clusterCertificate = issuer.roots.aws
  const types = [listenerPublicKey(stored), earlier].map((key) => {
    const certificate = issuer.certifyListener({ clusterKey, clusterCertificate, listenerKey: key, nowMicros })
    const { publicKey } = new X509Certificate(certificate)
    const own = createPrivateKey(listenerPrivateKey(stored, certificate))
    t.true(verifyWith(null, stored, publicKey, signWith(null, stored, own)))
    return publicKey.asymmetricKeyType
  })
  t.deepEqual(types, ['ec', 'ed25519'])
})
