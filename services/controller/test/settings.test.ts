import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { controller } from '@hsmlab/instance/services/controller'
import { startService } from '@hsmlab/instance/start-service'

test('the service reports a missing data folder and does not start', async (t) => {
  t.deepEqual(await startService(controller, {}), E.left('HSMLAB_DATA is not set'))
})

test('the service names its missing credentials file and does not start', async (t) => {
  const started = await startService(controller, { HSMLAB_DATA: '/nowhere' })
  t.deepEqual(started, E.left('/nowhere/services/controller/credentials.json is missing or damaged'))
})
