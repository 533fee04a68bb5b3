import test from 'ava'
import type { Base64 } from '@hsmlab/base'
import type { ClusterId, HsmId, Username } from '@hsmlab/domain'
import { blankHsm, type HsmState, INITIAL_QUORUM_POLICY } from '@hsmlab/domain/hsm'
import { clusterViews } from '../../src/history/user-views.ts'

const clusterId = 'cluster-aaaaaaaaaaa' as ClusterId
const verifier = '' as Base64

type Setting = Readonly<{ user: number; mfa: boolean; failures?: number; others?: ReadonlyArray<string> }>

const hsm = (hsmId: string, { user, mfa, failures = 0, others = [] }: Setting) => {
  const state: HsmState = {
    ...blankHsm(),
    identity: { clusterId } as HsmState['identity'],
    quorum: { ...INITIAL_QUORUM_POLICY, values: { user, quorum: 1, cluster: 1 } },
  }
  const add = (name: string, more: object): void => {
    const username = name as Username
    state.users.set(username, { username, role: 'admin', verifier, failures, ...more })
  }
  add('grace', { signer: { publicKey: verifier, mfa } })
  for (const name of others) add(name, {})
  return { hsmId: hsmId as HsmId, records: 1, state }
}

test('users and quorum values on which HSMs do not agree are inconsistent, as in cloudhsm-cli', (t) => {
  const [cluster] = clusterViews([
    hsm('hsm-aaaaaaaaaaa', { user: 2, mfa: true }),
    hsm('hsm-bbbbbbbbbbb', { user: 1, mfa: true, failures: 3, others: ['linus'] }),
  ])
  t.deepEqual(cluster?.quorum, { user: 'inconsistent', quorum: 1, cluster: 1 })
  t.deepEqual(
    cluster?.users.map(({ username, coverage, mfa, failures, hsmIds }) => [username, coverage, mfa, failures, hsmIds]),
    [
      ['grace', 'full', true, 3, ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb']],
      ['linus', 'inconsistent', false, 3, ['hsm-bbbbbbbbbbb']],
    ],
  )
})
