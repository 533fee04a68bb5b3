import test from 'ava'
import { startOverNats } from '../support/nats.ts'
import { firesAndClears } from './alarms-setup.ts'

test('over NATS an alarm fires and clears too', async (t) => {
  const product = await startOverNats(t)
  if (product !== undefined) await firesAndClears(t, product)
})
