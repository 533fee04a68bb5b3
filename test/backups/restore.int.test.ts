import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { localJourney } from './journey.ts'

test('a deleted key pair returns, and a replaced cluster returns from its final backup', async (t) => {
  await localJourney(t, await startInstance(t))
})
