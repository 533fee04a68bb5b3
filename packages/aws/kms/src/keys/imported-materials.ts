import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, type Refusal, refuse, refuseBecause } from '@hsmlab/aws-front'
import { invalid } from '../refusals.ts'
import type { Input } from '../rows.ts'
import type { KmsEvent, Material } from '../state/events.ts'
import { isPrimary, isReplica, type KeptMaterial, type KmsKey, type KmsState, relatedKeys } from '../state/state.ts'
import { currentMaterial, lacksMaterial } from './key-state.ts'

/** The rules for importing and deleting key material ("ImportKeyMaterial" and "DeleteImportedKeyMaterial", API Reference). */

type ImportRequest = Pick<Input<'ImportKeyMaterial'>, 'ImportType' | 'KeyMaterialId' | 'KeyMaterialDescription'>
type Events = Outcome<ReadonlyArray<KmsEvent>>

const incorrect = (message: string, cause = message): Refusal =>
  refuseBecause('IncorrectKeyMaterialException', message, cause)

const unexpected = (id: string | undefined, cause: string): Refusal =>
  incorrect(id === undefined ? cause : `Imported key material does not have the expected identifier (${id}).`, cause)

const isAmong = (materials: ReadonlyArray<KeptMaterial>, id: string): boolean =>
  materials.some(({ materialId }) => materialId === id)

/** Finds material of a key by its id, including material that is pending rotation. */
export const materialOfId = ({ materials, pending }: KmsKey, id: string): KeptMaterial | undefined =>
  pending?.materialId === id ? pending : materials.find(({ materialId }) => materialId === id)

/** The primary key of a replica. For any other key, the key itself. */
export const primaryOf = (state: KmsState, key: KmsKey): KmsKey => relatedKeys(state, key).find(isPrimary) ?? key

/** The replicas that have not yet imported the primary key's pending material. */
export const replicasWithout = (state: KmsState, key: KmsKey, id: string): ReadonlyArray<KmsKey> =>
  relatedKeys(state, key).filter(({ pending }) => pending?.materialId !== id)

export const awaitedFrom = ({ materials }: KmsKey, arn: string): KmsEvent => ({
  type: 'KeyMaterialsAwaited',
  arn,
  materials: materials.map(({ materialId, rotatedAt }) => ({
    materialId,
    ...(rotatedAt !== undefined && { rotatedAt }),
  })),
})

/** Refuses request members that conflict with each other or with the key. */
export const checkImport = ({ spec }: KmsKey, request: ImportRequest): Outcome<void> => {
  const member = (['ImportType', 'KeyMaterialId', 'KeyMaterialDescription'] as const).find(
    (name) => request[name] !== undefined,
  )
  if (member !== undefined && spec !== 'SYMMETRIC_DEFAULT')
    return invalid(`${member} is for symmetric encryption keys.`)
  return request.ImportType === 'NEW_KEY_MATERIAL' && request.KeyMaterialId !== undefined
    ? invalid('KeyMaterialId cannot be given with the ImportType NEW_KEY_MATERIAL.')
    : E.right(undefined)
}

const asNew = (key: KmsKey, material: Material): Events => {
  const { arn, materials, pending } = key
  if (materialOfId(key, material.materialId) !== undefined) {
    return incorrect(
      `Key material (id: ${material.materialId}) being imported as NEW_KEY_MATERIAL is already associated with KMS key ${arn}.`,
      'The key material was imported into this KMS key before. Use the ImportType EXISTING_KEY_MATERIAL.',
    )
  }
  if (pending !== undefined) {
    return refuse(
      'KMSInvalidStateException',
      `New key material (id: ${material.materialId}) cannot be imported into KMS key ${arn}, because another key material (id: ${pending.materialId}) is pending rotation.`,
    )
  }
  return E.right([{ type: 'KeyMaterialImported', arn, material, isPending: materials.length > 0 }])
}

/** Imports known material: either the key had it before, or the key is a replica and its primary key has it. */
const asExisting = (key: KmsKey, primary: KmsKey, given: Material): Events => {
  const { arn } = key
  const { materialId: id } = given
  const before = materialOfId(key, id)
  if (before === undefined && materialOfId(primary, id) === undefined) {
    return unexpected(
      currentMaterial(primary)?.materialId,
      isReplica(key)
        ? `The key material is not that of the primary key ${primary.arn}. Import it there first.`
        : 'The key material is not one that was imported into this KMS key before.',
    )
  }
  const description = given.description ?? before?.description
  const material = { ...given, ...(description !== undefined && { description }) }
  const isPending = [primary, key].some(({ pending }) => pending?.materialId === id)
  // A replica stored by an earlier release has no record of the material that it still needs.
  const awaited = isPending || isAmong(key.materials, id) ? [] : [awaitedFrom(primary, arn)]
  return E.right([...awaited, { type: 'KeyMaterialImported', arn, material, isPending }])
}

const imported = (
  state: KmsState,
  key: KmsKey,
  material: Material,
  { ImportType: type, KeyMaterialId: id }: ImportRequest,
): Events => {
  if (id !== undefined && id !== material.materialId)
    return unexpected(id, `The key material has the id ${material.materialId}, not ${id}.`)
  if (!isReplica(key)) {
    const isNew = type === undefined ? key.materials.length === 0 && id === undefined : type === 'NEW_KEY_MATERIAL'
    return isNew ? asNew(key, material) : asExisting(key, key, material)
  }
  // For the first import of any key, NEW_KEY_MATERIAL is the default.
  return type === 'NEW_KEY_MATERIAL' && key.materials.some(({ sealed }) => sealed !== undefined)
    ? incorrect(
        'A replica key takes no new key material. Import it into the primary key, and here with the ImportType EXISTING_KEY_MATERIAL.',
      )
    : asExisting(key, primaryOf(state, key), material)
}

/** The events of an import. A key that lacked material also becomes enabled. */
export const materialImported = (state: KmsState, key: KmsKey, material: Material, request: ImportRequest): Events => {
  const events = imported(state, key, material, request)
  if (E.isLeft(events) || key.isEnabled || !lacksMaterial(key)) return events
  return E.right([...events.right, { type: 'KeyEnabled', arn: key.arn }])
}

/** The events of a deletion. Pending material of a primary key is also deleted from its replicas. */
export const materialDeleted = (
  state: KmsState,
  key: KmsKey,
  { materialId, sealed }: KeptMaterial,
): ReadonlyArray<KmsEvent> => {
  if (sealed === undefined) return []
  const waitsIn = ({ pending }: KmsKey): boolean => pending?.materialId === materialId
  const keys = isPrimary(key) && waitsIn(key) ? relatedKeys(state, key).filter(waitsIn) : [key]
  return keys.map(({ arn }) => ({ type: 'KeyMaterialDeleted', arn, materialId }))
}
