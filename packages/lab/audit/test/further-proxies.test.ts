import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { useFacts } from '@hsmlab/client-proxy/key-uses'
import type { Action } from '../src/actions/action.ts'
import { countedActions } from '../src/actions/counted-actions.ts'
import { keyIndexIn } from '../src/keys/key-index.ts'
import { parseReference } from '../src/keys/reference.ts'
import type { LogSource } from '../src/logs/log-source.ts'
import { absentLog, serviceAway } from '../src/logs/out-of-reach.ts'
import { otherLogs } from '../src/provable/provable-logs.ts'
import { verifyRegion } from '../src/records/verify-region.ts'
import { regionClock } from '../src/replay/when.ts'
import { CLUSTER, logs, memoryLog } from './support/memory-logs.ts'

const usesLog = (log: string, program: string): LogSource => {
  const count = {
    minuteMicros: 60e6,
    clusterId: CLUSTER,
    handle: 7,
    user: 'user1',
    program,
    operation: 'sign',
    count: 3,
  } as const
  const events = [
    { type: 'CountingBegan', beyondAws: true },
    { type: 'KeyUsed', ...count },
  ] as const
  return memoryLog(
    log,
    events.map((event) => useFacts.encode({ at: 1, event })),
  )
}

const TWO = [usesLog('key-uses', 'near'), usesLog('key-uses-2', 'far')]

test('a key history includes the uses of every client proxy, and reports an unreachable proxy', async (t) => {
  const all = logs([...TWO, absentLog('key-uses-3', serviceAway)])
  const lines: Action[] = []
  const { broken } = await countedActions(all, await keyIndexIn(all), (action) => lines.push(action))
  t.deepEqual(
    lines.map(({ reference, through }) => `${reference} ${through}`),
    ['key-uses/0 near', 'key-uses-2/0 far'],
  )
  t.regex(broken[0]?.message ?? '', /^The service client-proxy-3 does not answer/)
})

test('the log of each client proxy is verified and proved separately', async (t) => {
  t.deepEqual(Object.keys((await verifyRegion(logs(TWO), regionClock([]))).verdicts), ['key-uses', 'key-uses-2'])
  const { log } = parseReference('key-uses-2/0') ?? {}
  const entries: string[] = []
  const provable = otherLogs(logs(TWO)).find(({ name }) => name === log)
  const read = await provable?.read((entry) => entries.push(Buffer.from(entry).toString()))
  t.true(read !== undefined && E.isRight(read))
  t.is(entries.length, 1)
  t.regex(entries[0] ?? '', /"program":"far"/)
})
