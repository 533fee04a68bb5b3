import { randomBytes } from 'node:crypto'
import { KMS } from '@aws-sdk/client-kms'
import test from 'ava'
import { shareInstance } from '../support/shared-instance.ts'
import { importInto } from './clients.ts'

const instance = shareInstance(test, { args: ['--empty'] })

const Plaintext = Buffer.from('hello')
const NEW = { ImportType: 'NEW_KEY_MATERIAL' } as const
const INCORRECT = { name: 'IncorrectKeyMaterialException' }
const INVALID_STATE = { name: 'KMSInvalidStateException' }
const [FIRST, SECOND, THIRD] = [randomBytes(32), randomBytes(32), randomBytes(32)]

const kmsIn = async (region: string): Promise<KMS> => {
  const credentials = { accessKeyId: '000000000000', secretAccessKey: 'x' }
  return new KMS({ endpoint: (await instance()).ready.endpoint, region, credentials, maxAttempts: 1 })
}

/** A key that has the material `FIRST`. */
const importedKey = async (MultiRegion: boolean) => {
  const [home, away] = [await kmsIn('us-east-1'), await kmsIn('eu-west-1')]
  const KeyId = (await home.createKey({ Origin: 'EXTERNAL', MultiRegion })).KeyMetadata?.KeyId
  const { KeyMaterialId: firstId } = await importInto(home, KeyId, FIRST, { KeyMaterialDescription: 'first' })
  return {
    home,
    away,
    KeyId,
    firstId,
    described: async (kms: KMS) => (await kms.describeKey({ KeyId })).KeyMetadata,
    materials: async (kms: KMS) => {
      const { Rotations = [] } = await kms.listKeyRotations({ KeyId, IncludeKeyMaterial: 'ALL_KEY_MATERIAL' })
      return Rotations.map(({ KeyMaterialState, ImportState }) => `${KeyMaterialState} ${ImportState}`)
    },
  }
}

test('a rotated key needs all its materials, and becomes unusable when any of them expires', async (t) => {
  const { home, KeyId, firstId, described } = await importedKey(false)
  const { KeyMaterialId: secondId } = await importInto(home, KeyId, SECOND, NEW)
  await home.rotateKeyOnDemand({ KeyId })
  await home.disableKey({ KeyId })
  await home.deleteImportedKeyMaterial({ KeyId, KeyMaterialId: firstId })
  t.like(await described(home), { KeyState: 'PendingImport', CurrentKeyMaterialId: secondId })
  await home.deleteImportedKeyMaterial({ KeyId })
  await importInto(home, KeyId, SECOND)
  await t.throwsAsync(home.encrypt({ KeyId, Plaintext }), INVALID_STATE)
  const ValidTo = new Date(Math.floor(Date.now() / 1000) * 1000 + 86_400_000)
  await importInto(home, KeyId, FIRST, { ExpirationModel: 'KEY_MATERIAL_EXPIRES', ValidTo })
  t.like(await described(home), { KeyState: 'Enabled', CurrentKeyMaterialId: secondId, ValidTo })
  const { Rotations } = await home.listKeyRotations({ KeyId, IncludeKeyMaterial: 'ALL_KEY_MATERIAL' })
  t.is(Rotations?.[0]?.KeyMaterialDescription, 'first')
})

test('only one material can be pending rotation, until it is deleted', async (t) => {
  const { home, KeyId, described, materials } = await importedKey(false)
  await t.throwsAsync(home.rotateKeyOnDemand({ KeyId }), INVALID_STATE)
  const { KeyMaterialId } = await importInto(home, KeyId, SECOND, NEW)
  await t.throwsAsync(importInto(home, KeyId, THIRD, NEW), { ...INVALID_STATE, message: /is pending rotation/ })
  t.deepEqual(await materials(home), ['CURRENT IMPORTED', 'PENDING_ROTATION IMPORTED'])
  await home.deleteImportedKeyMaterial({ KeyId, KeyMaterialId })
  t.like(await described(home), { KeyState: 'Enabled' })
  await t.notThrowsAsync(importInto(home, KeyId, THIRD, NEW))
})

test('the import type and the material id must match the imported material', async (t) => {
  const { home, KeyId, firstId: KeyMaterialId } = await importedKey(false)
  await t.throwsAsync(importInto(home, KeyId, FIRST, NEW), INCORRECT)
  await t.throwsAsync(importInto(home, KeyId, FIRST, { KeyMaterialId: 'a'.repeat(64) }), INCORRECT)
  await t.throwsAsync(importInto(home, KeyId, SECOND, { ...NEW, KeyMaterialId }), { name: 'ValidationException' })
  await t.notThrowsAsync(importInto(home, KeyId, FIRST, { KeyMaterialId }))
  const empty = (await home.createKey({ Origin: 'EXTERNAL', MultiRegion: true })).KeyMetadata?.KeyId
  await t.throwsAsync(importInto(home, empty, FIRST, { ImportType: 'EXISTING_KEY_MATERIAL' }), INCORRECT)
  await t.throwsAsync(home.replicateKey({ KeyId: empty, ReplicaRegion: 'eu-west-1' }), INVALID_STATE)
})

test('a new replica needs every material of its primary key, in any order, and rejects other material', async (t) => {
  const { home, away, KeyId, described, materials } = await importedKey(true)
  const { CiphertextBlob } = await home.encrypt({ KeyId, Plaintext })
  const { KeyMaterialId: secondId } = await importInto(home, KeyId, SECOND, NEW)
  await home.rotateKeyOnDemand({ KeyId })
  const { ReplicaKeyMetadata } = await home.replicateKey({ KeyId, ReplicaRegion: 'eu-west-1' })
  t.like(ReplicaKeyMetadata, { KeyState: 'Creating', Enabled: false })
  await t.throwsAsync(importInto(away, KeyId, THIRD), INCORRECT)
  await importInto(away, KeyId, SECOND)
  t.deepEqual(await materials(away), ['NON_CURRENT PENDING_IMPORT', 'CURRENT IMPORTED'])
  await t.throwsAsync(home.updatePrimaryRegion({ KeyId, PrimaryRegion: 'eu-west-1' }), INVALID_STATE)
  await importInto(away, KeyId, FIRST)
  t.like(await described(away), { KeyState: 'Enabled', CurrentKeyMaterialId: secondId })
  t.deepEqual(Buffer.from((await away.decrypt({ CiphertextBlob })).Plaintext ?? []), Plaintext)
  await t.throwsAsync(importInto(away, KeyId, THIRD, NEW), INCORRECT)
})

test('a multi-Region key is rotated when every Region has the new material', async (t) => {
  const { home, away, KeyId, described, materials } = await importedKey(true)
  await home.replicateKey({ KeyId, ReplicaRegion: 'eu-west-1' })
  await importInto(away, KeyId, FIRST)
  const { KeyMaterialId } = await importInto(home, KeyId, SECOND, NEW)
  t.is((await materials(home))[1], 'PENDING_MULTI_REGION_IMPORT_AND_ROTATION IMPORTED')
  t.is((await materials(away))[1], 'PENDING_MULTI_REGION_IMPORT_AND_ROTATION PENDING_IMPORT')
  await t.throwsAsync(home.rotateKeyOnDemand({ KeyId }), { ...INVALID_STATE, message: /missing in eu-west-1/ })
  await importInto(away, KeyId, SECOND)
  t.is((await materials(home))[1], 'PENDING_ROTATION IMPORTED')

  await home.deleteImportedKeyMaterial({ KeyId, KeyMaterialId })
  t.deepEqual(await materials(away), ['CURRENT IMPORTED'])
  const { KeyMaterialId: thirdId } = await importInto(home, KeyId, THIRD, NEW)
  await importInto(away, KeyId, THIRD)
  await home.rotateKeyOnDemand({ KeyId })
  t.like(await described(away), { KeyState: 'Enabled', CurrentKeyMaterialId: thirdId })
  await away.deleteImportedKeyMaterial({ KeyId })
  t.deepEqual([(await described(home))?.KeyState, (await described(away))?.KeyState], ['Enabled', 'PendingImport'])
})
