import { ACCOUNT, outcomeOf } from '@hsmlab/aws-front/testing'
import {
  ABSENT_KEY,
  check,
  concealed,
  DAY,
  disabled,
  HOME,
  idOf,
  INCORRECT_KEY,
  inState,
  NEW_CLUSTER,
  notAllowed,
  Plaintext,
  ROOT,
  violation,
} from './check.ts'

check(
  'DescribeKey returns the properties of a new key',
  'create-symmetric-key describe-key create-hmac-key create-asymmetric-rsa-key',
  async (t, { key, describe, dateIn }) => {
    for (const [KeySpec, KeyUsage] of [
      ['SYMMETRIC_DEFAULT', 'ENCRYPT_DECRYPT'],
      ['HMAC_256', 'GENERATE_VERIFY_MAC'],
      ['RSA_2048', 'SIGN_VERIFY'],
    ] as const) {
      const Arn = await key({ KeySpec, KeyUsage, Description: 'orders' })
      const metadata = await describe(idOf(Arn))
      t.like(metadata, { Arn, KeyId: idOf(Arn), KeySpec, KeyUsage, Description: 'orders', CreationDate: dateIn(0) })
      t.like(metadata, { KeyState: 'Enabled', Enabled: true, Origin: 'AWS_KMS', KeyManager: 'CUSTOMER' })
      t.like(metadata, { MultiRegion: false, MultiRegionConfiguration: undefined })
    }
  },
)

check(
  'an Ed25519 key cannot be created for encryption',
  'create-key-edwards25519-encrypt-decrypt-leaves-no-key',
  async (t, { kms, key, describe, refuses }) => {
    const KeySpec = 'ECC_NIST_EDWARDS25519'
    await refuses(
      key({ KeySpec, KeyUsage: 'ENCRYPT_DECRYPT' }),
      `ValidationException: KeyUsage ENCRYPT_DECRYPT is not compatible with KeySpec ${KeySpec}`,
    )
    t.deepEqual((await kms.listKeys()).Keys, [])
    const metadata = await describe(await key({ KeySpec, KeyUsage: 'SIGN_VERIFY' }))
    t.deepEqual(metadata?.SigningAlgorithms?.toSorted(), ['ED25519_PH_SHA_512', 'ED25519_SHA_512'])
    t.is(metadata?.EncryptionAlgorithms, undefined)
  },
)

check(
  'a description is empty by default, and is stored unchanged',
  'update-key-description key-description-empty-vs-absent-preserved key-description-unicode-preserved',
  async (t, { kms, key, describe }) => {
    const KeyId = await key()
    t.like(await describe(KeyId), { Description: '' })
    for (const Description of ['clé ☕ 鍵 🔑', '']) {
      await kms.updateKeyDescription({ KeyId, Description })
      t.like(await describe(KeyId), { Description })
    }
  },
)

check('ListKeys returns pages', 'list-keys-pagination-marker', async (t, { kms, key }) => {
  const arns = new Set([await key(), await key()])
  const first = await kms.listKeys({ Limit: 1 })
  const second = await kms.listKeys({ Limit: 1, Marker: first.NextMarker })
  t.true(first.Truncated)
  t.deepEqual(new Set([first, second].map(({ Keys }) => Keys?.map(({ KeyArn }) => KeyArn).join())), arns)
})

check(
  'a disabled key refuses cryptography until it is enabled',
  `disable-enable-key encrypt-with-disabled-key-rejected error-disabled-key-decrypt error-disabled-key-encrypt
  error-generate-data-key-disabled sep-kms-key-scope-disabled-key-rejects-only-its-own-ciphertext`,
  async (t, { kms, key, describe, seal, opens, refuses }) => {
    const [KeyId, other] = [await key(), await key()]
    const sealed = await seal(KeyId)
    await kms.disableKey({ KeyId })
    t.like(await describe(KeyId), { KeyState: 'Disabled', Enabled: false })
    await refuses(seal(KeyId), disabled(KeyId))
    await refuses(kms.decrypt(sealed), disabled(KeyId))
    await refuses(kms.generateDataKey({ KeyId, KeySpec: 'AES_256' }), disabled(KeyId))
    await kms.listResourceTags({ KeyId })
    await opens(await seal(other), other)
    await kms.enableKey({ KeyId })
    t.like(await describe(KeyId), { KeyState: 'Enabled', Enabled: true })
    await opens(sealed, KeyId)
  },
)

check(
  'a key that is pending deletion is unusable, and is disabled after a cancellation',
  `schedule-key-deletion cancel-key-deletion schedule-cancel-key-deletion double-schedule-deletion-conflict
  error-pending-deletion-encrypt
  kms-pending-deletion-decrypt-rejected-and-cancel-key-deletion-reopens-the-same-ciphertext`,
  async (t, { kms, key, describe, seal, opens, refuses, dateIn }) => {
    const KeyId = await key()
    const sealed = await seal(KeyId)
    for (const PendingWindowInDays of [7, 30]) {
      const pending = { KeyState: 'PendingDeletion', DeletionDate: dateIn(PendingWindowInDays * DAY) }
      t.like(await kms.scheduleKeyDeletion({ KeyId, PendingWindowInDays }), { ...pending, KeyId, PendingWindowInDays })
      const calls = [seal(KeyId), kms.decrypt(sealed), kms.disableKey({ KeyId }), kms.scheduleKeyDeletion({ KeyId })]
      await Promise.all(calls.map((call) => refuses(call, inState(KeyId, 'pending deletion'))))
      t.like(await describe(KeyId), { ...pending, Enabled: false })
      t.like(await kms.listKeys(), { Keys: [{ KeyArn: KeyId }] })
      t.like(await kms.cancelKeyDeletion({ KeyId }), { KeyId })
      t.like(await describe(KeyId), { KeyState: 'Disabled', Enabled: false, DeletionDate: undefined })
    }
    await kms.enableKey({ KeyId })
    await opens(sealed, KeyId)
  },
)

check(
  'only a scheduled deletion can be cancelled',
  'op-cancel-deletion-when-not-pending-rejected',
  async (_, { kms, key, refuses }) => {
    const KeyId = await key()
    await refuses(kms.cancelKeyDeletion({ KeyId }), inState(KeyId, 'not pending deletion'))
    await kms.disableKey({ KeyId })
    await refuses(kms.cancelKeyDeletion({ KeyId }), inState(KeyId, 'not pending deletion'))
  },
)

check(
  'the waiting period is 7 to 30 days',
  'op-schedule-deletion-window-out-of-range-rejected',
  async (_, { kms, key, refuses }) => {
    for (const PendingWindowInDays of [6, 31])
      await refuses(
        kms.scheduleKeyDeletion({ KeyId: await key(), PendingWindowInDays }),
        'ValidationException: PendingWindowInDays must be between 7 and 30',
      )
  },
)

check('an unknown key is not found', 'error-not-found', async (_, { describe, refuses }) => {
  await refuses(describe(ABSENT_KEY), `NotFoundException: Key '${HOME}:key/${ABSENT_KEY}' does not exist`)
})

check(
  "another Region's ARN is not found",
  'key-arn-from-another-region-not-found list-key-policies-invalid-arn-rejected',
  async (_, { west, key, seal, refuses }) => {
    const KeyId = await key()
    await refuses(seal(KeyId, west), 'NotFoundException: Invalid arn us-east-1')
    await refuses(west.listKeyPolicies({ KeyId }), 'NotFoundException: Invalid arn us-east-1')
  },
)

check(
  'an ARN with an extra field is not found',
  'get-key-last-usage-invalid-arn-rejected',
  async (_, { kms, key, refuses }) => {
    const KeyId = (await key()).replace('kms:', 'kms::')
    await refuses(kms.getKeyLastUsage({ KeyId }), `NotFoundException: Invalid arn ${KeyId}`)
  },
)

check(
  'a malformed key ARN is not found, and a malformed principal is invalid',
  'invalid-arn-rejected-across-read-ops',
  async (t, { kms, key, refuses }) => {
    await refuses(kms.getKeyLastUsage({ KeyId: HOME }), `NotFoundException: Invalid arn ${HOME}`)
    await refuses(kms.listKeyPolicies({ KeyId: HOME }), `NotFoundException: Invalid arn ${HOME}`)
    const RetiringPrincipal = ROOT.replace('root', 'nonsense')
    await refuses(
      kms.listRetirableGrants({ RetiringPrincipal }),
      `InvalidArnException: ARN is not valid: ${RetiringPrincipal}`,
    )
    const KeyId = idOf(await key())
    t.like(await kms.getKeyLastUsage({ KeyId }), { KeyId })
  },
)

check(
  'an ARN whose account is not a number is denied',
  'invalid-arn-consistent-across-metadata-ops',
  async (t, { kms, key, refuses }) => {
    const arn = await key()
    const KeyId = arn.replace(ACCOUNT, 'letters')
    await refuses(kms.getKeyLastUsage({ KeyId }), concealed('GetKeyLastUsage'))
    await refuses(kms.listKeyPolicies({ KeyId }), concealed('ListKeyPolicies'))
    await refuses(kms.updatePrimaryRegion({ KeyId, PrimaryRegion: 'us-west-2' }), concealed('UpdatePrimaryRegion'))
    t.like(await kms.getKeyLastUsage({ KeyId: arn }), { KeyId: idOf(arn) })
  },
)

check(
  'GetKeyLastUsage follows each use',
  'get-key-last-usage-monotonic-timestamps get-key-last-usage-reflects-recent-operations',
  async (t, { kms, key, seal, dateIn, wait }) => {
    const KeyId = await key()
    const unused = await kms.getKeyLastUsage({ KeyId })
    t.is(unused.KeyLastUsage?.Timestamp, undefined)
    t.truthy(unused.TrackingStartDate && unused.KeyCreationDate)
    for (const seconds of [1, 0.005]) {
      await wait(seconds)
      await seal(KeyId)
      t.like((await kms.getKeyLastUsage({ KeyId })).KeyLastUsage, { Operation: 'Encrypt', Timestamp: dateIn(0) })
    }
  },
)

check(
  'tags are added, replaced and removed',
  `tag-resource untag-resource list-resource-tags-empty tag-value-empty-string-preserved tag-value-unicode-round-trip
  concurrent-tag-resource-last-writer-wins`,
  async (t, { kms, key }) => {
    const KeyId = await key()
    const tags = async () => (await kms.listResourceTags({ KeyId })).Tags?.map((tag) => `${tag.TagKey}=${tag.TagValue}`)
    const tag = (TagKey: string, TagValue: string) => kms.tagResource({ KeyId, Tags: [{ TagKey, TagValue }] })
    t.deepEqual(await tags(), [])
    await tag('a', '')
    await tag('b', 'clé-鍵-ß')
    t.deepEqual(await tags(), ['a=', 'b=clé-鍵-ß'])
    await kms.untagResource({ KeyId, TagKeys: ['a'] })
    await Promise.all([tag('b', '1'), tag('b', '2')])
    t.regex(String(await tags()), /^b=[12]$/)
  },
)

check(
  'the tag prefix aws: is reserved',
  'reserved-tag-prefix-rejected tag-reserved-prefix-fails',
  async (t, { kms, key, refuses }) => {
    const Tags = [{ TagKey: 'a', TagValue: '1' }]
    const KeyId = await key({ Tags })
    await refuses(
      kms.tagResource({ KeyId, Tags: [{ TagKey: 'aws:a', TagValue: '1' }] }),
      'TagException: Tags beginning with aws: are reserved',
    )
    t.deepEqual((await kms.listResourceTags({ KeyId })).Tags, Tags)
  },
)

const NO_STORE = 'CustomKeyStoreNotFoundException'
const STORE = { CustomKeyStoreName: 'store', KeyStorePassword: 'password1', TrustAnchorCertificate: 'no certificate' }

check(
  'an unknown key store is not found',
  'op-custom-key-store-not-found-rejected update-custom-key-store-requires-valid-configuration',
  async (_, { kms, refuses }) => {
    for (const CustomKeyStoreId of ['cks-1234567890abcdef0', 'nonsense']) {
      await refuses(kms.describeCustomKeyStores({ CustomKeyStoreId }), NO_STORE)
      await refuses(kms.connectCustomKeyStore({ CustomKeyStoreId }), NO_STORE)
      await refuses(kms.disconnectCustomKeyStore({ CustomKeyStoreId }), NO_STORE)
      await refuses(kms.updateCustomKeyStore({ CustomKeyStoreId, NewCustomKeyStoreName: 'new' }), NO_STORE)
    }
  },
)

check(
  'a key store needs an active cluster',
  'create-custom-key-store-requires-active-cluster-rejected custom-key-store-connection-state-server-managed',
  async (_, { kms, refuses }) => {
    const create = (CloudHsmClusterId: string) => kms.createCustomKeyStore({ ...STORE, CloudHsmClusterId })
    await refuses(create('cluster-abcdefghijk'), 'CloudHsmClusterNotFoundException')
    await refuses(create(NEW_CLUSTER), 'CloudHsmClusterNotActiveException: Cluster is not active.')
    await refuses(kms.describeCustomKeyStores({ CustomKeyStoreName: 'store' }), NO_STORE)
  },
)

check(
  'DescribeCustomKeyStores validates its filters and its marker',
  'describe-custom-key-stores-shape',
  async (t, { kms, refuses }) => {
    t.deepEqual((await kms.describeCustomKeyStores()).CustomKeyStores, [])
    await refuses(
      kms.describeCustomKeyStores({ CustomKeyStoreId: 'cks-1', CustomKeyStoreName: 'store' }),
      'ValidationException',
    )
    await refuses(kms.describeCustomKeyStores({ Marker: 'nonsense' }), 'InvalidMarkerException')
  },
)

const AliasName = 'alias/orders'

check(
  'an alias resolves to its current target, and a ciphertext stays with its key',
  `create-alias update-alias delete-alias list-aliases encrypt-via-alias op-delete-nonexistent-alias-rejected
  alias-retarget-does-not-rebind-ciphertext`,
  async (t, { kms, key, describe, seal, opens, refuses }) => {
    const [first, second] = [await key(), await key()]
    await kms.createAlias({ AliasName, TargetKeyId: first })
    const sealed = await seal(AliasName)
    await opens({ ...sealed, KeyId: AliasName }, first)
    const retarget = () => kms.updateAlias({ AliasName, TargetKeyId: second })
    await retarget()
    t.like(await kms.encrypt({ KeyId: AliasName, Plaintext }), { KeyId: second })
    t.deepEqual((await kms.listAliases({ KeyId: first })).Aliases, [])
    t.like(await kms.listAliases({ KeyId: second }), { Aliases: [{ AliasName }] })
    await refuses(kms.decrypt({ ...sealed, KeyId: AliasName }), INCORRECT_KEY)
    await kms.deleteAlias({ AliasName })
    const calls = [describe(AliasName), seal(AliasName), retarget(), kms.deleteAlias({ AliasName })]
    await Promise.all(calls.map((call) => refuses(call, `NotFoundException: Alias ${HOME}:${AliasName} is not found.`)))
    await opens(sealed, first)
    await kms.createAlias({ AliasName, TargetKeyId: first })
  },
)

check(
  'only one of several callers creates an alias',
  'concurrent-alias-creation-race error-duplicate-alias',
  async (t, { kms, key, describe }) => {
    const keys = [await key(), await key(), await key()]
    const outcomes = await Promise.all(
      keys.map((TargetKeyId) => outcomeOf(kms.createAlias({ AliasName, TargetKeyId }))),
    )
    const exists = `AlreadyExistsException: An alias with the name ${HOME}:${AliasName} already exists`
    t.deepEqual(outcomes.toSorted(), [exists, exists, 'accepted'])
    t.like(await describe(AliasName), { Arn: keys[outcomes.indexOf('accepted')] })
  },
)

for (const [checks, name, expected] of [
  [
    'alias-format-validation',
    'orders',
    'ValidationException: Alias must start with the prefix "alias/". Please see https://docs.aws.amazon.com/kms/latest/developerguide/kms-alias.html',
  ],
  [
    'op-alias-without-prefix-rejected',
    'alias/a b!',
    violation("'alias/a b!' at 'aliasName'", 'satisfy regular expression pattern: ^[a-zA-Z0-9:/_-]+$'),
  ],
  [
    'create-alias-reserved-prefix-fails',
    'alias/aws/orders',
    'NotAuthorizedException: The alias name for a customer managed CMK cannot begin with alias/aws/.',
  ],
] as const)
  check(`the alias name "${name}" is refused`, checks, async (_, { kms, key, refuses }) => {
    await refuses(kms.createAlias({ AliasName: name, TargetKeyId: await key() }), expected)
  })

check(
  'ListAliases filters by key and returns pages',
  'list-aliases-pagination-and-key-filter',
  async (t, { kms, key }) => {
    const TargetKeyId = idOf(await key())
    const Aliases = ['alias/a', 'alias/b'].map((name) => ({
      AliasName: name,
      AliasArn: `${HOME}:${name}`,
      TargetKeyId,
    }))
    for (const alias of Aliases) await kms.createAlias(alias)
    t.like(await kms.listAliases({ KeyId: TargetKeyId }), { Aliases, Truncated: false, NextMarker: undefined })
    const first = await kms.listAliases({ Limit: 1 })
    t.deepEqual([first.Truncated, first.Aliases?.length], [true, 1])
    t.notDeepEqual((await kms.listAliases({ Limit: 1, Marker: first.NextMarker })).Aliases, first.Aliases)
  },
)

check(
  'an AWS managed key is listed after its first use, and takes no other alias',
  'aws-managed-key-reference-catalogue',
  async (t, { kms, describe, refuses }) => {
    const metadata = await describe('alias/aws/s3')
    const KeyId = metadata?.Arn ?? ''
    t.like(metadata, { KeyManager: 'AWS', KeyState: 'Enabled', Origin: 'AWS_KMS', AWSAccountId: ACCOUNT })
    t.like(await kms.listAliases({ KeyId }), {
      Aliases: [{ AliasArn: `${HOME}:alias/aws/s3`, TargetKeyId: idOf(KeyId) }],
    })
    t.regex((await kms.getKeyPolicy({ KeyId })).Policy ?? '', /"kms:Get\*"/)
    t.like(await kms.getKeyRotationStatus({ KeyId: idOf(KeyId) }), {
      KeyId,
      KeyRotationEnabled: true,
      RotationPeriodInDays: 365,
    })
    for (const name of ['alias/aws/orders', AliasName]) {
      await refuses(kms.createAlias({ AliasName: name, TargetKeyId: KeyId }), notAllowed('admin', 'CreateAlias', KeyId))
      await refuses(
        kms.createAlias({ AliasName: name, TargetKeyId: ABSENT_KEY }),
        `NotFoundException: Key '${HOME}:key/${ABSENT_KEY}' does not exist`,
      )
    }
  },
)

check(
  'grants and tags need an existing key',
  `list-grants-nonexistent-key-rejected list-resource-tags-nonexistent-key-rejected
  untag-resource-nonexistent-key-rejected`,
  async (_, { kms, refuses }) => {
    const absent = `NotFoundException: Key '${HOME}:key/${ABSENT_KEY}' does not exist`
    await refuses(kms.listGrants({ KeyId: ABSENT_KEY }), absent)
    await refuses(kms.listResourceTags({ KeyId: ABSENT_KEY }), absent)
    await refuses(kms.untagResource({ KeyId: ABSENT_KEY, TagKeys: ['team'] }), absent)
  },
)

check(
  'a complete page of grants or tags has no marker, and a limit of up to 1000',
  'list-grants-and-list-resource-tags-limit-over-max-rejected resource-tag-and-grant-truncation-markers',
  async (t, { kms, key, refuses }) => {
    const used = await key({ Tags: [{ TagKey: 'team', TagValue: 'keys' }] })
    await kms.createGrant({ KeyId: used, GranteePrincipal: ROOT, Operations: ['Encrypt'] })
    const tooMany = violation("'1001' at 'limit'", 'have value less than or equal to 1000')
    for (const KeyId of [used, await key()]) {
      t.like(await kms.listGrants({ KeyId, Limit: 1000 }), { Truncated: false, NextMarker: undefined })
      t.like(await kms.listResourceTags({ KeyId, Limit: 1000 }), { Truncated: false, NextMarker: undefined })
      await refuses(kms.listGrants({ KeyId, Limit: 1001 }), tooMany)
      await refuses(kms.listResourceTags({ KeyId, Limit: 1001 }), tooMany)
    }
  },
)
