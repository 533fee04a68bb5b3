import * as E from 'fp-ts/lib/Either.js'
import type { Outcome } from '@hsmlab/aws-front'
import { type Base64, fromBase64, invariant, toBase64, utf8Bytes } from '@hsmlab/base'
import { rsaPublicKey } from '@hsmlab/crypto'
import { CKM, NO_PARAMETER } from '@hsmlab/pkcs11'
import { change, type CloudTrail, decided } from '../cloudtrail.ts'
import type { SigningKey } from '../trails/state.ts'

const MODULUS_BITS = 2048
const PUBLIC_EXPONENT = Uint8Array.of(1, 0, 1)
const NONCE_BYTES = 12

type SealingContext = Pick<CloudTrail, 'env' | 'sealingKey'>

const seal = ({ env, sealingKey }: SealingContext, region: string, secret: Uint8Array): Base64 => {
  const nonce = env.random.bytes(NONCE_BYTES)
  return toBase64(Uint8Array.from([...nonce, ...env.engine.aesGcm(sealingKey).seal(nonce, utf8Bytes(region), secret)]))
}

const unseal = ({ env, sealingKey }: SealingContext, { region, sealedPrivateKey }: SigningKey): Uint8Array => {
  const whole = fromBase64(sealedPrivateKey)
  const aead = env.engine.aesGcm(sealingKey)
  const secret = aead.open(whole.subarray(0, NONCE_BYTES), utf8Bytes(region), whole.subarray(NONCE_BYTES))
  invariant(secret !== undefined, 'the root key of this Region sealed the signing key')
  return secret
}

/** The key that signs the digests of a Region. It is generated on first use. */
export const signingKeyOf = async (cloudtrail: CloudTrail, region: string): Promise<Outcome<SigningKey>> => {
  const { env, log } = cloudtrail
  const known = log.state().signingKeys.get(region)
  if (known !== undefined) return E.right(known)
  const pair = await env.engine.generateRsa(MODULUS_BITS, PUBLIC_EXPONENT)
  const publicKey = rsaPublicKey(pair.modulus, pair.publicExponent)
  const created = await change(cloudtrail, (state) =>
    decided(
      state.signingKeys.has(region)
        ? []
        : [
            {
              type: 'SigningKeyMade',
              region,
              // AWS's fingerprints have 32 digits too.
              fingerprint: env.engine.sha256(publicKey).subarray(0, 16).toHex(),
              publicKey: toBase64(publicKey),
              sealedPrivateKey: seal(cloudtrail, region, pair.pkcs8),
            },
          ],
      undefined,
    ),
  )
  if (E.isLeft(created)) return created
  const key = log.state().signingKeys.get(region)
  invariant(key !== undefined, 'the Region has a signing key')
  return E.right(key)
}

/** SHA256withRSA (PKCS #1 v1.5), in hexadecimal. */
export const signText = async (cloudtrail: CloudTrail, key: SigningKey, text: string): Promise<string> => {
  const { engine } = cloudtrail.env
  const opened = engine.open({ _tag: 'rsa-private', pkcs8: unseal(cloudtrail, key) })
  invariant(E.isRight(opened), 'the signing key is an RSA key')
  const signed = await engine.sign(
    opened.right,
    { type: CKM.CKM_SHA256_RSA_PKCS, parameter: NO_PARAMETER },
    utf8Bytes(text),
  )
  opened.right.close()
  invariant(E.isRight(signed), 'an RSA key of 2048 bits signs')
  return signed.right.toHex()
}
