import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { plainRecord } from '@hsmlab/domain/arbitrary'
import type { HsmEvent } from '@hsmlab/domain/hsm'
import { keyLifeIn } from '../../src/key-life/key-life.ts'
import { FIRST, generated, handleIn, hsmLog, inserted, logs, provisioned, SECOND } from '../support/memory-logs.ts'

const key = handleIn(7, 1)
const other = handleIn(7, 2)
const stamp = '00000000000040000-hsm-aaaaaaaaaaa' as never

const shared: HsmEvent = {
  type: 'KeyChanged',
  session: 1,
  commandId: 'share' as never,
  what: 'share',
  record: { ...plainRecord(key), shares: { bob: { shared: true, stamp } }, seen: { [FIRST]: stamp } },
  superseded: ['CKA_LABEL'],
}

test("a key's events are listed chronologically, without the sealed key", async (t) => {
  const life = await keyLifeIn(
    logs([
      hsmLog(FIRST, [
        [10, provisioned(FIRST, 7)],
        [20, generated(key)],
        [21, generated(other)],
        [40, shared],
      ]),
      hsmLog(SECOND, [
        [11, provisioned(SECOND, 8)],
        [30, inserted(key)],
        [50, { type: 'HsmZeroized' }],
      ]),
    ]),
    key,
  )
  t.deepEqual(
    life,
    E.right({
      steps: [
        {
          atMicros: 20,
          hsmId: FIRST,
          position: 1,
          reference: `${FIRST}/0`,
          event: { _tag: 'Generated', owner: 'user1' },
        },
        {
          atMicros: 30,
          hsmId: SECOND,
          position: 1,
          reference: `${SECOND}/0`,
          event: { _tag: 'Inserted', source: 'client', generation: 1, superseded: [] },
        },
        {
          atMicros: 40,
          hsmId: FIRST,
          position: 3,
          reference: `${FIRST}/2`,
          event: {
            _tag: 'SharesChanged',
            change: { stamp, attributes: [], values: [], shares: [{ username: 'bob', isShared: true }] },
            superseded: ['CKA_LABEL'],
          },
        },
        { atMicros: 50, hsmId: SECOND, position: 2, reference: `${SECOND}/1`, event: { _tag: 'HsmZeroized' } },
      ],
      broken: [],
    }),
  )
})

test('zeroizing an HSM that never held the key adds no event to the key', async (t) => {
  const life = await keyLifeIn(
    logs([
      hsmLog(FIRST, [
        [10, provisioned(FIRST, 7)],
        [20, { type: 'HsmZeroized' }],
      ]),
    ]),
    key,
  )
  t.deepEqual(life, E.right({ steps: [], broken: [] }))
})
