import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { startInstance } from '../support/instance.ts'
import { root } from '../support/repository.ts'
import { run } from '../support/run.ts'

const PROGRAM = `import client from '${pathToFileURL(join(root, 'packages/node-client/dist/bundle/client.cjs')).href}';
const hsm = await client.connect({ username: 'user1', password: 'password1' });
const key = (await hsm.findKeys('orders'))[0] ?? (await hsm.generateKey('HMAC', { label: 'orders' }));
await hsm.sign(key, 'HMAC-SHA256', 'order');
await hsm.close(); // /secret`

test('hsmlab/client reports its script, but never inline code or an argument', async (t) => {
  const instance = await startInstance(t)
  await writeFile(instance.file('orders.mjs'), PROGRAM)
  for (const args of [
    ['--eval', PROGRAM, 'secret'],
    ['--entry-url', `data:text/javascript,${PROGRAM}`],
    ['--entry-url', './orders.mjs?secret'],
    ['--conditions', 'secret', 'orders.mjs', 'secret'],
  ]) {
    const { status, text } = await run(NODE, args, { cwd: instance.folder, env: { HSMLAB_DATA: instance.data } })
    t.is(status, 0, text)
  }
  const { text } = await instance.hsmlab('audit', 'key', 'orders')
  t.regex(text, /node +sign +3 .*orders\.mjs +sign +1 |orders\.mjs +sign +1 .*node +sign +3 /s)
  t.notRegex(text, /secret$|secret +sign/m)
})
