import { allow, policy, to } from '@hsmlab/aws-front/testing'
import { check, concealed, DAY, disabled, HOME, idOf, inState, type Lab, ROOT } from './check.ts'

const [EAST, WEST] = ['us-east-1', 'us-west-2']
const MULTI = { MultiRegion: true }
const singleRegion = (arn: string): string => `UnsupportedOperationException: ${arn} is not a multi-region key.`

const replicated = async ({ kms, key, wait }: Lab, input: object = {}) => {
  const primary = await key({ ...MULTI, ...input })
  const KeyId = idOf(primary)
  const replica = (await kms.replicateKey({ KeyId, ReplicaRegion: WEST, ...input })).ReplicaKeyMetadata?.Arn ?? ''
  await wait(60)
  return { KeyId, primary, replica, promote: () => kms.updatePrimaryRegion({ KeyId, PrimaryRegion: WEST }) }
}

const placeOf = (Arn: string) => ({ Arn, Region: Arn.split(':')[3] })
const role = (MultiRegionKeyType: string, primary: string, ...replicas: ReadonlyArray<string>) => ({
  KeyState: 'Enabled',
  MultiRegion: true,
  MultiRegionConfiguration: { MultiRegionKeyType, PrimaryKey: placeOf(primary), ReplicaKeys: replicas.map(placeOf) },
})

check('a new multi-Region key is a primary key without replicas', 'multi-region-key', async (t, { key, describe }) => {
  const arn = await key(MULTI)
  t.regex(idOf(arn), /^mrk-/)
  t.deepEqual((await describe(arn))?.MultiRegionConfiguration, role('PRIMARY', arn).MultiRegionConfiguration)
})

check(
  'a replica shares the material, before and after its promotion',
  `replicate-key-creates-active-multi-region-replica replicate-key-then-update-primary-region
  e2e-multi-region-replica-failover e2e-multi-region-replica-promotion update-primary-region-lifecycle
  update-primary-region-promotes-replica`,
  async (t, lab) => {
    const { west, describe, seal, opens } = lab
    const { KeyId, primary, replica, promote } = await replicated(lab)
    t.is(replica, primary.replace(EAST, WEST))
    t.like(await describe(KeyId), role('PRIMARY', primary, replica))
    t.like(await describe(KeyId, west), role('REPLICA', primary, replica))
    const sealed = { ...(await seal(KeyId)), KeyId }
    await opens(sealed, replica, west)
    await promote()
    await lab.wait(60)
    t.like(await describe(KeyId), role('REPLICA', replica, primary))
    t.like(await describe(KeyId, west), role('PRIMARY', replica, primary))
    await opens(sealed, replica, west)
    await opens(await seal(KeyId, west), primary)
  },
)

check(
  'a Region has at most one replica',
  `replicate-key-already-exists-rejected
  kms-multi-region-replica-decrypts-a-ciphertext-its-primary-produced-in-another-region`,
  async (_, lab) => {
    const { KeyId, replica } = await replicated(lab)
    await lab.refuses(
      lab.kms.replicateKey({ KeyId, ReplicaRegion: WEST }),
      'AlreadyExistsException: You can create only one replica of each primary key in each AWS Region.',
    )
    await lab.kms.replicateKey({ KeyId, ReplicaRegion: 'eu-west-1' })
    await lab.opens({ ...(await lab.seal(KeyId)), KeyId: replica }, replica, lab.west)
  },
)

check(
  'a replica has its own tags, policy and deletion',
  `replicate-key-tags-and-policy-preserved-across-region replicate-key-multi-region-lifecycle
  multi-region-replica-independent-deletion`,
  async (t, lab) => {
    const [Tags, Policy] = [[{ TagKey: 'a', TagValue: '1' }], policy(allow('kms:*', { Sid: 'a-b', ...to(ROOT) }))]
    const { KeyId, primary } = await replicated(lab, { Tags, Policy })
    t.deepEqual((await lab.west.listResourceTags({ KeyId })).Tags, Tags)
    t.deepEqual(JSON.parse((await lab.west.getKeyPolicy({ KeyId })).Policy ?? ''), JSON.parse(Policy))
    await lab.west.scheduleKeyDeletion({ KeyId, PendingWindowInDays: 7 })
    t.like(await lab.describe(KeyId, lab.west), { KeyState: 'PendingDeletion', DeletionDate: lab.dateIn(7 * DAY) })
    await lab.opens(await lab.seal(KeyId), primary)
  },
)

check(
  'a replica follows the rotation of its primary key',
  'mrk-replica-key-rotation-independent-server-managed',
  async (t, lab) => {
    const { KeyId, replica } = await replicated(lab)
    await lab.refuses(
      lab.west.enableKeyRotation({ KeyId }),
      `UnsupportedOperationException: ${replica} is a multi-region replica key which is not valid for EnableKeyRotation.`,
    )
    await lab.kms.enableKeyRotation({ KeyId, RotationPeriodInDays: 180 })
    t.like(await lab.west.getKeyRotationStatus({ KeyId }), { KeyRotationEnabled: true, RotationPeriodInDays: 180 })
  },
)

check(
  'a disabled key cannot be replicated',
  `disabled-key-blocks-replicate-key-rejected replicate-key-disabled-account-rejected
  replicate-key-disabled-key-rejected replicate-key-disabled-source-rejected`,
  async (_, { kms, west, key, describe, refuses }) => {
    const KeyId = await key(MULTI)
    await kms.disableKey({ KeyId })
    await refuses(kms.replicateKey({ KeyId, ReplicaRegion: WEST }), disabled(KeyId))
    await refuses(describe(idOf(KeyId), west), `NotFoundException: Key '${KeyId.replace(EAST, WEST)}' does not exist`)
    await kms.enableKey({ KeyId })
    await kms.replicateKey({ KeyId, ReplicaRegion: WEST })
  },
)

check(
  'ReplicateKey refuses aliases and single-Region keys',
  'replicate-key-invalid-arn-rejected',
  async (_, { kms, key, refuses }) => {
    await refuses(
      kms.replicateKey({ KeyId: `${HOME}:alias/absent`, ReplicaRegion: WEST }),
      'InvalidArnException: Key Aliases are not supported for this operation.',
    )
    const KeyId = await key()
    await refuses(kms.replicateKey({ KeyId, ReplicaRegion: WEST }), singleRegion(KeyId))
  },
)

for (const [which, checks] of [
  ['primary', 'disabled-key-blocks-update-primary-region-rejected update-primary-region-disabled-key-rejected'],
  ['replica', 'update-primary-region-disabled-replica-rejected'],
] as const)
  check(`a disabled ${which} key prevents a promotion`, checks, async (_, lab) => {
    const { [which]: KeyId, promote } = await replicated(lab)
    const client = which === 'primary' ? lab.kms : lab.west
    await client.disableKey({ KeyId })
    await lab.refuses(promote(), disabled(KeyId))
    await client.enableKey({ KeyId })
    await promote()
  })

check(
  'a single-Region key has no primary Region',
  'update-primary-region-invalid-arn-rejected update-primary-region-non-multiregion-key-rejected',
  async (_, { kms, west, key, refuses }) => {
    const input = { KeyId: await key(), PrimaryRegion: WEST }
    await refuses(kms.updatePrimaryRegion(input), singleRegion(input.KeyId))
    await refuses(west.updatePrimaryRegion(input), `NotFoundException: Invalid arn ${EAST}`)
  },
)

check(
  'the new primary Region must have a replica',
  'update-primary-region-non-primary-key-rejected update-primary-region-on-non-multi-region-key-rejected',
  async (_, { kms, key, refuses }) => {
    const KeyId = idOf(await key(MULTI))
    await refuses(
      kms.updatePrimaryRegion({ KeyId, PrimaryRegion: WEST }),
      `ValidationException: ${KeyId} does not have a replica key in the specified Region.`,
    )
  },
)

check(
  'only the primary key can promote a replica',
  'update-primary-region-on-replica-rejected concurrent-update-primary-region-serialized',
  async (t, lab) => {
    const { KeyId, replica, promote } = await replicated(lab)
    await lab.refuses(
      lab.west.updatePrimaryRegion({ KeyId, PrimaryRegion: WEST }),
      inState(replica, 'not a multi-Region primary key'),
    )
    await promote()
    await t.throwsAsync(promote(), { name: 'KMSInvalidStateException' })
  },
)

check(
  "another Region denies a single-Region key's ciphertext",
  'kms-cross-region-decrypt-of-a-single-region-ciphertext-rejected',
  async (_, { west, key, seal, refuses }) => {
    const arn = await key()
    const sealed = await seal(arn)
    for (const KeyId of [arn, (await west.createKey()).KeyMetadata?.Arn])
      await refuses(
        west.decrypt({ ...sealed, KeyId }),
        concealed('Decrypt', 'the resource associated with this ciphertext'),
      )
  },
)
