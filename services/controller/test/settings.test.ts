import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { controller } from '@hsmlab/product/services/controller'
import { startService } from '@hsmlab/product/services/start-service'

test('without its data folder it does not start, and says so', async (t) => {
  t.deepEqual(await startService(controller, {}), E.left('HSMLAB_DATA is not set'))
})

test('without its credentials it does not start, and names the file', async (t) => {
  const started = await startService(controller, { HSMLAB_DATA: '/nowhere' })
  t.deepEqual(started, E.left('/nowhere/services/controller/credentials.json is missing or damaged'))
})
