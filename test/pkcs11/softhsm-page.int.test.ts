import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { PIN, startInstance } from '../support/instance.ts'
import { read, root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'

const SCRIPT = join(root, 'test/pkcs11/softhsm-rules.py')

test('SoftHSM accepts each call of "Coming from SoftHSM", and hsmlab returns the value that the page gives', async (t) => {
  if (!hasTools(t, 'pytest with PyKCS11', 'softhsm2-util', 'libsofthsm2.so', 'libhsmlab_pkcs11.so')) return
  const documented = [...read('docs/testing/softhsm.md').matchAll(/\| (CKR_\w+) +\|/g)].map(([, code]) => code)
  const instance = await startInstance(t, { args: ['--strict'] })
  const env = { ...instance.env, SOFTHSM2_CONF: instance.file('softhsm.conf') }
  await writeFile(env.SOFTHSM2_CONF, `directories.tokendir = ${instance.folder}\n`)
  const token = ['--init-token', '--free', '--label', 'tests', '--pin', '1234', '--so-pin', '5678']
  t.is((await run(toolOf(t, 'softhsm2-util'), token, { env })).status, 0)
  const returned = async (...args: ReadonlyArray<string>) => {
    const { status, stdout, text } = await run(toolOf(t, 'pytest with PyKCS11'), [SCRIPT, ...args], { env })
    t.is(status, 0, text)
    return stdout.toString().trim().split('\n')
  }
  t.deepEqual(await returned(toolOf(t, 'libhsmlab_pkcs11.so'), PIN, 'admin:password1'), documented)
  t.deepEqual(
    await returned(toolOf(t, 'libsofthsm2.so'), '1234', '5678'),
    documented.map(() => 'CKR_OK'),
  )
})
