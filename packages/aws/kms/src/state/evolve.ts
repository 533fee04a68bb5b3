import { itemsIn, putIndexed } from '@hsmlab/aws-kit'
import { DAY_MICROS } from '@hsmlab/base'
import { withoutTags, withTags } from '@hsmlab/domain/cluster'
import type { Fact } from '@hsmlab/event-sourcing'
import { meantConstraints } from './constraints.ts'
import type { KmsEvent, KmsEventOf } from './events.ts'
import { aliasEntries, grantEntries, keyEntries } from './indexes.ts'
import {
  type Alias,
  aliasesOf,
  grantsOf,
  isPrimary,
  isReplica,
  type KeptMaterial,
  type KeyStore,
  type KmsGrant,
  type KmsKey,
  type KmsState,
  relatedKeys,
} from './state.ts'

const changeKey = (state: KmsState, arn: string, change: (key: KmsKey) => Partial<KmsKey>): void => {
  const key = state.keys.get(arn)
  if (key !== undefined) putKey(state, arn, { ...key, ...change(key) })
}

const changeStore = ({ stores }: KmsState, storeId: string, change: (store: KeyStore) => Partial<KeyStore>): void => {
  const store = stores.get(storeId)
  if (store !== undefined) stores.set(storeId, { ...store, ...change(store) })
}

const withoutBytes = (materials: ReadonlyArray<KeptMaterial>, gone: string): ReadonlyArray<KeptMaterial> =>
  materials.map((material) => (material.materialId === gone ? { ...material, sealed: undefined } : material))

/** Deleted material may be imported again, with another expiry date or without one. */
const withMaterial = (materials: ReadonlyArray<KeptMaterial>, added: KeptMaterial): ReadonlyArray<KeptMaterial> => {
  const renewed = (before: KeptMaterial): KeptMaterial => {
    const { expiresAt: _expiresAt, ...kept } = before
    return { ...kept, ...added }
  }
  return materials.some(({ materialId }) => materialId === added.materialId)
    ? materials.map((kept) => (kept.materialId === added.materialId ? renewed(kept) : kept))
    : [...materials, added]
}

/** Earlier releases let a replica import its own material. That material is kept, and still decrypts. */
const withAwaited = (
  own: ReadonlyArray<KeptMaterial>,
  { materials }: KmsEventOf<'KeyMaterialsAwaited'>,
): ReadonlyArray<KeptMaterial> => [
  ...own.filter((kept) => !materials.some(({ materialId }) => materialId === kept.materialId)),
  ...materials.map(
    (awaited): KeptMaterial =>
      own.find(({ materialId }) => materialId === awaited.materialId) ??
      (awaited.rotatedAt === undefined ? awaited : { ...awaited, rotation: 'ON_DEMAND' }),
  ),
]

const putKey = ({ keys, indexes }: KmsState, arn: string, key: KmsKey | undefined): void =>
  putIndexed(keys, arn, key, (each) => keyEntries(indexes, each))

const putAlias = ({ aliases, indexes }: KmsState, arn: string, alias: Alias | undefined): void =>
  putIndexed(aliases, arn, alias, (each) => aliasEntries(indexes, each))

const putGrant = (state: KmsState, keyArn: string, grantId: string, grant: KmsGrant | undefined): void => {
  const grants = grantsOf(state, keyArn)
  putIndexed(grants, grantId, grant, (each) => grantEntries(state.indexes, each))
  if (grants.size === 0) state.grants.delete(keyArn)
  else state.grants.set(keyArn, grants)
}

/** Also deletes the key's aliases and grants. A primary key's waiting period begins when its last replica is deleted. */
const deleteKey = (state: KmsState, arn: string, at: number): void => {
  const deleted = state.keys.get(arn)
  putKey(state, arn, undefined)
  for (const grantId of grantsOf(state, arn).keysArray()) putGrant(state, arn, grantId, undefined)
  for (const { aliasArn } of aliasesOf(state, arn)) putAlias(state, aliasArn, undefined)
  if (deleted?.primaryRegion === undefined) return
  const related = relatedKeys(state, deleted)
  const [primary] = related.filter(isPrimary)
  if (related.length > 1 || primary?.deletion === undefined || primary.deletion.at !== undefined) return
  const { days } = primary.deletion
  putKey(state, primary.arn, { ...primary, deletion: { days, at: at + days * DAY_MICROS } })
}

/** A key that has missed rotations is rotated once, and its schedule restarts ("GetKeyRotationStatus", API Reference). */
const resumeRotation = (state: KmsState, arn: string, at: number): void => {
  const key = state.keys.get(arn)
  if (key?.rotation === undefined || key.rotation.nextAt >= at || isReplica(key)) return
  const rotation = { ...key.rotation, nextAt: at }
  for (const related of relatedKeys(state, key)) changeKey(state, related.arn, () => ({ rotation }))
}

const evolveKey = (state: KmsState, at: number, event: KmsEvent): boolean => {
  switch (event.type) {
    case 'KeyCreated': {
      const { type: _, materials = [], ...created } = event
      putKey(state, event.arn, { ...created, materials, createdAt: at, isEnabled: true })
      return true
    }
    case 'KeyEnabled':
      changeKey(state, event.arn, () => ({ isEnabled: true }))
      resumeRotation(state, event.arn, at)
      return true
    case 'KeyDisabled':
      changeKey(state, event.arn, () => ({ isEnabled: false }))
      return true
    case 'KeyDescribed':
      changeKey(state, event.arn, () => ({ description: event.description }))
      return true
    case 'KeyPolicyPut':
      changeKey(state, event.arn, () => ({ policy: event.policy }))
      return true
    case 'KeyTagged':
      changeKey(state, event.arn, ({ tags }) => ({ tags: withTags(tags, event.tags) }))
      return true
    case 'KeyUntagged':
      changeKey(state, event.arn, ({ tags }) => ({ tags: withoutTags(tags, event.tagKeys) }))
      return true
    case 'KeyDeletionScheduled':
      changeKey(state, event.arn, (key) => {
        const { days } = event
        const hasReplicas = isPrimary(key) && relatedKeys(state, key).length > 1
        return { deletion: hasReplicas ? { days } : { days, at: at + days * DAY_MICROS } }
      })
      return true
    case 'KeyDeletionCancelled':
      changeKey(state, event.arn, () => ({ deletion: undefined, isEnabled: false }))
      return true
    case 'KeyDeleted':
      deleteKey(state, event.arn, at)
      return true
    case 'BackingKeyLost':
      changeKey(state, event.arn, () => ({ isLost: true }))
      return true
    case 'PrimaryRegionUpdated':
      changeKey(state, event.arn, () => ({ primaryRegion: event.primaryRegion }))
      return true
    case 'KeysUsed':
      for (const { arn, ...lastUse } of event.uses) changeKey(state, arn, () => ({ lastUse }))
      return true
    default:
      return false
  }
}

const evolveMaterial = (state: KmsState, at: number, event: KmsEvent): boolean => {
  switch (event.type) {
    case 'KeyRotationEnabled':
      changeKey(state, event.arn, () => ({ rotation: { days: event.days, nextAt: event.nextAt } }))
      return true
    case 'KeyRotationDisabled':
      changeKey(state, event.arn, () => ({ rotation: undefined }))
      return true
    case 'KeyRotated':
      changeKey(state, event.arn, ({ materials, rotation, pending }) => ({
        materials: [...materials, { ...event.material, rotatedAt: at, rotation: event.rotation }],
        pending: pending?.materialId === event.material.materialId ? undefined : pending,
        ...(rotation && event.rotation === 'AUTOMATIC'
          ? { rotation: { ...rotation, nextAt: rotation.nextAt + rotation.days * DAY_MICROS } }
          : {}),
      }))
      return true
    case 'KeyMaterialImported':
      changeKey(state, event.arn, ({ materials }) =>
        event.isPending ? { pending: event.material } : { materials: withMaterial(materials, event.material) },
      )
      return true
    case 'KeyMaterialsAwaited':
      changeKey(state, event.arn, ({ materials }) => ({ materials: withAwaited(materials, event) }))
      return true
    case 'KeyMaterialDeleted':
    case 'KeyMaterialExpired':
      changeKey(state, event.arn, ({ materials, pending }) => ({
        materials: withoutBytes(materials, event.materialId),
        pending: pending?.materialId === event.materialId ? undefined : pending,
      }))
      return true
    default:
      return false
  }
}

const evolveAccess = (state: KmsState, at: number, event: KmsEvent): boolean => {
  switch (event.type) {
    case 'AliasPointed': {
      const { type: _, ...alias } = event
      const { createdAt = at } = state.aliases.get(event.aliasArn) ?? {}
      putAlias(state, event.aliasArn, { ...alias, createdAt, updatedAt: at })
      return true
    }
    case 'AliasDeleted':
      putAlias(state, event.aliasArn, undefined)
      return true
    case 'GrantCreated': {
      // Earlier releases stored an empty constraint beside the real one.
      const { type: _, contextEquals: _equals, contextSubset: _subset, ...grant } = event
      putGrant(state, event.keyArn, event.grantId, { ...grant, ...meantConstraints(event), createdAt: at })
      return true
    }
    case 'GrantRetired':
    case 'GrantRevoked':
      putGrant(state, event.keyArn, event.grantId, undefined)
      return true
    case 'SessionsSpared':
      state.sparedMicros = (state.sparedMicros ?? 0) + event.byMicros
      return true
    case 'RoleSessionsExpired':
      state.roleSerialMin = event.serialMin
      return true
    case 'TimeMoved':
      state.aheadMicros = event.aheadMicros
      return true
    default:
      return false
  }
}

const evolveStore = (state: KmsState, at: number, event: KmsEvent): void => {
  switch (event.type) {
    case 'KeyStoreCreated': {
      const { type: _, sealedPassword, ...store } = event
      state.stores.set(event.storeId, {
        ...store,
        createdAt: at,
        connection: 'DISCONNECTED',
        sealedPasswords: [sealedPassword],
      })
      return
    }
    case 'KeyStoreRenamed':
      return changeStore(state, event.storeId, () => ({ name: event.name }))
    case 'KeyStoreMoved':
      return changeStore(state, event.storeId, () => ({ clusterId: event.clusterId }))
    case 'KeyStorePasswordGiven':
      return changeStore(state, event.storeId, () => ({ sealedPasswords: [event.sealedPassword] }))
    case 'KeyStorePasswordDrawn':
      return changeStore(state, event.storeId, ({ sealedPasswords: [before] }) => ({
        sealedPasswords: before === undefined ? [event.sealedPassword] : [event.sealedPassword, before],
      }))
    case 'KeyStoreSetUpBegun':
      return changeStore(state, event.storeId, () => ({ sealedPasswords: [event.sealedPassword], isBeingSetUp: true }))
    case 'KeyStoreSetUpEnded':
      return changeStore(state, event.storeId, () => ({ isBeingSetUp: undefined }))
    case 'KeyStoreConnecting':
      return changeStore(state, event.storeId, () => ({ connection: 'CONNECTING', errorCode: undefined }))
    case 'KeyStoreAttached':
      return changeStore(state, event.storeId, () => ({ attachment: event.attachment }))
    case 'KeyStoreConnected':
      // A backup may have restored lost backing keys, so their next use checks again.
      for (const { arn, isLost } of itemsIn(state.indexes.keysByStore, event.storeId, state.keys)) {
        if (isLost === true) changeKey(state, arn, () => ({ isLost: undefined }))
      }
      return changeStore(state, event.storeId, ({ sealedPasswords }) => ({
        connection: 'CONNECTED',
        sealedPasswords: sealedPasswords.slice(0, 1),
      }))
    case 'KeyStoreFailed':
      return changeStore(state, event.storeId, () => ({ connection: 'FAILED', errorCode: event.errorCode }))
    case 'KeyStoreDisconnecting':
      return changeStore(state, event.storeId, () => ({ connection: 'DISCONNECTING' }))
    case 'KeyStoreDisconnected':
      return changeStore(state, event.storeId, () => ({
        connection: 'DISCONNECTED',
        errorCode: undefined,
        attachment: undefined,
      }))
    case 'KeyStoreDeleted':
      state.stores.delete(event.storeId)
      return
    default:
  }
}

/** Applies one event to `state` in place, and returns `state`. */
export const evolveKms = (state: KmsState, { at, event }: Fact<KmsEvent>): KmsState => {
  if (!evolveKey(state, at, event) && !evolveMaterial(state, at, event) && !evolveAccess(state, at, event)) {
    evolveStore(state, at, event)
  }
  return state
}
