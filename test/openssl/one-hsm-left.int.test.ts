import { symlink } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { PIN, startInstance } from '../support/instance.ts'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'
import { makeReference } from './keys.ts'

test.serial(
  'with one HSM left, the provider signs with a kept key, but not in a child or after a new load',
  async (t) => {
    if (!hasTools(t, 'libcloudhsm_openssl_provider.so', 'openssl', 'python3')) return
    // Debian 12's OpenSSL is too old for AWS's provider.
    const instance = await startInstance(t, { args: ['--allow-rule', 'provider-openssl'] })
    await makeReference(t, instance, 'ec', 'ec')
    await symlink(toolOf(t, 'libcloudhsm_openssl_provider.so'), instance.file('cloudhsm.so'))
    const outage = `${PROGRAMS_ON_PATH}; hsmlab chaos kill-az us-east-1a >&2 && hsmlab chaos kill-az us-east-1b >&2`
    const args = ['-B', join(root, 'test/openssl/kept_key.py'), instance.file('ec.key'), outage]
    const env = { ...instance.env, HSMLAB_DATA: instance.data, OPENSSL_MODULES: instance.folder, CLOUDHSM_PIN: PIN }
    const { stdout, stderr } = await run(toolOf(t, 'python3'), args, { env })
    t.is(stdout.toString(), 'before signs\nchild fails\nreloaded fails\nkept signs\n', stderr)
    t.regex(stderr, /does not meet the availability requirements/)
  },
)
