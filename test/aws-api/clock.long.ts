import test from 'ava'
import { startOverNats } from '../support/nats.ts'
import { DAY_MILLIS, type Forward, isInOrder } from './clock-setup.ts'

test('over NATS, clock forward runs the work that becomes due', async (t) => {
  const instance = await startOverNats(t)
  if (instance === undefined) return
  const { isComplete, aheadMillis, work } = await instance.asked<Forward>('clock', 'forward', '1d')
  t.true(isComplete)
  t.true(aheadMillis > 0.9 * DAY_MILLIS)
  t.regex(work[0]?.text ?? '', /was backed up/)
  isInOrder(t, work)
})
