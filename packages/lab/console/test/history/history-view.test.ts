import test from 'ava'
import type { KeptMoment } from '@hsmlab/audit/replay'
import type { KeyHandle } from '@hsmlab/domain'
import { plainRecord } from '@hsmlab/domain/arbitrary'
import { blankHsm, type HsmFact } from '@hsmlab/domain/hsm'
import { historyViewOf } from '../../src/history/history-view.ts'
import { keyList } from '../../src/history/key-list.ts'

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
  const rowsWith = (state: object) => keyList().page(momentOf(holding('old'), state), '', {}).rows
  t.like(rowsWith(holding('new', { CKA_LABEL: '1' })), [{ label: 'new', isDeleted: false }])
  t.like(rowsWith({ tombstones: new Map([[1, { handle: 1, generation: 1 }]]) }), [
    { isDeleted: true, hsmIds: ['hsm-0'] },
  ])
})

test('a deleted key has its last label and all former labels, in whichever order the records arrive', (t) => {
  const facts = ['draft', 'invoices'].map(
    (label, at) => ({ at, event: { type: 'KeyChanged', record: plainRecord(1 as KeyHandle, label) } }) as HsmFact,
  )
  for (const order of [facts, facts.toReversed()]) {
    const keys = keyList()
    for (const fact of order) keys.see(fact)
    const [row] = keys.page(momentOf({ tombstones: new Map([[1, { handle: 1, generation: 1 }]]) }), '', {}).rows
    t.deepEqual([row?.label, row?.names.toSorted()], ['invoices', ['draft', 'invoices']])
  }
})
