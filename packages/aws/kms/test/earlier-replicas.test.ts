import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64 } from '@hsmlab/base'
import { materialImported } from '../src/keys/imported-materials.ts'
import { keyStateOf } from '../src/keys/key-state.ts'
import { kmsEndingBy } from '../src/state/endings.ts'
import type { KmsEvent, Material } from '../src/state/events.ts'
import { evolveKms } from '../src/state/evolve.ts'
import { emptyState } from '../src/state/state.ts'

/** Earlier releases let a replica import any material, and rotated it without an import. These tests use Region names as ARNs. */

const materialOf = (materialId: string): Material => ({ materialId, sealed: toBase64(Uint8Array.of(1)) })

const created = (region: string): KmsEvent => ({
  type: 'KeyCreated',
  arn: region,
  account: '0',
  region,
  keyId: 'mrk',
  spec: 'SYMMETRIC_DEFAULT',
  usage: 'ENCRYPT_DECRYPT',
  origin: 'EXTERNAL',
  manager: 'CUSTOMER',
  description: '',
  policy: '{}',
  tags: [],
  primaryRegion: 'home',
})
const imported = (arn: string, id: string): KmsEvent => ({
  type: 'KeyMaterialImported',
  arn,
  material: materialOf(id),
  isPending: false,
})
const rotated = (arn: string, id: string): KmsEvent => ({
  type: 'KeyRotated',
  arn,
  material: materialOf(id),
  rotation: 'ON_DEMAND',
})

/** The state and materials of the replica after the stored events, and after each import. */
const replicaAfter = (stored: ReadonlyArray<KmsEvent>, ...imports: ReadonlyArray<string>): ReadonlyArray<string> => {
  const state = emptyState()
  const apply = (events: ReadonlyArray<KmsEvent>): string => {
    for (const event of events) evolveKms(state, { at: 1, event })
    const replica = state.keys.get('away')!
    return `${keyStateOf(state, replica)} ${replica.materials.map(({ materialId }) => materialId).join()}`
  }
  const first = apply([created('home'), imported('home', 'a'), created('away'), ...stored])
  const later = imports.map((id) => {
    const events = materialImported(state, state.keys.get('away')!, materialOf(id), {})
    return E.isLeft(events) ? events.left.code : apply(events.right)
  })
  return [first, ...later]
}

test("a replica of an earlier release keeps its own key material and accepts the primary's", (t) =>
  t.deepEqual(replicaAfter([imported('away', 'own')], 'own', 'other', 'a'), [
    'Enabled own',
    'Enabled own',
    'IncorrectKeyMaterialException',
    'Enabled own,a',
  ]))

test('a replica that an earlier release rotated without its first material imports it as the older material', (t) =>
  t.deepEqual(replicaAfter([rotated('home', 'b'), rotated('away', 'b')], 'a'), ['Enabled b', 'Enabled a,b']))

test('a replica of an earlier release without material needs all materials of its primary key', (t) =>
  t.deepEqual(replicaAfter([rotated('home', 'b')], 'b', 'a'), ['PendingImport ', 'PendingImport a,b', 'Enabled a,b']))

test('a forecast has expired material, and a primary key whose waiting period starts with the deletion of its replica', (t) => {
  const DAY = 86_400_000_000
  const events: ReadonlyArray<KmsEvent> = [
    created('home'),
    created('away'),
    { ...created('other'), keyId: 'other', primaryRegion: 'other' } as KmsEvent,
    {
      type: 'KeyMaterialImported',
      arn: 'other',
      material: { ...materialOf('a'), expiresAt: 9 * DAY },
      isPending: false,
    },
    { type: 'KeyDeletionScheduled', arn: 'home', days: 7 },
    { type: 'KeyDeletionScheduled', arn: 'away', days: 8 },
  ]
  const endingIn = (days: number) => {
    const state = events.reduce((before, event) => evolveKms(before, { at: 0, event }), emptyState())
    return [...kmsEndingBy(state, days * DAY)].map(({ kind, id }) => `${kind} ${id}`)
  }
  t.deepEqual([7, 8, 14, 15].map(endingIn), [
    [],
    ['kms-key away'],
    ['key-material other', 'kms-key away'],
    ['key-material other', 'kms-key away', 'kms-key home'],
  ])
})
