import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { auditSink } from '@hsmlab/product/services/audit-sink'
import { startService } from '@hsmlab/product/services/start-service'

test('without its data folder it does not start, and says so', async (t) => {
  t.deepEqual(await startService(auditSink, {}), E.left('HSMLAB_DATA is not set'))
})

test('without its credentials it does not start, and names the file', async (t) => {
  const started = await startService(auditSink, { HSMLAB_DATA: '/nowhere' })
  t.deepEqual(started, E.left('/nowhere/services/audit-sink/credentials.json is missing or damaged'))
})
