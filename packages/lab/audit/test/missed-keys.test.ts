import test from 'ava'
import { type Miss, useFacts } from '@hsmlab/client-proxy/key-uses'
import { plainRecord } from '@hsmlab/domain/arbitrary'
import type { HsmEvent } from '@hsmlab/domain/hsm'
import type { Action } from '../src/actions/action.ts'
import { countedActions } from '../src/actions/counted-actions.ts'
import { hsmUsesIn } from '../src/findings/hsm-key-facts.ts'
import { hsmUsers } from '../src/findings/hsm-users.ts'
import { keyIndexIn } from '../src/keys/key-index.ts'
import { otherLogs } from '../src/provable/provable-logs.ts'
import { CLUSTER, FIRST, generated, handleIn, hsmLog, logs, memoryLog, provisioned } from './support/memory-logs.ts'

const KEY = handleIn(1, 1)
const RECORD = plainRecord(KEY, 'orders')
const STAMP = '00000000000040000-hsm-aaaaaaaaaaa'
const WHO = { clusterId: CLUSTER, user: 'bob', program: 'app' }

const sharing = (shared: boolean): HsmEvent =>
  ({
    type: 'KeyChanged',
    what: 'share',
    session: 1,
    commandId: 'share',
    record: { ...RECORD, shares: { bob: { shared, stamp: STAMP } }, mac: shared ? 'BBBB' : 'CCCC' },
    superseded: [],
  }) as unknown as HsmEvent

const deleted = {
  type: 'KeyDeleted',
  source: 'client',
  session: 1,
  commandId: 'delete',
  tombstone: {
    handle: KEY,
    generation: RECORD.generation,
    stamp: STAMP,
    maskingKeyId: RECORD.maskingKeyId,
    mac: 'DDDD',
  },
} as unknown as HsmEvent

/** The key is created at 100, shared with bob at 200, unshared at 300, and deleted at 400. It signs from 110 to 120. */
const withMiss = (miss: Partial<Miss>) =>
  logs([
    hsmLog(FIRST, [
      [1, provisioned(FIRST, 1)],
      [100, generated(KEY, 'orders')],
      [200, sharing(true)],
      [300, sharing(false)],
      [400, deleted],
    ]),
    memoryLog(
      'key-uses',
      (
        [
          { type: 'CountingBegan', beyondAws: true },
          { type: 'KeyNotFound', ...WHO, operation: 'find', count: 3, firstMicros: 350, lastMicros: 360, ...miss },
          {
            type: 'KeyUsed',
            ...WHO,
            user: RECORD.owner,
            handle: KEY,
            operation: 'sign',
            count: 2,
            minuteMicros: 0,
            firstMicros: 110,
            lastMicros: 120,
          },
        ] as const
      ).map((event) => useFacts.encode({ at: 1, event })),
    ),
  ])

const refusalsOf = async (miss: Partial<Miss>): Promise<ReadonlyArray<string>> => {
  const [all, actions] = [withMiss(miss), [] as Action[]]
  await countedActions(all, await keyIndexIn(all), (action) => actions.push(action))
  return actions.flatMap(({ kind, by, what, count, atMicros }) =>
    kind === 'refusal' ? `${by} ${what} ${count} at ${atMicros}` : [],
  )
}

const label = RECORD.mutable.CKA_LABEL

test('a miss is a refusal only while the key exists and is not shared with the user', async (t) => {
  for (const [firstMicros, lastMicros, expected] of [
    [50, 60, []],
    [90, 110, ['bob find 1 at 110']],
    [150, 160, ['bob find 3 at 150']],
    [250, 260, []],
    [350, 360, ['bob find 3 at 350']],
    [450, 460, []],
  ] as const) {
    t.deepEqual(await refusalsOf({ label, firstMicros, lastMicros }), expected, String(firstMicros))
  }
  t.deepEqual(await refusalsOf({ handle: KEY, operation: 'sign' }), ['bob sign 3 at 350'])
})

test("a miss of the owner, in another cluster, or with another name or class is not in the key's history", async (t) => {
  for (const miss of [
    { label, user: RECORD.owner },
    { label, clusterId: 'cluster-bbbbbbbbbbb' },
    { label, id: 'AQID' },
    { label, keyClass: 'CKO_DATA' },
    { label: 'AQID' },
    { handle: KEY + 1 },
  ]) {
    t.deepEqual(await refusalsOf(miss), [], JSON.stringify(miss))
  }
})

test("findings see a count's last use and no miss, and a miss has its own entry in the provable log", async (t) => {
  const all = withMiss({ label })
  const index = await keyIndexIn(all)
  const { last, applications } = await hsmUsesIn(all, index, hsmUsers(), undefined)
  t.like([...last.values()], [{ atMicros: 120, reference: 'key-uses/1' }])
  t.like([...applications.values()], [{ clusterId: CLUSTER, by: RECORD.owner }])
  const earlier = await hsmUsesIn(all, index, hsmUsers(), { regionMicros: 115, machineMicros: 115 })
  t.like([...earlier.last.values()], [{ atMicros: 110 }])
  const entries: number[] = []
  void (await otherLogs(all)[0]?.read((_entry, position) => entries.push(position)))
  t.deepEqual(entries, [0, 1])
})
