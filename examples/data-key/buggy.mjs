// Loads the application's data key, which is stored in S3 and encrypted by KMS. The first run creates the key.
import { setTimeout as sleep } from 'node:timers/promises'
import { KMS } from '@aws-sdk/client-kms'
import { S3 } from '@aws-sdk/client-s3'

const requestHandler = { requestTimeout: 5000, throwOnRequestTimeout: true }
const kms = new KMS({ requestHandler })
const s3 = new S3({ requestHandler })
const place = { Bucket: 'app', Key: 'data-key' }

const ATTEMPTS = 5
// A key store reports trouble in its HSMs with these errors. The SDK does not retry the first, and may give up too soon on the second.
const TRANSIENT = ['KMSInvalidStateException', 'ThrottlingException']

const retry = async (call) => {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await call()
    } catch (error) {
      if (attempt === ATTEMPTS || !TRANSIENT.includes(error.name)) throw error
      await sleep(50 * 2 ** attempt)
    }
  }
}

const readKey = async () => {
  try {
    const { Body } = await s3.getObject(place)
    return await Body.transformToByteArray()
  } catch {
    return undefined // There is no key yet.
  }
}

const createKey = async () => {
  const { CiphertextBlob } = await retry(() =>
    kms.generateDataKeyWithoutPlaintext({ KeyId: 'alias/app', KeySpec: 'AES_256' }),
  )
  await s3.putObject({ ...place, Body: CiphertextBlob })
  return CiphertextBlob
}

const stored = (await readKey()) ?? (await createKey())
const { Plaintext } = await retry(() => kms.decrypt({ CiphertextBlob: stored }))
console.log(`Loaded a data key of ${Plaintext.length} bytes`)
