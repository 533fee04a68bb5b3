import { copyFile } from 'node:fs/promises'
import { join } from 'node:path'
import test from 'ava'
import { ownProgram } from '@hsmlab/ports/programs'
import { registerProvider } from '../support/java-security.ts'
import { ownAddress } from '../support/network.ts'
import { followPage } from '../support/page.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { shareInstance } from '../support/shared-instance.ts'
import { toolOf } from '../support/tools.ts'

const address = ownAddress()
const instance = shareInstance(test, { permanent: true, args: ['--strict', '--listen', address] })

const sourceOf = (name: string): string => join(root, 'test/jce', `${name}.java`)

test.serial("keytool, jarsigner and a TLS server use a key store of CloudHSM, as in AWS's guide", async (t) => {
  const home = await instance()
  const tools = ['cloudhsm-jce.jar', 'keytool', 'jarsigner'] as const
  if (!(await followPage(t, home, 'cloudhsm-java', { tools }))) return
  const folder = join(home.data, 'page-cloudhsm-java')
  await copyFile(join(home.data, 'customerCA.crt'), join(folder, 'client/etc/customerCA.crt'))
  t.is((await run(ownProgram(join(folder, 'client/bin/configure-jce')), ['-a', address])).status, 0)
  const env = { ...process.env, HSMLAB_DATA: '', HSM_USER: 'user1', HSM_PASSWORD: 'password1' }
  const java = [await registerProvider(home), '-cp', join(folder, 'client/java/*')]
  const args = [...java, sourceOf('CloudHsmServer'), join(folder, 'site.store')]
  const { status, text } = await run(toolOf(t, 'java'), [...args, 'changeit', 'site'], { env })
  t.is(status, 0, text)
  t.deepEqual(text.trim().split('\n'), ['TLSv1.2: 42', 'TLSv1.3: 42'])
})
