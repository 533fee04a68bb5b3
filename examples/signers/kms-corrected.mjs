// A request times out after one second, and the SDK retries it.
import { KMS } from '@aws-sdk/client-kms'

const kms = new KMS({ requestHandler: { requestTimeout: 1000, throwOnRequestTimeout: true } })

const { Signature } = await kms.sign({
  KeyId: 'alias/orders',
  Message: Buffer.from('order 1'),
  SigningAlgorithm: 'ECDSA_SHA_256',
})
console.log(Buffer.from(Signature).toString('hex'))
