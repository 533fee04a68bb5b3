import test from 'ava'
import { startOverNats } from '../support/nats.ts'
import { firesAndClears } from './alarms-setup.ts'

test('over NATS an alarm fires and clears too', async (t) => {
  const instance = await startOverNats(t)
  if (instance !== undefined) await firesAndClears(t, instance)
})
