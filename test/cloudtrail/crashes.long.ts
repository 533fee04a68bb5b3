import test from 'ava'
import { overNats, startOverNats } from '../support/nats.ts'
import { recoversEachLog } from './crashes-setup.ts'

test('the events of changes are recovered over NATS, where the controller is another process', async (t) => {
  const home = await startOverNats(t)
  if (home !== undefined) await recoversEachLog(t, home, overNats(home.server))
})
