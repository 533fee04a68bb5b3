import { verify } from 'node:crypto'
import { readFile, symlink, writeFile } from 'node:fs/promises'
import test from 'ava'
import { connect } from '@hsmlab/node-client'
import { makeHome, startInstance } from '../support/instance.ts'
import { optionalTool } from '../support/tools.ts'
import { guideProject, guideText } from './guide-setup.ts'

const commandWith = (text: string): string =>
  guideText()
    .split('\n')
    .find((line) => line.startsWith('$ ') && line.includes(text))
    ?.slice(2) ?? 'false'

test.serial('the recipe with pkcs11js signs in strict mode', async (t) => {
  const binding = optionalTool(t, 'pkcs11js')
  if (binding === undefined) return
  const instance = await startInstance(t, { args: ['--strict'] })
  const type = await guideProject(instance)
  await symlink(binding, instance.file('node_modules/pkcs11js'))
  const recipe = ['hsm.mts', 'hsmlab env', 'ships.mjs'].map(commandWith).join('\n')
  t.regex((await type(recipe)).text, /has no key with the label orders/)
  t.is((await type('node first.mjs')).text, 'true\n')
  const { status, stdout, text } = await type(recipe)
  t.is(status, 0, text)

  const hsm = await connect({ username: 'user1', password: 'password1', socket: instance.ready.pkcs11Socket })
  t.teardown(hsm.close)
  const key = await hsm.getPublicKey((await hsm.findKeys('orders', { type: 'public' }))[0]!)
  t.true(
    verify(
      'sha256',
      Buffer.from('order 3'),
      { key, dsaEncoding: 'ieee-p1363' },
      Buffer.from(stdout.toString().trim(), 'hex'),
    ),
  )
})

const CARELESS = `import { connect } from 'hsmlab/client'
const hsm = await connect({ username: 'user1', password: 'password1' })
const [key] = await hsm.findKeys('orders', { type: 'private' })
await hsm.sign(key, 'ECDSA-SHA256', 'order 2')`

test.serial('the search and an incident report a program without retries', async (t) => {
  const home = await makeHome(t)
  const type = await guideProject(home)
  await writeFile(home.file('careless.mjs'), CARELESS)
  const findings = {
    'explore --only error --only C_Sign': /\(fails\/pkcs11-retry\/C_Sign\)/,
    'run hsm-restarts':
      /Cause: C_Sign returned CKR_DEVICE_ERROR[^]*careless\.mjs:4[^]*\(fails\/incident\/hsm-restarts\)/,
  }
  for (const [command, finding] of Object.entries(findings)) {
    const { status, text } = await type(`hsmlab chaos ${command} --setup 'node first.mjs' -- node careless.mjs`)
    t.is(status, 1, text)
    t.regex(text, finding)
  }
  t.regex(await readFile(home.file('hsmlab-reports/explore.html'), 'utf8'), /careless\.mjs/)
})

test.serial("the guide's server passes the search and the incidents", async (t) => {
  const type = await guideProject(await makeHome(t))
  const search = await type(commandWith('chaos explore'))
  t.is(search.status, 0, search.text)
  t.log(search.stdout.toString())
  const { status, text } = await type(commandWith('chaos run incidents'))
  t.is(status, 0, text)
  // The server generates no key, and has no configured address.
  t.regex(text, /10 incidents: 8 survived, 0 failed, 2 not hit/)
  t.regex(text, /^All connections break between two calls +survived/m)
  t.regex(text, /^Only one HSM is left +survived/m)
})

test.serial('a server that connects again after a lost call fails while one HSM is left', async (t) => {
  const home = await makeHome(t)
  const type = await guideProject(home)
  const helper = await readFile(home.file('with-key.mjs'), 'utf8')
  // Fewer attempts shorten the run.
  const reconnecting = helper.replace("['login',", "['call', 'login',").replace('attempt === 7', 'attempt === 2')
  await writeFile(home.file('with-key.mjs'), reconnecting)
  const command = commandWith('chaos run incidents').replace('incidents', 'one-hsm-left --timeout 3s')
  const { status, text } = await type(command)
  t.is(status, 1, text)
  t.regex(text, /no-recovery\/incident\/one-hsm-left:until-healed/)
})

const CAREFUL = `import { withKey } from './with-key.mjs'
await withKey('orders', (hsm, key) => hsm.sign(key, 'ECDSA-SHA256', 'order 2'))`

test.serial("a command with the guide's helper passes the search and the incidents", async (t) => {
  const home = await makeHome(t)
  const type = await guideProject(home)
  await writeFile(home.file('careful.mjs'), CAREFUL)
  const search = await type("hsmlab chaos explore --setup 'node first.mjs' -- node careful.mjs")
  t.is(search.status, 0, search.text)
  const incidents = await type("hsmlab chaos run incidents --setup 'node first.mjs' -- node careful.mjs")
  t.regex(incidents.text, /10 incidents: 6 survived, 0 failed, 4 not hit/)
})
