import { join } from 'node:path'
import test from 'ava'
import { ownProgram } from '@hsmlab/ports/programs'
import { PIN, startInstance } from '../support/instance.ts'
import { ownAddress } from '../support/network.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { makeReference } from './keys.ts'

test.serial(
  'the engine and the provider start and sign on 32 KiB of stack, over the socket and over TLS',
  async (t) => {
    if (!hasTools(t, 'libcloudhsm_openssl_engine.so', 'libcloudhsm_openssl_provider.so', 'openssl', 'python3')) return
    const address = ownAddress()
    // Debian 12's OpenSSL is too old for AWS's provider. The clients are configured one after another.
    const home = await startInstance(t, {
      args: ['--listen', address, '--allow-rule', 'provider-openssl,client-address,cluster-ca'],
    })
    const client = home.file('client')
    t.like(await home.hsmlab('install-client', '--prefix', client), { status: 0 })
    for (const kind of ['rsa', 'ec'] as const) await makeReference(t, home, kind, kind)
    const libraries = { OPENSSL_ENGINES: join(client, 'engines'), OPENSSL_MODULES: join(client, 'lib') }
    const remote = { ...libraries, PATH: process.env['PATH'], CLOUDHSM_PIN: PIN }
    for (const [library, tool] of [
      ['engine', 'configure-dyn'],
      ['provider', 'configure-openssl-provider'],
    ] as const) {
      const signs = async (env: NodeJS.ProcessEnv): Promise<void> => {
        const args = ['-B', join(root, 'test/openssl/small_stack.py'), library, 'rsa.key', 'ec.key']
        t.like(
          await run(toolOf(t, 'python3'), args, { cwd: home.folder, env }),
          { status: 0, text: 'rsa.key signs\nec.key signs\n' },
          library,
        )
      }
      await signs({ ...remote, HSMLAB_DATA: home.data })
      const options = ['-a', address, '--hsm-ca-cert', join(home.data, 'customerCA.crt')]
      t.like(await run(ownProgram(join(client, 'bin', tool)), options, { cwd: home.folder, env: remote }), {
        status: 0,
      })
      await signs(remote)
    }
  },
)
