import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { auditSink } from '@hsmlab/instance/services/audit-sink'
import { startService } from '@hsmlab/instance/start-service'

test('the service reports a missing data folder and does not start', async (t) => {
  t.deepEqual(await startService(auditSink, {}), E.left('HSMLAB_DATA is not set'))
})

test('the service names its missing credentials file and does not start', async (t) => {
  const started = await startService(auditSink, { HSMLAB_DATA: '/nowhere' })
  t.deepEqual(started, E.left('/nowhere/services/audit-sink/credentials.json is missing or damaged'))
})
