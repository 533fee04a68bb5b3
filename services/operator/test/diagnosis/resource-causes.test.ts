import test from 'ava'
import type { ClusterId, HsmId } from '@hsmlab/domain'
import { type Capability, CAPABILITY_TITLES, type Diagnosis, type Fault } from '@hsmlab/operator-api'
import { withResourceCauses } from '../../src/diagnosis/resource-causes.ts'
import { markRemovedTargets } from '../../src/faults/removed-targets.ts'

const NAMES = Object.keys(CAPABILITY_TITLES) as ReadonlyArray<Capability['name']>
const HEALTHY: Diagnosis = {
  causes: [],
  capabilities: NAMES.map((name) => ({ name, verdict: 'yes' })),
  services: [],
  natsServers: [],
  hsms: [],
}
const CONNECTED = { storeId: 'cks-a', clusterId: 'cluster-a', connection: 'CONNECTED' }
const FAILED = {
  ...CONNECTED,
  storeId: 'cks-b',
  connection: 'FAILED',
  problem: { text: 'It failed.', fix: 'Connect it.' },
}
const EMPTY = { clusterId: 'cluster-a' as ClusterId, state: 'ACTIVE', hsms: [] } as const

/** The summaries of the causes, and the verdicts in the order of `NAMES`. */
const resultFor = (resources: Partial<Parameters<typeof withResourceCauses>[1]>): ReadonlyArray<string> => {
  const { causes, capabilities } = withResourceCauses(HEALTHY, {
    clusters: [],
    stores: [],
    processes: [],
    ...resources,
  })
  return [...causes.map(({ summary }) => summary), capabilities.map(({ verdict }) => verdict).join(' ')]
}

test('a key store that is not connected fails the calls of key stores, or limits them if another store works', (t) => {
  t.deepEqual(resultFor({ stores: [FAILED] }), ['key store cks-b is FAILED', 'yes yes no no yes yes'])
  t.deepEqual(resultFor({ stores: [CONNECTED, FAILED] }), [
    'key store cks-b is FAILED',
    'yes yes partly partly yes yes',
  ])
})

test('an activated cluster without HSMs is an outage, and a new cluster is not', (t) => {
  t.deepEqual(resultFor({ clusters: [EMPTY] }), ['cluster-a has no active HSM', 'no no no no yes yes'])
  t.deepEqual(resultFor({ clusters: [{ ...EMPTY, state: 'UNINITIALIZED' }] }), ['yes yes yes yes yes yes'])
})

test('a process that is out of open files limits the calls that it accepts', (t) => {
  const processes = [
    { name: 'client-proxy', files: { open: 224, limit: 256 } },
    { name: 'region', files: { open: 223, limit: 256 } },
  ]
  t.deepEqual(resultFor({ processes }), ['client-proxy has too many open files', 'partly partly yes yes yes yes'])
})

test('a fault has no effect if all HSMs on one of its sides were removed', (t) => {
  const [present, removed] = ['hsm-aaaaaaaaaaa' as HsmId, 'hsm-bbbbbbbbbbb' as HsmId]
  const faults: ReadonlyArray<Fault> = [
    { fault: 'kill-hsm', hsm: removed },
    { fault: 'cut', places: [present], from: [removed] },
    { fault: 'cut', places: [present, removed] },
    { fault: 'kill-hsm', hsm: present },
  ]
  const active = faults.map((fault) => ({ id: 'f1', fault, sinceMicros: 0, text: '' }))
  t.deepEqual(
    markRemovedTargets(active, [{ hsms: [{ hsmId: present, state: 'ACTIVE' }] }]).map((each) => each.isTargetRemoved),
    [true, true, undefined, undefined],
  )
})
