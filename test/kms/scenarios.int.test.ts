import { join } from 'node:path'
import test from 'ava'
import { makeHome } from '../support/instance.ts'
import { root } from '../support/repository.ts'

test('a scenario breaks a KMS custom key store and verifies that it recovers', async (t) => {
  const home = await makeHome(t)
  const file = join(root, 'chaos/kms-user-missing.yaml')
  const { status, text } = await home.hsmlab('chaos', 'run', file, '--fresh', '--report', home.folder)
  t.is(status, 0, text)
  t.regex(text, /connect-key-store: USER_NOT_FOUND/)
})
