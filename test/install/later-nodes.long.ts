import test from 'ava'
import { ADMIN, bin, makeHome, USER1 } from '../support/instance.ts'
import { run } from '../support/run.ts'
import { requireTool } from '../support/tools.ts'

// The workflow runs all tests under Node 20 and 24.
test('Node 26 runs hsmlab, also on data written under an earlier Node', async (t) => {
  const node = requireTool(t, 'node 26')
  if (node === undefined) return
  const home = await makeHome(t)
  t.teardown(() => home.hsmlab('down'))
  const args = ['up', '--detach', '--port', '0', '--data', home.data]
  t.is((await home.hsmlab(...args)).status, 0)
  const pair = ['key', 'generate-asymmetric-pair', 'ec', '--curve', 'secp256r1', '--public-label', 'verifies']
  t.is(
    (await home.cloudhsmCli(USER1, ...pair, '--private-label', 'signs', '--private-attributes', 'sign=true')).status,
    0,
  )
  await home.hsmlab('down')

  const env = { ...process.env, HSMLAB_DATA: home.data, CLOUDHSM_ROLE: USER1.role, CLOUDHSM_PIN: USER1.pin }
  const by = async (name: 'hsmlab' | 'cloudhsm-cli', ...commandArgs: ReadonlyArray<string>): Promise<string> => {
    const { status, text } = await run(node, [bin(name), ...commandArgs], { cwd: home.folder, env })
    t.is(status, 0, text)
    return text
  }
  await by('hsmlab', ...args)
  const message = Buffer.from('written before').toString('base64')
  const sign = ['crypto', 'sign', 'ecdsa', '--key-filter', 'attr.label=signs', '--hash-function', 'sha256']
  const signed = await by('cloudhsm-cli', ...sign, '--data', message)
  t.regex(signed, /"signature"/)
  t.is((await home.cloudhsmCli(ADMIN, 'user', 'list')).status, 0)
  t.regex(await by('hsmlab', 'replay', '--verify', '--json'), /"same": ?true/)
  await by('hsmlab', 'down')
  // Every fortieth seed uses real cryptography.
  await by('hsmlab', 'simulate', '--seed', '40', '--runs', '1')
  await by('hsmlab', 'up', '--detach', '--port', '0', '--data', home.file('new'))
  await by('hsmlab', 'down', '--data', home.file('new'))
})
