import type { Action, WhatOf } from '../action.ts'
import { type Exercise, latest, readRefused, type Step, whatOf } from '../progress.ts'
import { AWS } from './commands.ts'

/** The creation of the KMS key that an action has used. */
const keyOf = (past: ReadonlyArray<Action>, use: Action | undefined): WhatOf<'KmsKeyMade'> | undefined => {
  const used = whatOf(use, 'KmsKeyUsed')
  return used && latest(past, ['KmsKeyMade'], ({ arn }) => arn === used.arn)
}

/** Waits for the key store of the first step's key. */
const ofStore =
  (kind: 'StoreConnected' | 'StoreDisconnected'): Step['done'] =>
  (action, { past, ticked: [first] }) => {
    const storeId = whatOf(action, kind)?.storeId
    return storeId !== undefined && storeId === keyOf(past, first)?.storeId ? storeId : undefined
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
      done: (action, { past }) => {
        // KMS records only a key's last use within a few seconds, which may be the decryption of the letter.
        if (!/^(En|De)crypt$/.test(whatOf(action, 'KmsKeyUsed')?.operation ?? '')) return undefined
        const key = keyOf(past, action)
        return key?.description === 'learn-letter' && key.origin === 'AWS_CLOUDHSM' ? key.arn : undefined
      },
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
      done: (action, { past, ticked: [first] }) => {
        const refused = readRefused(action, whatOf(first, 'KmsKeyUsed')?.arn)
        if (refused === undefined) return undefined
        const key = keyOf(past, first)
        const change = latest(past, ['StoreConnected', 'StoreDisconnected'], ({ storeId }) => storeId === key?.storeId)
        return change?._tag === 'StoreDisconnected' ? refused.code : undefined
      },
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
        return used?.operation === 'Decrypt' && used.arn === whatOf(first, 'KmsKeyUsed')?.arn
          ? 'KMS has decrypted.'
          : undefined
      },
    },
  ],
}
