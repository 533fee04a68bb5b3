import * as E from 'fp-ts/lib/Either.js'
import { Base64Codec, fromBase64, toBase64 } from '@hsmlab/base'
import type { Ed25519KeyPair, Primitives } from '@hsmlab/crypto'
import type { CertificateVerifier } from '@hsmlab/ports'

/** A fake certificate consists of the CA's name and an Ed25519 key. Real X.509 is tested with the adapters. */
export const toyCertificate = (ca: string, { publicKey }: Ed25519KeyPair): string => `${ca} ${toBase64(publicKey)}`

export const toyVerifier = ({ ed25519 }: Primitives): CertificateVerifier => ({
  verifyChain: (certificate, trustAnchor) =>
    certificate.startsWith(`${trustAnchor} `)
      ? E.right(undefined)
      : E.left({ _tag: 'CertificateNotIssuedByNext', subject: 'CN=toy' }),
  verifyClusterCertificate: () => E.right(undefined),
  verifySignature: (certificate, message, signature) => {
    const key = Base64Codec.decode(certificate.split(' ')[1])
    return E.isRight(key) && ed25519.verify(fromBase64(key.right), message, signature)
  },
  verifyTrustAnchor: () => E.right(undefined),
  verifyClient: () => E.right(undefined),
  certifiesKey: () => false,
})
