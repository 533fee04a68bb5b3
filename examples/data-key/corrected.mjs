// Loads the application's data key, which is stored in S3 and encrypted by KMS. The first run creates the key.
import { KMS } from '@aws-sdk/client-kms'
import { S3 } from '@aws-sdk/client-s3'

const requestHandler = { requestTimeout: 5000, throwOnRequestTimeout: true }
const kms = new KMS({ requestHandler })
const s3 = new S3({ requestHandler })
const place = { Bucket: 'app', Key: 'data-key' }

const readKey = async () => {
  try {
    const { Body } = await s3.getObject(place)
    return await Body.transformToByteArray()
  } catch (error) {
    if (error.name !== 'NoSuchKey') throw error
    return undefined // There is no key yet.
  }
}

const createKey = async () => {
  const { CiphertextBlob } = await kms.generateDataKeyWithoutPlaintext({ KeyId: 'alias/app', KeySpec: 'AES_256' })
  try {
    await s3.putObject({ ...place, Body: CiphertextBlob, IfNoneMatch: '*' })
  } catch (error) {
    if (error.name !== 'PreconditionFailed') throw error
    return readKey() // Another copy has stored its key first.
  }
  return CiphertextBlob
}

const { Plaintext } = await kms.decrypt({ CiphertextBlob: (await readKey()) ?? (await createKey()) })
console.log(`Loaded a data key of ${Plaintext.length} bytes`)
