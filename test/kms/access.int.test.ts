import * as kms from '@aws-sdk/client-kms'
import test, { type ExecutionContext } from 'ava'
import { startWithClients } from '../aws-api/with-clients.ts'

const ACCOUNT = '111122223333'
const PARTNER = '444455556666'

const HELLO = Buffer.from('hello')

const allow = (Action: string | ReadonlyArray<string>, Condition: object = {}) => ({
  Version: '2012-10-17',
  Statement: { Effect: 'Allow', Action, Resource: '*', Condition },
})
const user = (name: string, ...policies: ReadonlyArray<object>) => ({
  accessKeys: [{ accessKeyId: `AKIA${name.toUpperCase()}`.padEnd(20, '0'), secretAccessKey: `the secret of ${name}` }],
  policies,
})

const file = {
  accounts: {
    [ACCOUNT]: {
      users: {
        owner: user('owner', allow('kms:*')),
        nobody: user('nobody'),
        clerk: user('clerk', allow('kms:Decrypt', { StringEquals: { 'kms:EncryptionContext:order': '7' } })),
        tidy: user(
          'tidy',
          allow('kms:Encrypt', { StringEquals: { 'kms:RequestAlias': 'alias/orders' } }),
          allow('kms:ScheduleKeyDeletion', {
            NumericGreaterThan: { 'kms:ScheduleKeyDeletionPendingWindowInDays': '20' },
          }),
          allow('kms:CreateGrant', { StringEquals: { 'kms:GrantConstraintType': 'EncryptionContextSubset' } }),
          allow('kms:CreateKey', { StringEquals: { 'kms:KeySpec': 'RSA_2048', 'kms:KeyUsage': 'SIGN_VERIFY' } }),
        ),
      },
    },
    [PARTNER]: { users: { guest: user('guest', allow('kms:*')), visitor: user('visitor') } },
  },
}

/** Serialized at once, because the SDK adds members to the credentials that it is given. */
const IAM_FILE = JSON.stringify(file)

type Name = 'owner' | 'nobody' | 'clerk' | 'tidy' | 'guest' | 'visitor'

const start = async (t: ExecutionContext) => {
  const instance = await startWithClients(t, { iam: IAM_FILE })
  const users = { ...file.accounts[ACCOUNT]?.users, ...file.accounts[PARTNER]?.users } as Readonly<
    Record<Name, ReturnType<typeof user>>
  >
  const as = (name: Name): kms.KMSClient => {
    const [credentials = { accessKeyId: '', secretAccessKey: '' }] = users[name].accessKeys
    const client = new kms.KMSClient({ endpoint: instance.endpoint, region: 'us-east-1', credentials, maxAttempts: 1 })
    t.teardown(() => client.destroy())
    return client
  }
  const denied = async (call: Promise<unknown>, message: RegExp): Promise<void> => {
    const error = await t.throwsAsync(call)
    t.is(error?.name, 'AccessDeniedException', error?.message)
    t.regex(error?.message ?? '', message)
  }
  const KeyId = async (): Promise<string> =>
    (await as('owner').send(new kms.CreateKeyCommand({}))).KeyMetadata?.Arn ?? ''
  return { as, denied, KeyId: await KeyId() }
}

const arnOf = (name: Name, account = ACCOUNT): string => `arn:aws:iam::${account}:user/${name}`
const byIdentity =
  /^User: arn:aws:iam::111122223333:user\/\w+ is not authorized to perform: kms:\w+ on resource: .* because no identity-based policy allows the kms:\w+ action$/

test('identity policies can use the condition keys of KMS', async (t) => {
  const { as, denied, KeyId } = await start(t)
  const [owner, clerk, tidy] = [as('owner'), as('clerk'), as('tidy')]
  const seal = async (EncryptionContext: Record<string, string>): Promise<kms.DecryptCommand> => {
    const { CiphertextBlob } = await owner.send(new kms.EncryptCommand({ KeyId, Plaintext: HELLO, EncryptionContext }))
    return new kms.DecryptCommand({ CiphertextBlob, EncryptionContext })
  }
  t.is((await clerk.send(await seal({ order: '7', page: '1' }))).KeyId, KeyId)
  await denied(clerk.send(await seal({ order: '8' })), byIdentity)
  await denied(clerk.send(new kms.EncryptCommand({ KeyId, Plaintext: HELLO })), byIdentity)

  await owner.send(new kms.CreateAliasCommand({ AliasName: 'alias/orders', TargetKeyId: KeyId }))
  t.is((await tidy.send(new kms.EncryptCommand({ KeyId: 'alias/orders', Plaintext: HELLO }))).KeyId, KeyId)
  await denied(tidy.send(new kms.EncryptCommand({ KeyId, Plaintext: HELLO })), byIdentity)

  const grant = { KeyId, GranteePrincipal: arnOf('nobody'), Operations: ['Decrypt' as const] }
  await denied(tidy.send(new kms.CreateGrantCommand(grant)), byIdentity)
  const Constraints = { EncryptionContextSubset: { order: '7' } }
  t.truthy((await tidy.send(new kms.CreateGrantCommand({ ...grant, Constraints }))).GrantId)

  await denied(tidy.send(new kms.CreateKeyCommand({ KeySpec: 'RSA_4096', KeyUsage: 'SIGN_VERIFY' })), byIdentity)
  const created = await tidy.send(new kms.CreateKeyCommand({ KeySpec: 'RSA_2048', KeyUsage: 'SIGN_VERIFY' }))
  t.is(created.KeyMetadata?.KeySpec, 'RSA_2048')
  await denied(tidy.send(new kms.ScheduleKeyDeletionCommand({ KeyId, PendingWindowInDays: 7 })), byIdentity)
  const scheduled = await tidy.send(new kms.ScheduleKeyDeletionCommand({ KeyId, PendingWindowInDays: 21 }))
  t.is(scheduled.KeyState, 'PendingDeletion')
})

test('a key policy that does not trust its account overrides identity policies, and its Deny always wins', async (t) => {
  const { as, denied, KeyId } = await start(t)
  const [owner, nobody] = [as('owner'), as('nobody')]
  const put = (...Statement: ReadonlyArray<object>) =>
    owner.send(new kms.PutKeyPolicyCommand({ KeyId, Policy: JSON.stringify({ Version: '2012-10-17', Statement }) }))
  const to = (Effect: string, name: Name, Action: string) => ({
    Effect,
    Principal: { AWS: arnOf(name) },
    Action,
    Resource: '*',
  })
  const encrypt = () => new kms.EncryptCommand({ KeyId, Plaintext: HELLO })
  await denied(nobody.send(encrypt()), byIdentity)
  const unlucky = await t.throwsAsync(put(to('Allow', 'nobody', 'kms:*')))
  t.is(unlucky?.name, 'MalformedPolicyDocumentException')
  await put(to('Allow', 'owner', 'kms:PutKeyPolicy'), to('Allow', 'nobody', 'kms:Encrypt'))
  t.is((await nobody.send(encrypt())).KeyId, KeyId)
  await denied(owner.send(encrypt()), /because no resource-based policy allows the kms:Encrypt action$/)
  await put(to('Allow', 'owner', 'kms:*'), to('Allow', 'nobody', 'kms:*'), to('Deny', 'nobody', 'kms:Encrypt'))
  t.is((await owner.send(encrypt())).KeyId, KeyId)
  await denied(nobody.send(encrypt()), /with an explicit deny in a resource-based policy$/)
})

test('a grant allows operations without a policy, within its constraints and until it is retired', async (t) => {
  const { as, denied, KeyId } = await start(t)
  const [owner, nobody] = [as('owner'), as('nobody')]
  const grant = await owner.send(
    new kms.CreateGrantCommand({
      KeyId,
      GranteePrincipal: arnOf('nobody'),
      RetiringPrincipal: arnOf('nobody'),
      Operations: ['Encrypt', 'DescribeKey'],
      Constraints: { EncryptionContextEquals: { order: '7' } },
    }),
  )
  const encrypt = (order: string) =>
    nobody.send(new kms.EncryptCommand({ KeyId, Plaintext: HELLO, EncryptionContext: { order } }))
  t.is((await encrypt('7')).KeyId, KeyId)
  t.is((await nobody.send(new kms.DescribeKeyCommand({ KeyId }))).KeyMetadata?.Arn, KeyId)
  await denied(encrypt('8'), byIdentity)
  await nobody.send(new kms.RetireGrantCommand({ GrantToken: grant.GrantToken }))
  await denied(encrypt('7'), byIdentity)
})

test('another account needs the key policy and a policy of its own', async (t) => {
  const { as, denied, KeyId } = await start(t)
  const [owner, guest, visitor] = [as('owner'), as('guest'), as('visitor')]
  const encrypt = () => new kms.EncryptCommand({ KeyId, Plaintext: HELLO })
  await denied(guest.send(encrypt()), /no resource-based policies allow access, or a resource-based policy explicitly/)
  const trusts = (account: string) => ({
    Effect: 'Allow',
    Principal: { AWS: `arn:aws:iam::${account}:root` },
    Action: 'kms:*',
    Resource: '*',
  })
  const Policy = JSON.stringify({ Version: '2012-10-17', Statement: [trusts(ACCOUNT), trusts(PARTNER)] })
  await owner.send(new kms.PutKeyPolicyCommand({ KeyId, Policy }))
  t.is((await guest.send(encrypt())).KeyId, KeyId)
  await denied(visitor.send(encrypt()), /user\/visitor is not authorized to perform: kms:Encrypt/)
  // Even with kms:*, only the key's own account may call these operations.
  await denied(guest.send(new kms.DisableKeyCommand({ KeyId })), /is not authorized to perform: kms:DisableKey/)
})
