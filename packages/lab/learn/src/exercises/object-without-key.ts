import { type Exercise, readRefused, whatOf } from '../progress.ts'
import { AWS } from './commands.ts'

export const objectWithoutKey: Exercise = {
  name: 'object-without-key',
  title: 'An object whose key is gone',
  about: 'S3 keeps the bytes, KMS the key. Without the key nobody can read the object, neither you nor AWS.',
  steps: [
    {
      title: 'Make a key',
      text: 'KMS keeps this one in HSMs of AWS.',
      command: `key=$(${AWS} kms create-key --description learn-diary --query KeyMetadata.Arn --output text)`,
      done: (action) => {
        const created = whatOf(action, 'KmsKeyMade')
        return created?.description === 'learn-diary' && created.origin === 'AWS_KMS' ? created.arn : undefined
      },
    },
    {
      title: 'Store an object under it',
      text: 'S3 asks KMS for a data key, and keeps it in encrypted form beside the object.',
      command: `echo 'a diary' > diary.txt
bucket=learn-diary-$RANDOM
${AWS} s3 mb s3://$bucket
${AWS} s3 cp diary.txt s3://$bucket/diary.txt --sse aws:kms --sse-kms-key-id $key`,
      done: (action, { ticked: [first] }) => {
        const stored = whatOf(action, 'ObjectStored')
        return stored !== undefined && stored.keyArn === whatOf(first, 'KmsKeyMade')?.arn
          ? `${stored.bucket}/${stored.key}`
          : undefined
      },
    },
    {
      title: 'Schedule the deletion of the key',
      text: 'KMS waits for 7 to 30 days, and refuses to use the key meanwhile.',
      command: `${AWS} kms schedule-key-deletion --key-id $key --pending-window-in-days 7`,
      done: (action, { ticked: [first] }) =>
        whatOf(action, 'KmsDeletionScheduled')?.arn === whatOf(first, 'KmsKeyMade')?.arn
          ? 'The key waits for its deletion.'
          : undefined,
    },
    {
      title: 'Try to read the object',
      text: 'S3 has all its bytes, and cannot decrypt them.',
      command: `${AWS} s3 cp s3://$bucket/diary.txt -`,
      done: (action, { ticked: [first] }) => {
        const refused = readRefused(action, whatOf(first, 'KmsKeyMade')?.arn)
        return refused?.operation === 'GetObject' || refused?.isByS3 === true ? refused.code : undefined
      },
    },
    {
      title: 'Change your mind',
      text: 'After the deletion this would be too late. The key is disabled first, so enable it.',
      command: `${AWS} kms cancel-key-deletion --key-id $key\n${AWS} kms enable-key --key-id $key`,
      done: (action, { ticked: [first] }) =>
        whatOf(action, 'KmsKeyEnabled')?.arn === whatOf(first, 'KmsKeyMade')?.arn ? 'The key can be used.' : undefined,
    },
    {
      title: 'Read the object',
      text: 'S3 asks KMS to decrypt the data key.',
      command: `${AWS} s3 cp s3://$bucket/diary.txt -`,
      done: (action, { ticked: [first] }) =>
        whatOf(action, 'DataKeyDecrypted')?.arn === whatOf(first, 'KmsKeyMade')?.arn
          ? 'KMS has decrypted the data key.'
          : undefined,
    },
  ],
}
