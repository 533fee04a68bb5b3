import type { CreateGrantCommandInput } from '@aws-sdk/client-kms'
import { allow, deny, policy, roleArn, to } from '@hsmlab/aws-front/testing'
import {
  check,
  concealed,
  denied,
  disabled,
  DRY_RUN,
  EncryptionContext,
  idOf,
  type Lab,
  notAllowed,
  Plaintext,
  ROOT,
  sessionArn,
} from './check.ts'

const ALL = allow('kms:*', to(ROOT))
const IDLE = roleArn('idle')
const MALFORMED = 'MalformedPolicyDocumentException'

const policyOf = async ({ kms }: Lab, KeyId: string): Promise<unknown> =>
  JSON.parse((await kms.getKeyPolicy({ KeyId, PolicyName: 'default' })).Policy ?? '')
const grantIds = async ({ kms }: Lab, KeyId: string) =>
  new Set((await kms.listGrants({ KeyId })).Grants?.map(({ GrantId }) => GrantId))
const grant = ({ kms }: Lab, KeyId: string, more: Partial<CreateGrantCommandInput> = {}) =>
  kms.createGrant({ KeyId, GranteePrincipal: IDLE, Operations: ['Encrypt'], ...more })

check('the default key policy trusts the account', 'get-key-policy-default', async (t, lab) => {
  const Statement = [{ Sid: 'Enable IAM User Permissions', ...ALL }]
  t.deepEqual(await policyOf(lab, await lab.key()), { Version: '2012-10-17', Id: 'key-default-1', Statement })
})

check(
  'a key policy is stored unchanged, and the last write wins',
  'put-key-policy key-policy-special-characters-round-trip put-key-policy-concurrent-last-writer-wins',
  async (t, lab) => {
    const KeyId = await lab.key()
    const policies = ['plain', 'R&D "é" ©§ \\n'].map((team) =>
      policy(ALL, { ...ALL, Condition: { StringEquals: { 'aws:PrincipalTag/team': team } } }),
    )
    await Promise.all(policies.map((Policy) => lab.kms.putKeyPolicy({ KeyId, Policy })))
    t.true(policies.includes(JSON.stringify(await policyOf(lab, KeyId))))
    for (const Policy of policies) {
      await lab.kms.putKeyPolicy({ KeyId, Policy })
      t.deepEqual(await policyOf(lab, KeyId), JSON.parse(Policy))
    }
  },
)

check(
  'a key policy must be JSON',
  'create-key-with-two-statement-policy put-key-policy-malformed-json-rejected',
  async (t, lab) => {
    const Policy = policy(ALL, allow(['kms:Decrypt', 'kms:Encrypt'], { Principal: { Service: 'logs.amazonaws.com' } }))
    const KeyId = await lab.key({ Policy })
    await lab.refuses(lab.key({ Policy: '{ "' }), MALFORMED)
    await lab.refuses(lab.kms.putKeyPolicy({ KeyId, Policy: '{ "' }), MALFORMED)
    t.deepEqual(await policyOf(lab, KeyId), JSON.parse(Policy))
    t.deepEqual((await lab.kms.listKeyPolicies({ KeyId })).PolicyNames, ['default'])
  },
)

check(
  'in strict mode, a key policy needs statements, existing principals and the name default',
  'put-key-policy-rejection-leaves-policy-intact',
  async (t, lab) => {
    const { kms, refuses } = lab
    const KeyId = await lab.key()
    const unknown = policy(ALL, allow('kms:Decrypt', to(roleArn('absent'))))
    await refuses(
      kms.putKeyPolicy({ KeyId, Policy: unknown }),
      `${MALFORMED}: Policy contains a statement with one or more invalid principals.`,
    )
    await refuses(kms.putKeyPolicy({ KeyId, Policy: policy() }), MALFORMED)
    const named = { KeyId, PolicyName: 'other', Policy: policy(ALL) }
    await refuses(kms.putKeyPolicy(named), 'ValidationException: Invalid policy name')
    await refuses(kms.getKeyPolicy(named), 'ValidationException: Invalid policy name')
    t.like(await policyOf(lab, KeyId), { Id: 'key-default-1' })
    await kms.putKeyPolicy({ KeyId, Policy: policy(ALL, allow('kms:Decrypt', to(IDLE))) })
  },
  { strict: true },
)

check(
  'a policy that locks the caller out needs the bypass',
  'put-key-policy-lockout-fails default-key-policy-grants-root-account-access',
  async (t, lab) => {
    const input = { KeyId: await lab.key(), Policy: policy(allow('kms:GetKeyPolicy', to(sessionArn('admin')))) }
    await lab.refuses(
      lab.kms.putKeyPolicy(input),
      `${MALFORMED}: The new key policy will not allow you to update the key policy in the future.`,
    )
    await lab.kms.putKeyPolicy({ ...input, BypassPolicyLockoutSafetyCheck: true })
    t.deepEqual(await policyOf(lab, input.KeyId), JSON.parse(input.Policy))
    await lab.refuses(lab.kms.putKeyPolicy(input), notAllowed('admin', 'PutKeyPolicy', input.KeyId))
  },
)

check(
  'a key policy allows each action separately',
  'decrypt-blocked-without-kms-decrypt-permission create-grant-exceeding-key-policy-permissions-rejected',
  async (_, lab) => {
    const { kms, idle, refuses } = lab
    const KeyId = await lab.key({ Policy: policy(ALL, allow('kms:Encrypt', to(IDLE))) })
    const sealed = await lab.seal(KeyId, idle)
    await refuses(idle.decrypt(sealed), notAllowed('idle', 'Decrypt', KeyId))
    await refuses(grant({ ...lab, kms: idle }, KeyId), notAllowed('idle', 'CreateGrant', KeyId))
    await kms.putKeyPolicy({ KeyId, Policy: policy(ALL, allow(['kms:Decrypt', 'kms:CreateGrant'], to(IDLE))) })
    await lab.opens(sealed, KeyId, idle)
    await grant({ ...lab, kms: idle }, KeyId)
  },
)

check(
  'a key policy denies by encryption context',
  'key-policy-encryption-context-condition-gates-decrypt',
  async (_, { kms, key, seal, opens, refuses }) => {
    const only = (team: string) =>
      policy(
        ALL,
        deny('kms:Decrypt', { ...to('*'), Condition: { StringNotEquals: { 'kms:EncryptionContext:team': team } } }),
      )
    const KeyId = await key({ Policy: only('other') })
    const sealed = await seal(KeyId)
    await refuses(
      kms.decrypt(sealed),
      denied('admin', 'Decrypt', `resource: ${KeyId} with an explicit deny in a resource-based policy`),
    )
    await kms.putKeyPolicy({ KeyId, Policy: only('keys') })
    await opens(sealed, KeyId)
  },
)

check(
  'ListGrants returns the members of a grant',
  `create-list-grant grant-with-constraints grant-constraints-encryption-context-round-trip
  grant-constraints-encryption-context-subset-round-trip`,
  async (t, lab) => {
    const KeyId = await lab.key()
    for (const members of [
      { GranteePrincipal: ROOT, Constraints: { EncryptionContextEquals: EncryptionContext } },
      { GranteePrincipal: sessionArn('admin'), Constraints: { EncryptionContextSubset: EncryptionContext } },
    ]) {
      const { GrantId } = await grant(lab, KeyId, members)
      const { Grants } = await lab.kms.listGrants({ KeyId, GrantId })
      t.like(Grants, [{ KeyId, GrantId, Operations: ['Encrypt'], ...members }])
      t.deepEqual(
        Grants?.map(({ Constraints }) => Constraints),
        [members.Constraints],
      )
    }
  },
)

check(
  'concurrent requests share a grant only if it has a name',
  `concurrent-create-grant-idempotent-tokens concurrent-grant-creation-no-duplicate
  create-grant-concurrent-same-params-distinct-grants`,
  async (t, lab) => {
    const KeyId = await lab.key()
    const grants = await Promise.all([undefined, undefined, 'job', 'job'].map((Name) => grant(lab, KeyId, { Name })))
    const ids = new Set(grants.map(({ GrantId }) => GrantId))
    t.is(ids.size, 3)
    t.deepEqual([...(await grantIds(lab, KeyId))].map(String).sort(), [...ids].map(String).sort())
    for (const { GrantToken = '' } of grants) await lab.idle.encrypt({ KeyId, Plaintext, GrantTokens: [GrantToken] })
  },
)

check(
  "a named grant's id depends only on its parameters",
  'grant-name-idempotency-and-revoke-semantics',
  async (t, lab) => {
    const KeyId = await lab.key()
    const named = async (...Operations: Array<'Encrypt' | 'Decrypt'>) =>
      (await grant(lab, KeyId, { Name: 'job', Operations })).GrantId
    const GrantId = await named('Encrypt', 'Decrypt')
    t.is(await named('Decrypt', 'Encrypt'), GrantId)
    t.not(await named('Encrypt'), GrantId)
    await lab.kms.revokeGrant({ KeyId, GrantId })
    t.is(await named('Encrypt', 'Decrypt'), GrantId)
  },
)

check(
  'a dry run and a disabled key create no grant',
  `create-grant-dry-run-does-not-persist create-grant-dry-run-no-effect create-grant-dry-run-no-op
  create-grant-dry-run-disabled-key-still-rejected create-grant-on-disabled-key-fails`,
  async (t, lab) => {
    const KeyId = await lab.key()
    await lab.refuses(grant(lab, KeyId, { DryRun: true }), DRY_RUN)
    await lab.kms.disableKey({ KeyId })
    for (const DryRun of [true, false]) await lab.refuses(grant(lab, KeyId, { DryRun }), disabled(KeyId))
    t.is((await grantIds(lab, KeyId)).size, 0)
  },
)

check(
  'a grant allows only its operations on its key',
  `grant-operation-scope-enforced grant-token-immediate-visibility
  sep-kms-key-scope-grant-on-one-key-does-not-authorize-another-key-denied`,
  async (_, lab) => {
    const { idle, refuses } = lab
    const [KeyId, other] = [await lab.key(), await lab.key()]
    await refuses(lab.seal(KeyId, idle), notAllowed('idle', 'Encrypt', KeyId))
    const GrantTokens = [(await grant(lab, KeyId)).GrantToken ?? '']
    const { CiphertextBlob } = await idle.encrypt({ KeyId, Plaintext, GrantTokens })
    await refuses(idle.decrypt({ CiphertextBlob, GrantTokens }), notAllowed('idle', 'Decrypt', KeyId))
    await refuses(idle.encrypt({ KeyId: other, Plaintext, GrantTokens }), notAllowed('idle', 'Encrypt', other))
  },
)

check(
  'a grant allows an action that the key policy omits, until it is revoked',
  `grant-token-bypasses-listing-eventual-consistency grant-token-enables-immediate-use-before-propagation
  grant-token-immediate-use-bypasses-propagation-delay grant-revocation-blocks-decrypt-rejected`,
  async (_, lab) => {
    const KeyId = await lab.key({
      Policy: policy(allow(['kms:*Grant', 'kms:PutKeyPolicy', 'kms:Encrypt'], to(ROOT))),
      Tags: [{ TagKey: 'a', TagValue: '1' }],
    })
    const sealed = await lab.seal(KeyId)
    for (const GranteePrincipal of [roleArn('admin'), sessionArn('admin')]) {
      const { GrantId, GrantToken = '' } = await grant(lab, KeyId, { GranteePrincipal, Operations: ['Decrypt'] })
      await lab.opens({ ...sealed, GrantTokens: [GrantToken] }, KeyId)
      await lab.kms.revokeGrant({ KeyId, GrantId })
      await lab.refuses(
        lab.kms.decrypt({ ...sealed, GrantTokens: [GrantToken] }),
        notAllowed('admin', 'Decrypt', KeyId),
      )
    }
  },
)

check(
  "a grant's constraint limits the encryption context",
  `grant-constraint-mismatched-context-rejected grant-constraints-server-enforced-on-encrypt
  grant-encryption-context-constraint-enforced grant-encryption-context-equals-and-subset-are-enforced-differently
  sep-kms-key-scope-grant-context-equals-matches-reordered-context-but-absent-context-denied`,
  async (_, lab) => {
    for (const kind of ['Equals', 'Subset']) {
      const KeyId = await lab.key()
      await grant(lab, KeyId, { Constraints: { [`EncryptionContext${kind}`]: { a: '1', b: '2' } } })
      const encrypt = (pairs?: Record<string, string>) =>
        lab.idle.encrypt({ KeyId, Plaintext, EncryptionContext: pairs })
      const denial = notAllowed('idle', 'Encrypt', KeyId)
      await encrypt({ b: '2', a: '1' })
      for (const pairs of [undefined, { a: '1' }, { a: '1', b: '3' }]) await lab.refuses(encrypt(pairs), denial)
      await lab.refuses(encrypt({ a: '1', b: '2', c: '3' }), kind === 'Equals' ? denial : 'accepted')
    }
  },
)

for (const [how, checks, RetiringPrincipal] of [
  ['revoked', 'revoke-grant revoked-grant-cannot-be-used'],
  ['retired by token', 'retire-grant', ROOT],
  ['retired by token', 'retired-grant-cannot-be-used'],
  ['retired by id', 'retire-grant-and-list-retirable', ROOT],
  ['retired by id', 'e2e-grant-based-access-then-retire-blocks-further-use'],
] as const)
  check(`a grant ${RetiringPrincipal ? 'with' : 'without'} a retiring principal is ${how}`, checks, async (t, lab) => {
    const KeyId = await lab.key()
    const { GrantId, GrantToken } = await grant(lab, KeyId, { RetiringPrincipal })
    await lab.seal(KeyId, lab.idle)
    if (RetiringPrincipal)
      t.like(await lab.kms.listRetirableGrants({ RetiringPrincipal }), {
        Grants: [{ KeyId, GrantId, RetiringPrincipal }],
      })
    if (how === 'revoked') await lab.kms.revokeGrant({ KeyId, GrantId })
    else await lab.kms.retireGrant(how === 'retired by id' ? { KeyId, GrantId } : { GrantToken })
    t.is((await grantIds(lab, KeyId)).size, 0)
    await lab.refuses(lab.seal(KeyId, lab.idle), notAllowed('idle', 'Encrypt', KeyId))
  })

check('a revoked grant is not found', 'concurrent-grant-revoke-double-revoke-rejected', async (_, lab) => {
  const KeyId = await lab.key()
  const { GrantId } = await grant(lab, KeyId)
  await lab.kms.revokeGrant({ KeyId, GrantId })
  await lab.refuses(lab.kms.revokeGrant({ KeyId, GrantId }), `NotFoundException: Grant ID ${GrantId} not found`)
})

check('RetireGrant needs a key ARN and an existing grant', 'op-unknown-grant-id-rejected', async (_, lab) => {
  const KeyId = await lab.key()
  const { GrantId } = await grant(lab, KeyId, { RetiringPrincipal: ROOT })
  await lab.refuses(lab.kms.retireGrant({ KeyId, GrantId: '0'.repeat(64) }), concealed('RetireGrant'))
  await lab.refuses(
    lab.kms.retireGrant({ KeyId: idOf(KeyId), GrantId }),
    `NotFoundException: Invalid arn ${idOf(KeyId)}`,
  )
})

check('ListRetirableGrants returns pages', 'list-retirable-grants-pagination-marker-order', async (t, lab) => {
  const KeyId = await lab.key()
  const input = { RetiringPrincipal: IDLE }
  await Promise.all([1, 2, 3].map(() => grant(lab, KeyId, input)))
  const first = await lab.kms.listRetirableGrants({ ...input, Limit: 2 })
  const second = await lab.kms.listRetirableGrants({ ...input, Marker: first.NextMarker })
  t.deepEqual([first.Truncated, second.Truncated], [true, false])
  t.deepEqual([first.Grants, second.Grants].flat(), (await lab.kms.listRetirableGrants(input)).Grants)
})

check(
  'ListRetirableGrants validates its marker',
  'list-retirable-grants-invalid-marker-rejected',
  async (_, { kms, refuses }) => {
    await refuses(
      kms.listRetirableGrants({ RetiringPrincipal: sessionArn('admin'), Marker: 'nonsense' }),
      'InvalidMarkerException',
    )
  },
)
