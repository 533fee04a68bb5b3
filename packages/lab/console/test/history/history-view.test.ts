import test from 'ava'
import type { KeptMoment } from '@hsmlab/audit/replay'
import type { KeyHandle } from '@hsmlab/domain'
import { plainRecord } from '@hsmlab/domain/arbitrary'
import { blankHsm } from '@hsmlab/domain/hsm'
import { historyViewOf } from '../../src/history/history-view.ts'
import { keyList, type KeyQuery } from '../../src/history/key-list.ts'

/** The first two HSMs serve clients. */
const momentOf = (...states: ReadonlyArray<object>): KeptMoment => {
  const common = { ...blankHsm(), phase: 'ACTIVE', identity: { clusterId: 'cluster' } }
  const hsms = states.map((state, i) => ({ hsmId: `hsm-${i}`, records: 1, state: { ...common, ...state } }))
  return {
    isRead: true,
    hsms,
    region: { clusters: [{ hsms, servingHsmIds: ['hsm-0', 'hsm-1'] }] },
  } as unknown as KeptMoment
}

const BOB = { users: new Map([['bob', { username: 'bob', role: 'crypto-user', failures: 0, changedAt: 1 }]]) }
const usersOn = (...states: ReadonlyArray<object>) => historyViewOf(momentOf(...states))?.inClusters[0]?.users

test('neither a zeroized HSM nor one that does not serve yet makes a user inconsistent', (t) => {
  t.like(usersOn(BOB, { phase: 'ZEROIZED' }, {}), [{ coverage: 'full' }])
})

test('a missed deletion of a user differs from a missed creation', (t) => {
  t.like(usersOn(BOB, { deletedUsers: new Map([['bob', 2]]) }), [{ isDeleted: true }])
  t.like(usersOn(BOB, {}), [{ isDeleted: false }])
})

test('a key has the label and the deletion that the first HSM has missed', (t) => {
  const holding = (label: string, stamps = {}) => ({
    keys: new Map([[1, { ...plainRecord(1 as KeyHandle, label), stamps }]]),
  })
  const query: KeyQuery = { search: '', which: 'all', from: 0, count: 9, chosen: '' }
  const rowsWith = (state: object) => keyList().page(momentOf(holding('old'), state), '', query).rows
  t.like(rowsWith(holding('new', { CKA_LABEL: '1' })), [{ label: 'new', isDeleted: false }])
  t.like(rowsWith({ tombstones: new Map([[1, { handle: 1, generation: 1 }]]) }), [
    { isDeleted: true, hsmIds: ['hsm-0'] },
  ])
})
