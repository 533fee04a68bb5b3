import type { KeyMetadata, MultiRegionConfiguration } from '@hsmlab/aws-kit/kms-model'
import { algorithmsOf, olderSpecOf } from '../state/specs.ts'
import { isPrimary, type KmsKey, type KmsState, relatedKeys } from '../state/state.ts'
import { currentMaterial, keyStateOf, lacksMaterial } from './key-state.ts'

const regionsOf = (state: KmsState, key: KmsKey): MultiRegionConfiguration => {
  const related = relatedKeys(state, key).map((one) => ({
    isPrimary: isPrimary(one),
    Arn: one.arn,
    Region: one.region,
  }))
  const viewOf = ({ Arn, Region }: Readonly<{ Arn: string; Region: string }>) => ({ Arn, Region })
  return {
    MultiRegionKeyType: isPrimary(key) ? 'PRIMARY' : 'REPLICA',
    PrimaryKey: related.filter((one) => one.isPrimary).map(viewOf)[0],
    ReplicaKeys: related.filter((one) => !one.isPrimary).map(viewOf),
  }
}

/** A key expires when the first of its materials expires. */
const expiryOf = ({ materials }: KmsKey): Pick<KeyMetadata, 'ExpirationModel' | 'ValidTo'> => {
  const dates = materials.flatMap(({ expiresAt }) => expiresAt ?? [])
  return dates.length === 0
    ? { ExpirationModel: 'KEY_MATERIAL_DOES_NOT_EXPIRE' }
    : { ExpirationModel: 'KEY_MATERIAL_EXPIRES', ValidTo: Math.min(...dates) }
}

/** The metadata that DescribeKey returns. */
export const metadataOf = (state: KmsState, key: KmsKey): KeyMetadata => {
  const { backing, deletion, origin, primaryRegion, spec, usage } = key
  const current = currentMaterial(key)
  const keyState = keyStateOf(state, key)
  return {
    AWSAccountId: key.account,
    KeyId: key.keyId,
    Arn: key.arn,
    CreationDate: key.createdAt,
    Enabled: keyState === 'Enabled',
    Description: key.description,
    KeyUsage: usage,
    KeyState: keyState,
    Origin: origin,
    KeyManager: key.manager,
    CustomerMasterKeySpec: olderSpecOf(spec),
    KeySpec: spec,
    ...algorithmsOf(spec, usage),
    MultiRegion: primaryRegion !== undefined,
    ...(primaryRegion === undefined ? {} : { MultiRegionConfiguration: regionsOf(state, key) }),
    ...(deletion?.at === undefined ? {} : { DeletionDate: deletion.at }),
    ...(deletion !== undefined && deletion.at === undefined ? { PendingDeletionWindowInDays: deletion.days } : {}),
    ...(origin === 'EXTERNAL' && !lacksMaterial(key) ? expiryOf(key) : {}),
    ...(spec === 'SYMMETRIC_DEFAULT' && current !== undefined ? { CurrentKeyMaterialId: current.materialId } : {}),
    ...(backing === undefined ? {} : { CustomKeyStoreId: backing.storeId, CloudHsmClusterId: backing.clusterId }),
  }
}

/** The metadata of a replica that is still `Creating`. */
export const asCreating = ({ CurrentKeyMaterialId: _id, ...metadata }: KeyMetadata): KeyMetadata => ({
  ...metadata,
  KeyState: 'Creating',
  Enabled: false,
})
