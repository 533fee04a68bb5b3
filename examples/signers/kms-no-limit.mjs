// Bug: AWS's SDK for JavaScript has no timeout by default, so a request without a response hangs forever.
import { KMS } from '@aws-sdk/client-kms'

const kms = new KMS()

const { Signature } = await kms.sign({
  KeyId: 'alias/orders',
  Message: Buffer.from('order 1'),
  SigningAlgorithm: 'ECDSA_SHA_256',
})
console.log(Buffer.from(Signature).toString('hex'))
