import { once } from 'node:events'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { startCluster } from '@hsmlab/testing'
import { bin, startInstance } from '../support/instance.ts'
import { launch, run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'

test('the module of a test kit reaches its own instance, although the environment names another', async (t) => {
  if (!hasTools(t, 'pkcs11-tool')) return
  const other = await startInstance(t)
  const cluster = await startCluster()
  t.teardown(cluster.stop)
  const temporary = launch(NODE, [bin('hsmlab'), 'temporary'], { env: other.env })
  t.teardown(() => void temporary.stdin.end())
  const variables = JSON.parse(String(await once(temporary.stdout, 'data'))) as Record<string, string>
  const modules = [cluster.pkcs11Module, variables['HSMLAB_PKCS11_MODULE'], other.env['HSMLAB_PKCS11_MODULE']]
  const call = (module = '', ...args: ReadonlyArray<string>) =>
    run(toolOf(t, 'pkcs11-tool'), ['--module', module, '-l', '-p', cluster.pin, ...args], { env: other.env })
  for (const [at, module] of modules.entries())
    await call(module, '--keygen', '--private', '--sensitive', '--key-type', 'AES:32', '--label', `key-${at}`)
  for (const [at, module] of modules.entries())
    t.deepEqual((await call(module, '-O')).text.match(/key-\d/g), [`key-${at}`])
})
