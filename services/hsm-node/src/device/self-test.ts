import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { CKM, NO_PARAMETER } from '@hsmlab/pkcs11'
import type { HasCryptoEngine } from '@hsmlab/ports'

/** SHA-256 of "abc" (FIPS 180-2, appendix B.1). */
const KNOWN_DIGEST = 'ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad'

/** Known answers that the crypto processor must give before an HSM starts (FIPS 140-2 §4.9.1, power-up tests). */
export const passesSelfTest = ({ engine }: HasCryptoEngine): boolean => {
  const digest = engine.digest({ type: CKM.CKM_SHA256, parameter: NO_PARAMETER }, utf8Bytes('abc'))
  return E.isRight(digest) && digest.right.toHex() === KNOWN_DIGEST
}
