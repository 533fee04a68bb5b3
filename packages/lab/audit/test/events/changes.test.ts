import test from 'ava'
import type { Base64 } from '@hsmlab/base'
import { handleText } from '@hsmlab/domain'
import { entryChangeId } from '../../src/events/lines/change-id.ts'
import { listing } from '../support/listing.ts'
import { FIRST, SECOND } from '../support/memory-logs.ts'
import {
  change,
  destroy,
  generate,
  hsm,
  logsOf,
  onBoth,
  pointAt,
  record,
  replicate,
  type Script,
  stampOf,
  user,
} from '../support/script.ts'

const dataOf = async (script: Script) => {
  const { events } = await listing(logsOf(script), { from: pointAt(0) })
  return events.map(({ description }) => description.data)
}

/** Numbers the ids in the order of their first appearance. */
const groupsOf = async (script: Script): Promise<string> => {
  const ids = (await dataOf(script)).map(({ changeId }) => changeId)
  return ids.map((id) => (id === undefined ? '-' : [...new Set(ids)].indexOf(id))).join('')
}

const half = (handle: number, CKA_CLASS: string, point = 'AAAA', CKA_LOCAL = true) => {
  const key = record(handle, CKA_CLASS)
  return { ...key, fixed: { ...key.fixed, CKA_CLASS, CKA_LOCAL, CKA_EC_POINT: point as Base64 } }
}
const PAIR = { publicRecord: half(7, 'CKO_PUBLIC_KEY'), privateRecord: half(8, 'CKO_PRIVATE_KEY') }
const insert = (key: object, hsmId = SECOND) => hsm('KeyInserted', { source: 'peer', record: key }, hsmId)

test('the creation, each change and the deletion of a key have one id each on all HSMs', async (t) => {
  const script = [
    [generate(1, 'a'), replicate(1, 'a'), generate(2, 'a')],
    [change(1, 'b', {}, 2), replicate(1, 'b', {}, 2), change(1, 'a', {}, 3)],
    [destroy(1), destroy(1, SECOND), destroy(2), insert({ ...record(1, 'a'), generation: 2 })],
  ]
  t.is(await groupsOf(script.flat()), '0012234456')
})

test('both halves of a pair are described, and their replications have the id of the creation', async (t) => {
  const script = [hsm('KeyPairGenerated', PAIR), insert(PAIR.publicRecord), insert(PAIR.privateRecord)]
  t.is(await groupsOf(script), '000')
  const [pair, { source: _, session: __, ...publicKey } = {}] = await dataOf(script)
  t.like(pair, { keyReference: handleText(8), attributes: { class: 'private-key' } })
  t.deepEqual(pair?.['publicKey'], publicKey)
})

test('neighbours that were not generated as a pair have different ids, and so has a key in a clone', async (t) => {
  const [other, imported] = [half(8, 'CKO_PRIVATE_KEY', 'BBBB'), half(8, 'CKO_PRIVATE_KEY', 'AAAA', false)]
  t.is(await groupsOf([insert(PAIR.publicRecord), insert(other), insert(imported, FIRST)]), '012')
  const idIn = (clusterId: string) =>
    entryChangeId(record(1, 'a') as never, { keyText: String, inRegion: Number, clusterId })
  t.not(idIn('cluster-a'), idIn('cluster-b'))
})

test('concurrent changes have their own ids, and their merge lists what it changed on each HSM', async (t) => {
  const second = { ...record(1, 'c'), seen: { [SECOND]: stampOf(3) } }
  const merged = { ...second, seen: { ...second.seen, [FIRST]: stampOf(2) } }
  const script = [
    [generate(1, 'a'), replicate(1, 'a'), change(1, 'b', {}, 2)],
    [hsm('KeyChanged', { what: 'attributes', record: second }, SECOND), insert(merged, FIRST), insert(merged)],
  ].flat()
  t.is(await groupsOf(script), '001233')
  const label = (old: string, now: string) => [{ attribute: 'label', old, new: now }]
  t.deepEqual(
    (await dataOf(script)).map(({ changes }) => changes),
    [undefined, undefined, label('a', 'b'), label('a', 'c'), label('b', 'c'), []],
  )
})

test('a change has the old and the new value in the notation of the attributes', async (t) => {
  const shared = {
    ...record(1, 'a', { CKA_ID: 'AQI=' as Base64 }, 2),
    shares: { bob: { shared: true, stamp: stampOf(2) } },
  }
  const [, data] = await dataOf([
    generate(1, 'a', { CKA_TRUSTED: true }),
    hsm('KeyChanged', { what: 'share', record: shared }),
  ])
  t.is(data?.['stamp'], stampOf(2))
  t.deepEqual(data?.['changes'], [
    { attribute: 'id', old: '', new: '0x0102' },
    { attribute: 'trusted', old: true, new: false },
    { attribute: 'shared-users', old: [], new: ['bob'] },
  ])
})

test("a change of an account has one id on all HSMs, and none in a log without the client's time", async (t) => {
  const script = [
    onBoth('UserCreated', { ...user('bob'), changedAt: 1 }),
    onBoth('UserCreated', { ...user('eve'), changedAt: 1 }),
    onBoth('PasswordChanged', { ...user('bob'), changedAt: 2 }),
    onBoth('UserDeleted', { ...user('bob'), changedAt: 3 }),
    onBoth('UserDeleted', user('eve')),
  ]
  t.is(await groupsOf(script.flat()), '00112233--')
})
