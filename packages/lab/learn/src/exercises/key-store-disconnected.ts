import { type Exercise, createdKmsKeyArn, readRefused, type Step, whatOf } from '../progress.ts'
import { AWS } from './commands.ts'

/** Waits for the key store of the first step's key. */
const ofStore =
  (kind: 'StoreConnected' | 'StoreDisconnected'): Step['done'] =>
  (action, { ticked: [first] }) => {
    const storeId = whatOf(action, kind)?.storeId
    return storeId === whatOf(first, 'KmsKeyMade')?.storeId ? storeId : undefined
  }

export const keyStoreDisconnected: Exercise = {
  name: 'key-store-disconnected',
  title: 'Disconnect a key store',
  about: 'KMS uses keys in your HSMs through a key store. You can take them away from KMS, and from all of AWS.',
  own: { folder: 'learn-key-store' },
  steps: [
    {
      title: 'Encrypt with a key in your HSMs',
      text: 'The first use of alias/hsmlab makes the key store. A key in it is an AES key in the cluster.',
      command: `echo 'a letter' > letter.txt
store=$(${AWS} kms describe-key --key-id alias/hsmlab --query KeyMetadata.CustomKeyStoreId --output text)
key=$(${AWS} kms create-key --description learn-letter --origin AWS_CLOUDHSM --custom-key-store-id $store \\
  --query KeyMetadata.Arn --output text)
${AWS} kms encrypt --key-id $key --plaintext fileb://letter.txt --query CiphertextBlob --output text | base64 -d > letter.sealed`,
      done: (action) => createdKmsKeyArn(action, 'learn-letter'),
    },
    {
      title: 'Disconnect the key store',
      text: 'KMS logs out of your cluster. The keys stay where they are.',
      command: `${AWS} kms disconnect-custom-key-store --custom-key-store-id $store`,
      done: ofStore('StoreDisconnected'),
    },
    {
      title: 'See that KMS refuses',
      text: 'S3 and all others that ask KMS are refused too.',
      command: `${AWS} kms decrypt --ciphertext-blob fileb://letter.sealed`,
      done: (action, { ticked: [first] }) => readRefused(action, first),
    },
    {
      title: 'Connect it again',
      text: 'KMS logs in as kmsuser, and finds its keys.',
      command: `${AWS} kms connect-custom-key-store --custom-key-store-id $store`,
      done: ofStore('StoreConnected'),
    },
    {
      title: 'Decrypt',
      text: 'The same key is used again.',
      command: `${AWS} kms decrypt --ciphertext-blob fileb://letter.sealed --query Plaintext --output text | base64 -d`,
      done: (action, { ticked: [first] }) => {
        const used = whatOf(action, 'KmsKeyUsed')
        return used?.operation === 'Decrypt' && used.arn === whatOf(first, 'KmsKeyMade')?.arn
          ? 'KMS has decrypted.'
          : undefined
      },
    },
  ],
}
