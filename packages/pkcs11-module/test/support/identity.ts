import { generateKeyPairSync, randomBytes } from 'node:crypto'
import {
  createCustomerCa,
  createHardwareRoots,
  listenerPrivateKey,
  listenerPublicKey,
  hardwareIssuer,
  signClusterCsr,
} from '@hsmlab/adapter-node'
import type { TlsIdentity } from '@hsmlab/adapter-node/local'

/** A TLS listener identity certified by a cluster, and the customer CA that clients trust. */
export const makeIdentity = (): Readonly<{ customerCa: string; identity: TlsIdentity }> => {
  const nowMicros = Date.now() * 1000
  const ca = createCustomerCa(nowMicros)
  const issuer = hardwareIssuer(createHardwareRoots(nowMicros))
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const clusterKey = Uint8Array.from(privateKey.export({ type: 'pkcs8', format: 'der' }))
  const hsm = { clusterKey, serialNumber: '0123456789AB', partition: 1, mode: 'FIPS', nowMicros } as const
  const clusterCertificate = signClusterCsr(ca, issuer.issueIdentity(hsm).clusterCsr, nowMicros) ?? ''
  const storedKey = randomBytes(32)
  const listenerKey = listenerPublicKey(storedKey)
  const own = issuer.certifyListener({ clusterKey, clusterCertificate, listenerKey, nowMicros })
  return {
    customerCa: ca.certificate,
    identity: {
      privateKey: listenerPrivateKey(storedKey, own),
      certificates: `${own}${clusterCertificate}`,
    },
  }
}
