import { join } from 'node:path'
import test from 'ava'
import { PIN, startInstance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'
import { hasTools, toolOf } from '../support/tools.ts'

for (const args of [['--no-strict'], []]) {
  const isStrict = args.length === 0
  const title = `the jar has the guide's names, and ${isStrict ? 'has' : 'tolerates'} its known issues`
  test.serial(title, async (t) => {
    if (!hasTools(t, 'cloudhsm-jce.jar', 'openssl')) return
    const { data, folder } = await startInstance(t, { args })
    const request = 'req -x509 -subj /CN=root -noenc -keyout key -out root.crt -newkey ed25519'
    t.like(await run(toolOf(t, 'openssl'), request.split(' '), { cwd: folder }), { status: 0 })
    const program = ['-cp', toolOf(t, 'cloudhsm-jce.jar'), join(root, 'test/jce/CloudHsmGuide.java'), PIN, 'root.crt']
    const options = { cwd: folder, env: { ...process.env, HSMLAB_DATA: data } }
    const { status, text } = await run(toolOf(t, 'java'), ['-XX:TieredStopAtLevel=1', ...program], options)
    t.is(status, 0, text)
    const refused = (exception: string): string => (isStrict ? exception : 'works')
    t.deepEqual(text.trim().split('\n'), [
      'missing: []',
      `unwrap with IV 0: ${refused('InvalidKeyException')}`,
      'unwrap with IV 1: works',
      'GCM with 16000: works',
      `GCM with 16001: ${refused('IllegalBlockSizeException')}`,
      `the same alias: ${refused('KeyStoreException')}`,
      'a private key encrypts: KeyUsageException',
      'ML-DSA import: InvalidKeySpecException',
      'after the logout: AuthenticationException',
      'the token key after a new login: works',
      'the session key after a new login: InternalException',
    ])
  })
}
