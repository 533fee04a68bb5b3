import { join } from 'node:path'
import test from 'ava'
import { followPage } from '../support/page.ts'
import { startInstance } from '../support/instance.ts'
import { root } from '../support/repository.ts'

test('a database stores its master key in the HSM, rotates it, and finds it after a full outage', async (t) => {
  const instance = await startInstance(t, { permanent: true, args: ['--strict'] })
  const preparation = `export HSMLAB_STRICT=true; cp '${join(root, 'docs/recipes/oracle-tde.c')}' .`
  await followPage(t, instance, 'oracle-tde', { tools: ['cc', 'pkcs11.h', 'openssl'], ports: [4580], preparation })
})
