import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { startOperatorService } from '../src/programs/start-operator-service.ts'
import { startService } from '../src/runtime/start-service.ts'
import { auditSink } from '../src/services/audit-sink.ts'
import { clientProxy } from '../src/services/client-proxy.ts'
import { controller } from '../src/services/controller.ts'
import { hsmNode } from '../src/services/hsm-node.ts'
import { region } from '../src/services/region.ts'

type Environment = Readonly<Record<string, string>>

for (const [title, start] of Object.entries({
  'audit-sink': (environment: Environment) => startService(auditSink, environment),
  'client-proxy': (environment: Environment) => startService(clientProxy, environment),
  controller: (environment: Environment) => startService(controller, environment),
  'hsm-node-us-east-1a': (environment: Environment) =>
    startService(hsmNode, { ...environment, HSMLAB_ZONE: 'us-east-1a' }),
  region: (environment: Environment) => startService(region, environment),
})) {
  test(`${title} names a missing data folder or credentials file, and does not start`, async (t) => {
    t.deepEqual(await start({}), E.left('HSMLAB_DATA is not set'))
    t.deepEqual(
      await start({ HSMLAB_DATA: '/nowhere' }),
      E.left(`/nowhere/services/${title}/credentials.json is missing or damaged`),
    )
  })
}

test('an hsm-node reports a missing zone and does not start', async (t) => {
  t.deepEqual(await startService(hsmNode, { HSMLAB_DATA: '/nowhere' }), E.left('HSMLAB_ZONE is not set'))
})

const SETTINGS = {
  HSMLAB_DATA: '/nowhere',
  HSMLAB_CONTROLLER_URL: 'http://controller:4580',
  HSMLAB_ENDPOINT: 'http://127.0.0.1:4580',
}

for (const name of Object.keys(SETTINGS)) {
  test(`the operator reports a missing ${name} and does not start`, async (t) => {
    t.deepEqual(await startOperatorService({ ...SETTINGS, [name]: '' }), E.left(`${name} is not set`))
  })
}
