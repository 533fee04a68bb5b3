import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { clientProxy } from '@hsmlab/product/services/client-proxy'
import { startService } from '@hsmlab/product/services/start-service'

test('without its data folder it does not start, and says so', async (t) => {
  t.deepEqual(await startService(clientProxy, {}), E.left('HSMLAB_DATA is not set'))
})

test('without its credentials it does not start, and names the file', async (t) => {
  const started = await startService(clientProxy, { HSMLAB_DATA: '/nowhere' })
  t.deepEqual(started, E.left('/nowhere/services/client-proxy/credentials.json is missing or damaged'))
})
