import test from 'ava'
import { followPage } from '../support/page.ts'
import { startInstance } from '../support/instance.ts'

test('keytool keeps a key store in the HSM, and jarsigner signs with it', async (t) =>
  followPage(t, await startInstance(t, { permanent: true, args: ['--strict'] }), 'java', {
    tools: ['keytool', 'jarsigner', 'openssl'],
  }))
