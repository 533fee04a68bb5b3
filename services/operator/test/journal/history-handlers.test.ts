import test from 'ava'
import { virtualClock } from '@hsmlab/ports/memory'
import { recordedFaults } from '../../src/journal/fault-records.ts'
import { historyHandlers } from '../../src/journal/history-handlers.ts'
import { memoryJournal } from '../../src/journal/journal.ts'

test("a fault through Docker has the caller's times, and ends with its connection at the latest", async (t) => {
  const clock = virtualClock()
  const journal = memoryJournal(clock)
  const { dockerFaultInjected, dockerFaultHealed } = historyHandlers(clock, journal)
  const closers: Array<() => void> = []
  const events = { emit: async () => true, onGone: (close: () => void) => void closers.push(close) }
  for (const fault of ['kill-az', 'pause-az', 'restart-az'] as const)
    await dockerFaultInjected({ fault: { fault, zone: 'us-east-1a' as never }, agoMillis: 300 }, events)
  const now = clock.wallMicros()
  t.like(recordedFaults(journal).active(), [{ id: 'd1', by: 'scenario', sinceMicros: now - 300_000 }, { id: 'd2' }])
  await dockerFaultHealed({ id: 'd1', agoMillis: 100 }, events)
  for (const close of closers) close()
  t.deepEqual(
    journal.history().faults.map(({ end, endedMicros }) => [end, endedMicros]),
    [
      ['healed', now - 100_000],
      ['abandoned', now],
      [undefined, now],
    ],
  )
  const next = historyHandlers(clock, journal)
  t.like(await next.dockerFaultInjected({ fault: { fault: 'feed-down' }, agoMillis: 0 }, events), {
    right: { id: 'd4' },
  })
})
