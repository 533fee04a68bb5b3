import test from 'ava'
import { ACCOUNT, allow, deny, PARTNER, policy, roleArn, type Statement, to, verdict } from '@hsmlab/aws-front/testing'
import { type Clients, Plaintext, shareLab } from './support/kms-lab.ts'

const withIam = shareLab(test)
const withoutIam = shareLab(test, false)

const LOCKED_OUT =
  'MalformedPolicyDocumentException: The new key policy will not allow you to update the key policy in the future.'
const TRUSTS = allow('kms:*', to(ACCOUNT))
const everybodyIf = (operator: string, key: string, value: string): Statement => ({
  ...to('*'),
  Condition: { [operator]: { [key]: value } },
})

for (const [mode, shared] of [
  ['with', withIam],
  ['without', withoutIam],
] as const) {
  test(`${mode} an IAM file, the lockout check uses the caller's role and the condition values`, async (t) => {
    const lab = await shared()
    const { kms } = lab.assume('admin')
    const cases: ReadonlyArray<readonly [string, ...Statement[]]> = [
      ['allowed', allow('kms:*', to(roleArn('admin')))],
      ['allowed', allow('kms:*', everybodyIf('StringEquals', 'kms:CallerAccount', ACCOUNT))],
      ['allowed', allow('kms:*', everybodyIf('StringEquals', 'kms:KeySpec', 'SYMMETRIC_DEFAULT'))],
      ['allowed', TRUSTS, deny('kms:*', everybodyIf('StringNotEquals', 'aws:PrincipalAccount', ACCOUNT))],
      ['allowed', { ...TRUSTS, Sid: '' }],
      [LOCKED_OUT, TRUSTS, deny('kms:*', everybodyIf('StringEquals', 'aws:PrincipalAccount', ACCOUNT))],
      [LOCKED_OUT, allow('kms:*', to(roleArn('idle')))],
      [LOCKED_OUT, { ...TRUSTS, Resource: undefined }],
    ]
    for (const [expected, ...statements] of cases) {
      const Policy = policy(...statements)
      const KeyId = await lab.newKey({ MultiRegion: true })
      t.is(await verdict(kms.createKey({ Policy })), expected, Policy)
      t.is(await verdict(kms.replicateKey({ KeyId, ReplicaRegion: 'eu-west-1', Policy })), expected, Policy)
      t.is(await verdict(kms.putKeyPolicy({ KeyId, Policy })), expected, Policy)
    }
  })

  test(`${mode} an IAM file, a Deny in a key policy binds the key's own account`, async (t) => {
    const lab = await shared()
    const { kms } = lab.assume('admin')
    const KeyId = await lab.newKey({}, deny('kms:Encrypt', everybodyIf('Null', 'kms:EncryptionContext:order', 'true')))
    t.is(await verdict(kms.encrypt({ KeyId, Plaintext })), 'denied')
    t.is(await verdict(kms.encrypt({ KeyId, Plaintext, EncryptionContext: { order: '7' } })), 'allowed')
    t.is(await verdict(kms.describeKey({ KeyId })), 'allowed')
  })

  test(`${mode} an IAM file, a statement without Resource or Action has no effect`, async (t) => {
    const lab = await shared()
    const encryptUnder = async (...statements: ReadonlyArray<Statement>) =>
      verdict(lab.as('guest').kms.encrypt({ KeyId: await lab.newKey({}, ...statements), Plaintext }))
    const [allows, denies] = [allow('kms:Encrypt', to(PARTNER)), deny('kms:Encrypt', to(PARTNER))]
    t.is(await encryptUnder({ ...allows, Resource: undefined }), 'denied')
    t.is(await encryptUnder({ ...allows, Action: undefined }), 'denied')
    t.is(await encryptUnder(allows, { ...denies, Resource: undefined }), 'allowed')
  })
}

test('a key policy that trusts the account locks out a caller whose own policies lack PutKeyPolicy', async (t) => {
  const { kms } = (await withIam()).limitedTo(allow('kms:CreateKey'))
  t.is(await verdict(kms.createKey({ Policy: policy(TRUSTS) })), LOCKED_OUT)
  t.is(await verdict(kms.createKey({ Policy: policy(TRUSTS), BypassPolicyLockoutSafetyCheck: true })), 'allowed')
})

test('a key policy with ForAllValues for a pair of the encryption context is refused', async (t) => {
  const loose = allow('kms:Decrypt', everybodyIf('ForAllValues:StringEquals', 'kms:EncryptionContext:order', '7'))
  t.regex(
    await verdict((await withIam()).newKey({}, loose)),
    /^MalformedPolicyDocumentException: OverlyPermissiveCondition/,
  )
})

test('another account can decrypt with a bare key id, but cannot create an alias for the key', async (t) => {
  const lab = await withIam()
  const KeyId = await lab.newKey({}, allow('kms:*', to(PARTNER)))
  const { kms } = lab.as('guest')
  const { CiphertextBlob } = await kms.encrypt({ KeyId, Plaintext })
  t.is((await kms.decrypt({ KeyId: KeyId.split('/')[1], CiphertextBlob })).KeyId, KeyId)
  t.is(await verdict(kms.createAlias({ AliasName: 'alias/theirs', TargetKeyId: KeyId })), 'denied')
})

test('tags on a new key or replica need kms:TagResource', async (t) => {
  const lab = await withIam()
  const { kms } = lab.limitedTo(allow('*'), deny('kms:TagResource'))
  const replica = { KeyId: await lab.newKey({ MultiRegion: true }), ReplicaRegion: 'eu-west-1' }
  const Tags = [{ TagKey: 'team', TagValue: 'a' }]
  t.is(await verdict(kms.createKey({ Tags })), 'denied')
  t.is(await verdict(kms.replicateKey({ ...replica, Tags })), 'denied')
  t.is(await verdict(kms.replicateKey(replica)), 'allowed')
})

test('UpdatePrimaryRegion needs the permission on the replica too', async (t) => {
  const lab = await withIam()
  const KeyId = await lab.newKey({ MultiRegion: true })
  await lab.owner.kms.replicateKey({ KeyId, ReplicaRegion: 'eu-west-1' })
  const update = ({ kms }: Clients) => verdict(kms.updatePrimaryRegion({ KeyId, PrimaryRegion: 'eu-west-1' }))
  t.is(await update(lab.limitedTo(allow('kms:*', { Resource: KeyId }))), 'denied')
  t.is(await update(lab.limitedTo(allow('kms:*', { Resource: KeyId.replace('us-east-1', '*') }))), 'allowed')
})
