import test from 'ava'
import { unknownAction } from '../src/faults/unknown-action.ts'

const ACTIONS = ['cloudhsm:CreateHsm', 'cloudhsm:DescribeClusters', 'kms:Decrypt', 'kms:Encrypt']

for (const action of ['kms:Decrypt', 'KMS:decrypt', 'kms:*', '*', '*:Describe*']) {
  test(`${action} is known`, (t) => t.is(unknownAction(action, ACTIONS), undefined))
}

for (const [action, hint] of [
  ['kms:decrpyt', 'Did you mean kms:Decrypt?'],
  ['cloudhsmv2:DescribeClusters', 'Did you mean cloudhsm:DescribeClusters?'],
  ['s3:*', 'Its services are cloudhsm, kms.'],
] as const) {
  test(`${action} is unknown: ${hint}`, (t) =>
    t.is(unknownAction(action, ACTIONS), `The AWS endpoint has no action ${action}. ${hint}`))
}

test('a pattern that matches only an IAM action is refused with nth, because it would never apply', (t) => {
  const actions = ['s3:GetBucketEncryption']
  t.is(unknownAction('s3:GetEncryption*', actions), undefined)
  t.is(unknownAction('s3:GetEncryptionConfiguration', actions, true), undefined)
  t.regex(unknownAction('s3:GetEncryption*', actions, true) ?? '', /such as s3:GetBucketEncryption\.$/)
})
