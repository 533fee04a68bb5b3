import { join } from 'node:path'
import test from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { read, root } from '../support/repository.ts'
import { run } from '../support/run.ts'

test('without compilers, the check of C and Java says what it skips, fails only in CI, and is not cached', async (t) => {
  t.like(JSON.parse(read('turbo.json')), { tasks: { '//#check:native': { cache: false } } })
  for (const name of ['pkcs11-module', 'platform/adapter-postgres', 'jce-provider']) {
    const args = [join(root, 'packages', name, 'build.mjs'), '--check']
    const { status, stderr } = await run(NODE, args, { env: { PATH: root } })
    t.regex(stderr, /the sources of \S+ are not checked: there is no (C compiler|JDK)/)
    t.deepEqual([status, (await run(NODE, args, { env: { PATH: root, CI: 'true' } })).status], [0, 1])
  }
})
