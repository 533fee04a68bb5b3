import test from 'ava'
import { filesUnder, read } from '../support/repository.ts'
import { hasTools } from '../support/tools.ts'
import { copyService, SERVICE } from './service-setup.ts'

test('the Node service passes its type check and its own tests', async (t) => {
  if (!hasTools(t, 'npm', 'pkcs11js', 'jose')) return
  const { status, text } = await (await copyService(t)).type('npm test')
  t.is(status, 0, text)
  t.regex(text, /\bpass [1-9]\d\n.*\bfail 0\n/)
})

test('the code that the Node service deploys does not mention hsmlab', (t) => {
  const deployed = [...filesUnder(`${SERVICE}/src`), ...['Dockerfile', 'start.sh'].map((name) => `${SERVICE}/${name}`)]
  t.true(deployed.length > 2)
  for (const path of deployed) t.notRegex(read(path), /hsmlab/i, path)
})
