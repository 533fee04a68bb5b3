import * as E from 'fp-ts/lib/Either.js'
import { type Outcome, type Refusal, refuseBecause, type Table } from '@hsmlab/aws-front'
import { numberKey, smallListing } from '@hsmlab/aws-kit'
import type { Operations, RotationsListEntry } from '@hsmlab/aws-kit/kms-model'
import { DAY_MICROS } from '@hsmlab/base'
import { byDefault } from '@hsmlab/policy'
import { change, decided, type Kms, settled } from '../kms.ts'
import { drawMaterial } from '../material/draw-material.ts'
import { kmsPage } from '../page.ts'
import { invalid, limitExceeded, refuseWithoutMessage, wrongOrigin } from '../refusals.ts'
import { onKey } from '../rows.ts'
import type { KmsEvent, Material } from '../state/events.ts'
import { isReplica, type KeptMaterial, type KmsKey, type KmsState, relatedKeys } from '../state/state.ts'
import { primaryOf, replicasWithout } from './imported-materials.ts'
import { currentMaterial, inState } from './key-state.ts'

const PERIOD_DAYS = { usual: 365, least: 90, most: 2560 }
/** On-demand rotations per key ("RotateKeyOnDemand"). */
const ON_DEMAND_MAX = 25
const PAGE = { usual: 100, most: 1000 }

/** Refuses keys whose spec or origin does not support rotation ("Rotate AWS KMS keys"). */
const canRotate = ({ arn, spec, origin }: KmsKey, origins: ReadonlyArray<string>): Outcome<void> => {
  if (!origins.includes(origin)) return wrongOrigin(arn, origin)
  return spec === 'SYMMETRIC_DEFAULT'
    ? E.right(undefined)
    : refuseWithoutMessage('UnsupportedOperationException', `${arn} is ${spec}. Only symmetric encryption keys rotate.`)
}

/** Refuses keys whose rotation cannot be changed now. The order of the checks is origin, state, spec. */
const mayRotate = (state: KmsState, key: KmsKey, operation: string, origins: ReadonlyArray<string>): Outcome<void> => {
  const { arn, origin, primaryRegion } = key
  if (!origins.includes(origin)) return wrongOrigin(arn, origin)
  const enabled = inState(state, key)
  if (E.isLeft(enabled)) return enabled
  return isReplica(key)
    ? refuseBecause(
        'UnsupportedOperationException',
        `${arn} is a multi-region replica key which is not valid for ${operation}.`,
        `${arn} is a replica key. Its rotation is that of the primary key in ${primaryRegion}.`,
      )
    : canRotate(key, origins)
}

/** A multi-Region key has the same material in all Regions. */
export const rotationEvents = (
  state: KmsState,
  key: KmsKey,
  material: Material,
  rotation: 'AUTOMATIC' | 'ON_DEMAND',
): ReadonlyArray<KmsEvent> =>
  relatedKeys(state, key).map(({ arn }) => ({ type: 'KeyRotated', arn, material, rotation }))

export const drawnMaterial = async (kms: Kms, key: KmsKey): Promise<Material> =>
  kms.materials.seal(key, await drawMaterial(kms.env, key.spec))

const periodOf = (key: KmsKey, requested: number | undefined): number =>
  requested ?? key.rotation?.days ?? PERIOD_DAYS.usual

const scheduleRows = (kms: Kms): Table<Operations> => ({
  EnableKeyRotation: onKey(kms, 'EnableKeyRotation', {
    circumstances: ({ RotationPeriodInDays: asked }, { key }) => ({
      conditions: { 'kms:RotationPeriodInDays': asked ?? byDefault(String(periodOf(key, asked))) },
    }),
    run: async ({ key }, { RotationPeriodInDays: asked }) => {
      const days = periodOf(key, asked)
      if (days < PERIOD_DAYS.least || days > PERIOD_DAYS.most) {
        return invalid(`RotationPeriodInDays must be between ${PERIOD_DAYS.least} and ${PERIOD_DAYS.most}.`)
      }
      return change(kms, (state) => {
        const allowed = mayRotate(state, key, 'EnableKeyRotation', ['AWS_KMS'])
        if (E.isLeft(allowed)) return allowed
        if (key.rotation?.days === days) return decided([], {})
        const nextAt = kms.now() + days * DAY_MICROS
        return decided(
          relatedKeys(state, key).map(({ arn }) => ({ type: 'KeyRotationEnabled', arn, days, nextAt })),
          {},
        )
      })
    },
  }),
  DisableKeyRotation: onKey(kms, 'DisableKeyRotation', {
    run: ({ key }) =>
      change(kms, (state) => {
        const allowed = mayRotate(state, key, 'DisableKeyRotation', ['AWS_KMS'])
        if (E.isLeft(allowed)) return allowed
        if (key.rotation === undefined) return decided([], {})
        return decided(
          relatedKeys(state, key).map(({ arn }) => ({ type: 'KeyRotationDisabled', arn })),
          {},
        )
      }),
  }),
  GetKeyRotationStatus: onKey(kms, 'GetKeyRotationStatus', {
    isShared: true,
    run: ({ key }) => {
      if (key.origin === 'AWS_CLOUDHSM') return wrongOrigin(key.arn, key.origin)
      const { rotation, deletion } = key
      return settled(
        kms,
        E.right({
          KeyId: key.arn,
          KeyRotationEnabled: rotation !== undefined && deletion === undefined,
          ...(rotation && { RotationPeriodInDays: rotation.days, NextRotationDate: rotation.nextAt }),
        }),
      )
    },
  }),
})

/** The material is imported separately in each Region, with its own date and description. */
const rotatedToImported = (state: KmsState, key: KmsKey): Outcome<ReadonlyArray<KmsEvent>> => {
  const notReady = (cause: string, fix: string): Refusal =>
    refuseBecause(
      'KMSInvalidStateException',
      `No available key material pending rotation for the key: ${key.arn}. ${cause}`,
      cause,
      fix,
    )
  if (key.pending === undefined) {
    return notReady('It has no new key material.', 'Import some, with the ImportType NEW_KEY_MATERIAL.')
  }
  const regions = replicasWithout(state, key, key.pending.materialId).map(({ region }) => region)
  if (regions.length > 0) {
    return notReady(`The new key material is missing in ${regions.join(', ')}.`, 'Import it into each replica key.')
  }
  return E.right(
    relatedKeys(state, key).flatMap(({ arn, pending }) =>
      pending?.sealed === undefined
        ? []
        : [
            {
              type: 'KeyRotated',
              arn,
              material: { ...pending, sealed: pending.sealed },
              rotation: 'ON_DEMAND',
            } as const,
          ],
    ),
  )
}

const rotateOnDemand = async (kms: Kms, key: KmsKey): Promise<Outcome<Readonly<{ KeyId: string }>>> => {
  const fresh = E.isRight(canRotate(key, ['AWS_KMS'])) ? await drawnMaterial(kms, key) : undefined
  return change(kms, (state) => {
    const newest = state.keys.get(key.arn) ?? key
    const allowed = mayRotate(state, newest, 'RotateKeyOnDemand', ['AWS_KMS', 'EXTERNAL'])
    if (E.isLeft(allowed)) return allowed
    if (newest.materials.filter(({ rotation }) => rotation === 'ON_DEMAND').length >= ON_DEMAND_MAX) {
      return limitExceeded(
        `The on-demand rotations limit has been reached for the given keyId. No more on-demand rotations can be performed for this key: ${key.arn}`,
      )
    }
    const events =
      fresh === undefined
        ? rotatedToImported(state, newest)
        : E.right(rotationEvents(state, newest, fresh, 'ON_DEMAND'))
    return E.isLeft(events) ? events : decided(events.right, { KeyId: key.arn })
  })
}

const entryOf = (key: KmsKey, material: KeptMaterial, state: RotationsListEntry['KeyMaterialState']) => {
  const { materialId, rotatedAt, rotation, expiresAt, description, sealed } = material
  const entry: RotationsListEntry = {
    KeyId: key.arn,
    KeyMaterialId: materialId,
    KeyMaterialState: state,
    RotationDate: rotatedAt,
    RotationType: rotation,
  }
  return key.origin === 'EXTERNAL'
    ? ({
        ...entry,
        KeyMaterialDescription: description,
        ImportState: sealed === undefined ? 'PENDING_IMPORT' : 'IMPORTED',
        ExpirationModel: expiresAt === undefined ? 'KEY_MATERIAL_DOES_NOT_EXPIRE' : 'KEY_MATERIAL_EXPIRES',
        ValidTo: expiresAt,
      } as const)
    : entry
}

/** A replica also lists the primary key's pending material, even before the replica has imported it. */
const waitingEntries = (state: KmsState, key: KmsKey): ReadonlyArray<RotationsListEntry> => {
  const { materialId } = primaryOf(state, key).pending ?? key.pending ?? {}
  if (materialId === undefined) return []
  const own = key.pending?.materialId === materialId ? key.pending : { materialId }
  const isEverywhere = replicasWithout(state, key, materialId).length === 0
  return [entryOf(key, own, isEverywhere ? 'PENDING_ROTATION' : 'PENDING_MULTI_REGION_IMPORT_AND_ROTATION')]
}

export const rotationRows = (kms: Kms): Table<Operations> => ({
  ...scheduleRows(kms),
  RotateKeyOnDemand: onKey(kms, 'RotateKeyOnDemand', { run: ({ key }) => rotateOnDemand(kms, key) }),
  ListKeyRotations: onKey(kms, 'ListKeyRotations', {
    run: ({ key }, input) => {
      const usable = canRotate(key, ['AWS_KMS', 'EXTERNAL'])
      // A key spec without rotation has an empty list, unless the request asks for key material.
      if (E.isLeft(usable) && (key.origin === 'AWS_CLOUDHSM' || input.IncludeKeyMaterial !== undefined)) return usable
      const current = currentMaterial(key)
      const all = key.materials.map((material) =>
        entryOf(key, material, material === current ? 'CURRENT' : 'NON_CURRENT'),
      )
      const isWhole = input.IncludeKeyMaterial === 'ALL_KEY_MATERIAL'
      const entries = isWhole
        ? [...all, ...waitingEntries(kms.log.state(), key)]
        : all.filter(({ RotationType: type }) => type !== undefined)
      const listing = smallListing(entries, (_, index) => numberKey(index))
      const page = kmsPage('rotations', listing, input, PAGE)
      if (E.isLeft(page)) return page
      const { items, ...more } = page.right
      return E.right({ Rotations: items, ...more })
    },
  }),
})
