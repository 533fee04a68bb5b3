import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { HistoryPoint } from '../../src/replay/history-point.ts'
import { type History, historyIn } from '../../src/replay/history.ts'
import {
  CLUSTER,
  controllerLog,
  FIRST,
  generated,
  handleIn,
  hsmLog,
  inserted,
  logs,
  provisioned,
  SECOND,
} from '../support/memory-logs.ts'

const [old, young] = [handleIn(7, 1), handleIn(7, 2)]

const both = logs([
  controllerLog([]),
  hsmLog(FIRST, [
    [10, provisioned(FIRST, 7)],
    [20, generated(old, 'old')],
    [40, generated(young, 'young')],
  ]),
  hsmLog(SECOND, [
    [11, provisioned(SECOND, 8)],
    [21, inserted(old, 'old')],
    [41, inserted(young, 'young')],
  ]),
])

const at = async (place?: HistoryPoint): Promise<History> => {
  const history = await historyIn(both, place)
  if (E.isLeft(history)) throw new Error(history.left.message)
  return history.right
}

const labels = ({ hsms }: History) => hsms.map(({ keys }) => keys.map(({ label }) => label))

test('the history lists every key of every HSM, and the HSM that created it', async (t) => {
  const { hsms, clusters, broken } = await at()
  t.deepEqual([clusters, broken], [[], []])
  t.deepEqual(hsms[0]?.keys[0], {
    handle: old,
    generation: 1,
    owner: 'user1' as never,
    keyType: 'CKK_AES',
    keyClass: 'CKO_SECRET_KEY',
    label: 'old',
    isExtractable: true,
    isMadeHere: true,
  })
  t.deepEqual(
    hsms.map(({ hsmId, records, keys }) => [hsmId, records, keys.map(({ isMadeHere }) => isMadeHere)]),
    [
      [FIRST, 3, [true, true]],
      [SECOND, 3, [false, false]],
    ],
  )
})

test('replaying to a time stops each log at its last record before that time', async (t) => {
  t.deepEqual(labels(await at({ _tag: 'time', atMicros: 30 })), [['old'], ['old']])
  t.deepEqual((await at({ _tag: 'time', atMicros: 10 })).hsms.length, 1, 'the second HSM did not exist yet')
})

test('replaying to a position stops that log there, and the other logs at the same time', async (t) => {
  const history = await at({ _tag: 'position', log: SECOND, length: 2 })
  t.deepEqual(labels(history), [['old'], ['old']])
  const later = await at({ _tag: 'position', log: FIRST, length: 3 })
  t.deepEqual(labels(later), [['old', 'young'], ['old']])
})

test('a position beyond the end, or in a log that does not exist, is refused', async (t) => {
  const beyond = await historyIn(both, { _tag: 'position', log: FIRST, length: 4 })
  t.is(E.isLeft(beyond) ? beyond.left.code : '', 'BeyondTheEnd')
  const unknown = await historyIn(both, { _tag: 'position', log: 'hsm-ccccccccccc', length: 1 })
  t.is(E.isLeft(unknown) ? unknown.left.code : '', 'LogUnknown')
})

test("a broken log is reported with its HSM's departure, and the other logs are still replayed", async (t) => {
  const problem = { code: 'LogDamaged', message: 'damaged' }
  const found = await historyIn(
    logs([
      controllerLog([[50, { type: 'HsmDeleted', clusterId: CLUSTER, hsmId: SECOND }]]),
      hsmLog(FIRST, [[10, provisioned(FIRST, 7)]]),
      hsmLog(SECOND, [[11, provisioned(SECOND, 8)]], { broken: problem }),
    ]),
  )
  if (E.isLeft(found)) return t.fail(found.left.message)
  t.deepEqual(
    found.right.hsms.map(({ hsmId }) => hsmId),
    [FIRST],
  )
  t.deepEqual(found.right.broken, [{ log: SECOND, ...problem, departure: { atMicros: 50 } }])
})
