import { readFileSync } from 'node:fs'
import test from 'ava'
import { utf8Bytes } from '@hsmlab/base'
import { disruptionsAt, NO_FAULT_RECORD } from '../../src/replay/fault-history.ts'
import { listing } from '../support/listing.ts'
import { logs, memoryLog } from '../support/memory-logs.ts'
import { DAMAGE } from '../support/results.ts'

const GOLDEN = readFileSync(new URL('../../../../../services/operator/test/golden/v1.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => utf8Bytes(line))

const at = async (seconds: number, all = logs([memoryLog('operator', GOLDEN)])) => {
  const { faults, outages, unknown } = await disruptionsAt(all, (1_797_500_000 + seconds) * 1e6)
  return [...faults.map(({ id }) => id), ...outages.map(({ summary }) => summary), ...(unknown ? [unknown.reason] : [])]
}

test('a moment has the faults and outages that include it, or says why they are unknown', async (t) => {
  t.deepEqual(await Promise.all([-1, 0.5, 1, 2.5, 4.5, 5, 6, 10, 18, 25, 32, 38].map((seconds) => at(seconds))), [
    ['no-record'],
    [],
    ['f1'],
    ['f1', 'hsm-node-us-east-1b is down'],
    ['hsm-node-us-east-1b does not answer'],
    [],
    ['f2'],
    ['not-observed'],
    [],
    ['not-observed'],
    ['records-lost'],
    ['not-observed'],
  ])
})

test('the time after the last record is observed only by a running instance', async (t) => {
  const stopped = { ...logs([memoryLog('operator', GOLDEN.slice(0, 2))]), isRunning: false }
  t.deepEqual(await at(9, stopped), ['f1', 'not-observed'])
  t.deepEqual(await at(9, { ...stopped, isRunning: true }), ['f1'])
})

test('a missing or damaged log is never reported as a time without faults', async (t) => {
  const damaged = { log: 'operator', live: undefined, read: async () => ({ _tag: 'Left', left: DAMAGE }) as const }
  t.deepEqual([await at(1, logs([])), await at(1, logs([damaged]))], [['no-record'], ['unreadable']])
  t.deepEqual((await listing(logs([]))).notes, [NO_FAULT_RECORD])
})
