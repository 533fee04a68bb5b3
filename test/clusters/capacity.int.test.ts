import test from 'ava'
import { startInstance } from '../support/instance.ts'
import { throttles } from './capacity-setup.ts'

test.serial('an HSM with the capacity of hsm2m.medium throttles requests above its rate', async (t) => {
  await throttles(t, await startInstance(t, { args: ['--capacity', 'hsm2m.medium'] }))
})
