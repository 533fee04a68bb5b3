import { once } from 'node:events'
import test from 'ava'
import { NODE, spawn } from '@hsmlab/ports/programs'

const MODULE = new URL('../../src/openssl/okp-keys.ts', import.meta.url).href

/** The garbage has varying sizes, so that collections happen at every point of a generation. */
const PROGRAM = `
const { generate } = (await import(${JSON.stringify(MODULE)})).opensslX25519()
for (let count = 0; count < 10_000; count += 1) [generate(), new Array(count % 97).fill('x')]
`

test('generating keys does not deadlock when garbage is collected often', async (t) => {
  const child = spawn(NODE, ['--max-semi-space-size=1', '--input-type=module', '--eval', PROGRAM], {
    stdio: 'inherit',
    timeout: 120_000,
    killSignal: 'SIGKILL',
  })
  t.deepEqual(await once(child, 'exit'), [0, null])
})
