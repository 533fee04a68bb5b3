import { symlink } from 'node:fs/promises'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { javaProgram } from '../faults/strict-setup.ts'
import { makeReference } from '../openssl/keys.ts'
import { succeeds } from '../support/cluster.ts'
import { type Instance, PIN } from '../support/instance.ts'
import { ownAddress, remotePrograms } from '../support/network.ts'
import { PROGRAMS_ON_PATH } from '../support/on-path.ts'
import { openPrompt } from '../support/prompt.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { hasTools, MODULES, requireTool, toolOf } from '../support/tools.ts'

const address = ownAddress()
// Debian 12's OpenSSL is too old for AWS's provider.
const shared = shareInstance(test, { args: ['--listen', address, '--allow-rule', 'provider-openssl'] })

const withCheckpoint = async (t: ExecutionContext): Promise<Instance> => {
  const instance = await shared()
  await succeeds(t, instance, 'checkpoint')
  return instance
}
const reset = (t: ExecutionContext, instance: Instance) => succeeds(t, instance, 'reset', '--to-checkpoint')

const checkLogins = async (t: ExecutionContext, module: string, env: NodeJS.ProcessEnv): Promise<void> => {
  const python = toolOf(t, 'pytest with PyKCS11')
  const { stdout, stderr } = await run(python, [join(root, 'test/reset/logins.py'), module], { env })
  const fresh = 'logged in before: False'
  const lines = [
    [fresh, fresh, 'old session: CKR_SESSION_HANDLE_INVALID'],
    ['old session first: CKR_SESSION_HANDLE_INVALID', fresh],
    ['the held call has returned', fresh],
  ]
  t.deepEqual(stdout.toString().trim().split('\n'), lines.flat(), stderr)
}

for (const name of MODULES) {
  test.serial(`with ${name}, a reset ends sessions and the login, and the next login succeeds`, async (t) => {
    if (!hasTools(t, name, 'pytest with PyKCS11')) return
    await checkLogins(t, toolOf(t, name), (await withCheckpoint(t)).env)
  })
}

test.serial('over the network, a reset ends sessions and the login, and the next login succeeds', async (t) => {
  if (!hasTools(t, 'pytest with PyKCS11')) return
  const instance = await withCheckpoint(t)
  const remote = await remotePrograms(t, instance, address)
  if (remote === undefined) return
  const { HSMLAB_API_URL, HSMLAB_API_TOKEN } = instance.env
  await checkLogins(t, remote.module, {
    ...process.env,
    HSMLAB_API_URL,
    HSMLAB_API_TOKEN,
    HSMLAB_DATA: remote.home.data,
  })
})

test.serial('a reset ends an explicit login of the JCE provider, and an implicit one is repeated', async (t) => {
  const jar = requireTool(t, 'cloudhsm-jce.jar')
  if (jar === undefined) return
  const instance = await shared()
  const explicit = javaProgram(t, jar, instance.data)
  const implicit = javaProgram(t, jar, instance.data, { HSM_USER: 'user1', HSM_PASSWORD: 'password1' })
  t.is(await explicit('provider', 'login', 'key'), 'done, done, done')
  t.is(await implicit('provider', 'key'), 'done, done')
  await withCheckpoint(t)
  for (const probe of ['search', 'encrypt']) {
    await reset(t, instance)
    t.is(await explicit(probe, 'login', 'encrypt'), 'not logged in, done, done')
    t.is(await implicit(probe), 'done')
  }
  await reset(t, instance)
  t.is(await explicit('login', 'encrypt'), 'done, done')
})

test.serial('the OpenSSL provider signs at its first attempt after a reset', async (t) => {
  if (!hasTools(t, 'libcloudhsm_openssl_provider.so', 'openssl', 'python3')) return
  const instance = await shared()
  await makeReference(t, instance, 'ec', 'ec')
  await withCheckpoint(t)
  await symlink(toolOf(t, 'libcloudhsm_openssl_provider.so'), instance.file('cloudhsm.so'))
  const command = `${PROGRAMS_ON_PATH}; hsmlab reset --to-checkpoint >&2`
  const args = [join(root, 'test/openssl/kept_key.py'), instance.file('ec.key'), command]
  const env = { ...instance.env, HSMLAB_DATA: instance.data, OPENSSL_MODULES: instance.folder, CLOUDHSM_PIN: PIN }
  const { stdout, stderr } = await run(toolOf(t, 'python3'), args, { env })
  t.is(stdout.toString(), 'before signs\nchild signs\nreloaded signs\nkept signs\n', stderr)
})

test.serial('a reset logs an interactive cloudhsm-cli out, and its next login succeeds', async (t) => {
  const instance = await withCheckpoint(t)
  const prompt = await openPrompt(t, instance)
  if (prompt === undefined) return
  const login = () => prompt.run('login --username user1 --role crypto-user', ['Enter password: ', 'password1'])
  t.like(await login(), { error_code: 0 })
  await reset(t, instance)
  t.like(await login(), { error_code: 0 })
  await reset(t, instance)
  t.regex(
    JSON.stringify(await prompt.run('key generate-symmetric aes --label new --key-length-bytes 32')),
    /"error_code":1.*Only crypto users/,
  )
})
