import test from 'ava'
import { keyHistoryIn } from '../src/key-history/key-history.ts'
import { historyIn } from '../src/replay/history.ts'
import { removedClonesIn } from '../src/replay/restore-clones.ts'
import { replayReportText } from '../src/replay/verify-text.ts'
import { verifyLogs } from '../src/replay/verify.ts'
import { listing } from './support/listing.ts'
import { provisioned } from './support/memory-logs.ts'
import { right } from './support/results.ts'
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
  use,
  user,
} from './support/script.ts'

const CLONE = 'cluster-ccccccccccc'
const tag = (key: string, value = 'true') => ({ key, value })
const ofClone = (type: string, data: object = {}) => control(type, { clusterId: CLONE, hsmId: NEW, ...data })
const SUBNET = { availabilityZone: 'us-east-1a', networkPrefix: '10.0.0.', subnetId: 'subnet-00000000000000000' }

/** A clone with two keys, in which `middle` happens before its deletion. */
const cloneWith = (middle: Script, tags = [tag('hsmlab:restore', 'replace')]): Script => [
  generate(1, 'cards'),
  generate(2, 'kek'),
  ofClone('ClusterCreationStarted', cloneSettings(tags)),
  ofClone('HsmCreationStarted', {
    ...SUBNET,
    lane: 3,
    origin: 'first',
    eniId: 'eni-00000000000000003',
    eniIp: '10.0.0.11',
  }),
  hsm('HsmProvisioned', { ...provisioned(NEW, 3), clusterId: CLONE }, NEW),
  ...restore([], [record(1, 'cards'), record(2, 'kek')]).slice(2, -1),
  ...middle,
  ofClone('HsmDeletionStarted'),
  hsm('HsmZeroized', {}, NEW),
  ofClone('HsmDeleted'),
  ofClone('ClusterDeleted'),
]

for (const [title, script, isRemoved] of [
  ['a deleted clone of a restore', cloneWith([]), true],
  ['a clone that still exists', cloneWith([]).slice(0, -1), false],
  ["a user's own clone", cloneWith([], []), false],
  ['a finished replacement', cloneWith([ofClone('ResourceUntagged', { keys: ['hsmlab:restore'] })]), false],
  ['a final replacement', cloneWith([ofClone('ResourceTagged', { tags: [tag('hsmlab:final')] })]), false],
] as const) {
  test(`${title} is ${isRemoved ? 'left out' : 'shown'}`, async (t) => {
    const logs = logsOf(script)
    t.deepEqual([...(await removedClonesIn(logs)).keys()], isRemoved ? [CLONE, NEW] : [])
    const { clusters, hsms } = right(await historyIn(logs))
    t.deepEqual([clusters.length, hsms.length], isRemoved ? [1, 2] : [2, 3])
    const { keys, lines } = right(await keyHistoryIn(logs, 'cards', {}))
    t.deepEqual([keys.length, lines.length], isRemoved ? [1, 1] : [2, 2])
    t.is(right(await keyHistoryIn(logs, 'cards', { isWhole: true })).lines.length, 2)
    t.is((await listing(logs, { key: 'cards' })).types.includes('KeyInserted'), !isRemoved)
  })
}

test('what somebody did in a removed clone stays in the histories', async (t) => {
  const logs = logsOf(
    cloneWith([
      hsm('LoginSucceeded', user('user1'), NEW),
      hsm('KeyWrapped', { handle: 1, through: 2, aesWrap: true }, NEW),
      use(1, { clusterId: CLONE }),
      hsm('KeyGenerated', { record: record(3, 'own') }, NEW),
    ]),
  )
  const whatOf = async (name: string) =>
    right(await keyHistoryIn(logs, name, {})).lines.flatMap(({ clusterId, kind, what }) =>
      clusterId === CLONE ? (kind === 'change' ? what : kind) : [],
    )
  t.deepEqual(await whatOf('cards'), ['export', 'use'])
  t.deepEqual(await whatOf('own'), ['generated', 'erased'])
  const { events } = await listing(logs)
  t.deepEqual(
    events.flatMap(({ log, type }) => (log === NEW ? type : [])),
    ['KeyWrapped', 'KeyGenerated'],
  )
  t.true((await listing(logs, { logs: [NEW] })).types.includes('UserRestored'))
})

test('the log of a removed clone is listed by the verification only if it is damaged', async (t) => {
  t.false(replayReportText(right(await verifyLogs(logsOf(cloneWith([]))))).includes(NEW))
  t.true(replayReportText(right(await verifyLogs(logsOf(cloneWith([]), NEW)))).includes(NEW))
})
