import { fc, testProp } from '@fast-check/ava'
import { headers } from '@nats-io/transport-node'
import { readRun, runHeader } from '../src/feed/run-header.ts'

testProp('a run header survives a round trip', [fc.maxSafeNat(), fc.maxSafeNat()], (t, a, b) => {
  const run = { from: Math.min(a, b), to: Math.max(a, b) }
  t.deepEqual(readRun(runHeader(run)), run)
})

testProp(
  'an invalid header is read as no run, without throwing',
  [fc.oneof(fc.string(), fc.stringMatching(/^[-0-9]{0,40}$/))],
  (t, text) => {
    const garbage = headers()
    try {
      garbage.set('Hsmlab-Run', text)
    } catch {
      // The client itself refuses line breaks.
    }
    const run = readRun(garbage)
    t.true(run === undefined || `${run.from}-${run.to}` === text.trim())
  },
)
