import test from 'ava'
import { makeHome, up } from '../support/instance.ts'
import { requireTool } from '../support/tools.ts'
import { javaProgram } from './strict-setup.ts'

test.serial('only an implicit JCE login is restored after a restart of hsmlab', async (t) => {
  const jar = requireTool(t, 'cloudhsm-jce.jar')
  if (jar === undefined) return
  const home = await makeHome(t)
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
