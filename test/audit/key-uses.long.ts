import test from 'ava'
import { overNats, startNats } from '../support/nats.ts'
import { outlivesFaults } from './key-uses-setup.ts'

test.serial('counts survive kill -9, a full disk and a stop when each service has its own process', async (t) => {
  const server = await startNats(t)
  if (server !== undefined) await outlivesFaults(t, ...overNats(server))
})
