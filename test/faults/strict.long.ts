import { writeFile } from 'node:fs/promises'
import test from 'ava'
import { startOverNats } from '../support/nats.ts'
import { makeHome, up } from '../support/instance.ts'
import { wireSigners } from '../support/signers.ts'
import { requireTool } from '../support/tools.ts'
import { failuresInLostZone, javaProgram } from './strict-setup.ts'

test.serial('in strict mode over NATS, in-flight signatures in a lost zone fail', async (t) => {
  const instance = await startOverNats(t, '--strict')
  if (instance === undefined) return
  t.true((await instance.status()).strict)
  const failures = await failuresInLostZone(t, instance, await wireSigners(t, instance, 6))
  t.regex([...failures].join('\n'), /^.*CKR_DEVICE_ERROR.*$/)
})

test.serial('in strict mode, only an implicit JCE login is restored after a restart of hsmlab', async (t) => {
  const jar = requireTool(t, 'cloudhsm-jce.jar')
  if (jar === undefined) return
  const home = await makeHome(t)
  await writeFile(home.file('hsmlab.yaml'), 'strict: true\n')
  const first = await up(t, home)
  const explicit = javaProgram(t, jar, home.data)
  const implicit = javaProgram(t, jar, home.data, { HSM_USER: 'user1', HSM_PASSWORD: 'password1' })
  t.is(await explicit('provider', 'login', 'key'), 'done, done, done')
  t.is(await implicit('provider', 'key'), 'done, done')
  await first.stop()
  await up(t, home)
  t.is(await implicit('encrypt'), 'done')
  t.is(await explicit('encrypt', 'login', 'encrypt'), 'not logged in, done, done')
})
