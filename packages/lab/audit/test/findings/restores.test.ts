import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { addPeriod } from '../../src/findings/add-period.ts'
import { type EvaluationOptions, evaluateFacts } from '../../src/findings/evaluate-facts.ts'
import { factsIn } from '../../src/findings/facts-in.ts'
import { ONE_RESET } from '../support/data-folder.ts'
import { CLUSTER, FIRST, provisioned, SECOND } from '../support/memory-logs.ts'
import { right } from '../support/results.ts'
import {
  cloneSettings,
  control,
  generate,
  hsm,
  logsOf,
  NEW,
  record,
  restore,
  type Script,
  timeOf,
  use,
  user,
} from '../support/script.ts'

const CLONE = 'cluster-ccccccccccc'
const SUBNET = { availabilityZone: 'us-east-1a', networkPrefix: '10.0.0.', subnetId: 'subnet-00000000000000000' }
const TRUSTED = { CKA_ENCRYPT: false, CKA_DECRYPT: false, CKA_SIGN: false, CKA_VERIFY: false, CKA_TRUSTED: true }
const REPLACES = { key: 'hsmlab:replaces', value: CLUSTER }
const ofClone = (type: string, data: object = {}) => control(type, { clusterId: CLONE, hsmId: NEW, ...data })

const cloneWith = (keys: ReadonlyArray<object>, tags: ReadonlyArray<object> = []): Script => [
  ofClone('ClusterCreationStarted', cloneSettings(tags)),
  ofClone('ClusterRestored'),
  ofClone('HsmCreationStarted', {
    ...SUBNET,
    lane: 3,
    origin: 'first',
    eniId: 'eni-00000000000000003',
    eniIp: '10.0.0.11',
  }),
  hsm('HsmProvisioned', { ...provisioned(NEW, 3), clusterId: CLONE }, NEW),
  ...restore([user('admin', 'admin')], keys).slice(2, -1),
  ofClone('HsmCreated'),
]
const FINAL = ofClone('ResourceTagged', { tags: [{ key: 'hsmlab:final', value: 'true' }] })
const DELETION = [...[FIRST, SECOND].map((hsmId) => control('HsmDeleted', { hsmId })), control('ClusterDeleted')]
const replacedWith = (keys: ReadonlyArray<object>): Script => [
  ...cloneWith(keys, [REPLACES]),
  FINAL,
  ...DELETION,
  ofClone('ResourceUntagged', { keys: [REPLACES.key, 'hsmlab:final'] }),
]

const reportOf = async (script: Script, options?: EvaluationOptions) => {
  const report = evaluateFacts(right(await factsIn(logsOf(script))), options)
  if (report.broken.length > 0) throw new Error(JSON.stringify(report.broken))
  return report
}
const findingsOf = async (script: Script, wanted: string) =>
  (await reportOf(script)).findings.filter(({ rule }) => rule === wanted)

test("an application counts against a new trusted key of its user in a clone, and names the use's cluster", async (t) => {
  const inClone = hsm('KeyGenerated', { record: record(2, 'kek', TRUSTED) }, NEW)
  const [found, ...others] = await findingsOf([use(1), ...cloneWith([]), inClone], 'trusted-key-of-application')
  t.deepEqual([found?.subject.clusterId, others], [CLONE, []])
  t.is(found?.evidence[1]?.text, `app used a key in ${CLUSTER}, by user1`)
})

test('an application does not count for a namesake that was created separately in a clone', async (t) => {
  const bob = (changedAt: number) => ({ ...user('bob'), changedAt })
  const ofBob = hsm('KeyGenerated', { record: { ...record(2, 'kek', TRUSTED), owner: 'bob' } }, NEW)
  const start = [...cloneWith([]), hsm('UserCreated', bob(1)), use(1, { user: 'bob' })]
  const count = async (creation: Script) =>
    (await findingsOf([...start, ...creation, ofBob], 'trusted-key-of-application')).length
  t.is(await count([hsm('UserCreated', bob(2), NEW)]), 0)
  t.is(await count([hsm('UserRestored', { failures: 0, ...bob(1) }, NEW), hsm('PasswordChanged', bob(2), NEW)]), 1)
})

test('only a finished replacement takes over the ids of findings', async (t) => {
  const idsOf = async (script: Script) => (await findingsOf(script, 'no-quorum')).map(({ id }) => id.split('/')[1])
  t.deepEqual(await idsOf(replacedWith([])), [CLUSTER])
  t.deepEqual(await idsOf([...cloneWith([], [REPLACES]), FINAL]), [CLUSTER, CLONE])
  t.deepEqual(await idsOf([...cloneWith([], [REPLACES]), ...DELETION]), [CLONE])
})

test('after a replacement, an accepted id may have the first or the current cluster', async (t) => {
  for (const clusterId of [CLUSTER, CLONE]) {
    const accepted = [{ line: 1, pattern: `admin-without-mfa/${clusterId}/admin`, reason: '' }]
    t.like(await reportOf(replacedWith([]), { accepted }), { accepted: [{ subject: { clusterId: CLONE } }], stale: [] })
  }
})

test('uses and findings from before a reset follow a key into a later replacement', async (t) => {
  const key = generate(1, 'kept')
  const facts = right(await factsIn(logsOf([key, use(1)])))
  const evaluation = E.right({ facts, report: evaluateFacts(facts), record: undefined })
  const resetRecord = addPeriod(ONE_RESET, { fromMicros: timeOf(0), test: undefined, evaluation })
  const after = right(await factsIn({ ...logsOf([key, ...replacedWith([record(1, 'kept')])]), resetRecord }))
  const { findings } = evaluateFacts(after, { discarded: resetRecord.findings })
  t.deepEqual(
    findings.map(({ rule }) => rule),
    ['one-zone', 'one-admin', 'admin-without-mfa', 'no-quorum'],
  )
})
