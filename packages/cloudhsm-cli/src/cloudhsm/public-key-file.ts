import { createPublicKey } from 'node:crypto'
import * as E from 'fp-ts/lib/Either.js'
import { readPemFile } from '@hsmlab/adapter-node/local'
import { type Base64, toBase64 } from '@hsmlab/base'

/** The SubjectPublicKeyInfo of an RSA key in a PEM or DER file. The file may hold the private key, as with OpenSSL. */
export const readPublicKey = async (path: string): Promise<E.Either<string, Base64>> => {
  const pem = await readPemFile(path, 'publicKey', 'privateKey')
  if (E.isLeft(pem)) return pem
  try {
    const key = createPublicKey(pem.right)
    const bits = key.asymmetricKeyDetails?.modulusLength
    const isRsa = key.asymmetricKeyType === 'rsa'
    if (!isRsa || bits !== 2048) {
      const found = isRsa ? `of ${bits} bits` : `of type ${key.asymmetricKeyType}`
      return E.left(`${path} holds no RSA key of 2048 bits, but one ${found}`)
    }
    return E.right(toBase64(key.export({ type: 'spki', format: 'der' })))
  } catch {
    return E.left(`${path} holds an incomplete or damaged key`)
  }
}
