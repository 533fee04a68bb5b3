import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { hsmNode } from '@hsmlab/instance/services/hsm-node'
import { startService } from '@hsmlab/instance/start-service'

test('the service reports a missing data folder and does not start', async (t) => {
  t.deepEqual(await startService(hsmNode, {}), E.left('HSMLAB_DATA is not set'))
})

test('the service names its missing credentials file and does not start', async (t) => {
  const started = await startService(hsmNode, { HSMLAB_DATA: '/nowhere', HSMLAB_ZONE: 'us-east-1a' })
  t.deepEqual(started, E.left('/nowhere/services/hsm-node-us-east-1a/credentials.json is missing or damaged'))
})

test('the service reports a missing zone and does not start', async (t) => {
  t.deepEqual(await startService(hsmNode, { HSMLAB_DATA: '/nowhere' }), E.left('HSMLAB_ZONE is not set'))
})
