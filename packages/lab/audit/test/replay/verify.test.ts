import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { utf8Bytes } from '@hsmlab/base'
import { foldLog, kindOf } from '../../src/replay/fold.ts'
import { verifyLogs } from '../../src/replay/verify.ts'
import { FIRST, generated, handleIn, hsmLog, logs, provisioned } from '../support/memory-logs.ts'

const events = [
  [10, provisioned(FIRST, 7)],
  [20, generated(handleIn(7, 1), 'made before the live state was read')],
  [30, generated(handleIn(7, 2), 'made since')],
] as const

const stateAfter = async (length: number): Promise<Uint8Array> => {
  const folded = await foldLog(kindOf(FIRST), hsmLog(FIRST, events), { length })
  if (E.isLeft(folded)) throw new Error(folded.left.message)
  return utf8Bytes(kindOf(FIRST).canonical(folded.right.state))
}

const verified = async (live: Uint8Array | undefined) => {
  const options = live === undefined ? {} : { live: { length: 2, bytes: live } }
  const report = await verifyLogs(logs([hsmLog(FIRST, events, options)]))
  if (E.isLeft(report)) throw new Error(report.left.message)
  return report.right
}

test('the live state is compared with a replay of the same number of records', async (t) => {
  const { same, compared, logs: verdicts } = await verified(await stateAfter(2))
  t.true(same && compared)
  t.deepEqual(
    verdicts.map((verdict) => [verdict.state, 'records' in verdict && verdict.records]),
    [['same', 2]],
  )
})

test('a mismatch reports the first byte that differs', async (t) => {
  const live = await stateAfter(2)
  live[7] = (live[7] ?? 0) ^ 1
  const { same, logs: verdicts } = await verified(live)
  t.false(same)
  t.deepEqual(
    verdicts.map((verdict) => verdict.state === 'different' && verdict.differsAt),
    [7],
  )
})

test('without a live state the log itself is checked', async (t) => {
  const { same, compared, logs: verdicts } = await verified(undefined)
  t.true(same)
  t.false(compared)
  t.deepEqual(
    verdicts.map(({ state }) => state),
    ['unchecked'],
  )
})
