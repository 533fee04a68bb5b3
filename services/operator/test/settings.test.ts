import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { startOperatorService } from '../src/start-operator-service.ts'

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
