import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { LogSource } from '../../src/logs/log-source.ts'
import { momentOf } from '../../src/replay/history-point.ts'

test('a position is refused if its record cannot be decoded', async (t) => {
  const source: LogSource = {
    log: 'controller',
    live: undefined,
    read: async (_length, visit) => E.right(void visit(1, Uint8Array.of(0))),
  }
  const place = { _tag: 'position', log: 'controller', length: 1 } as const
  t.like(await momentOf({ isRunning: false, sources: [source] }, place), { left: { code: 'FactUnreadable' } })
})
