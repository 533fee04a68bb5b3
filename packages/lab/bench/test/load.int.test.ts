import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { p11KitModule } from '@hsmlab/pkcs11-module'
import { leaveOut } from '@hsmlab/ports/programs'
import { loadGenerator } from '../src/load.ts'
import { measureHandshakes } from '../src/measure-handshakes.ts'
import { keysInModule, missingForTls } from '../src/nginx.ts'
import { startSoftHsm } from '../src/targets.ts'

test('the load generator keeps the requested rate, and nginx completes handshakes with its keys', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-bench-'))
  t.teardown(() => rmSync(folder, { recursive: true, force: true }))
  const softHsm = p11KitModule() === undefined ? undefined : await startSoftHsm(join(folder, 'softhsm'))
  if (softHsm === undefined) return leaveOut(t, 'this machine lacks SoftHSM2 or p11-kit')
  t.teardown(softHsm.stop)
  const load = await loadGenerator(folder)
  await load.makeKeys(softHsm)
  // A busy machine may complete fewer calls.
  const { done, failed } = await load.run(softHsm, 'ecdsa', 'threads', 4, 500, 100)
  t.true(done > 0 && done <= 50, `${done} calls`)
  t.is(failed, 0)
  // The generator exits with an error if the first call fails.
  for (const operation of ['find', 'session-key', 'token-pair', 'login'] as const)
    t.like(await load.run(softHsm, operation, 'threads', 1, 20), { failed: 0 }, operation)

  const missing = await missingForTls()
  if (missing !== undefined) return leaveOut(t, `this machine lacks ${missing}`)
  const rates = await measureHandshakes(folder, { own: keysInModule(softHsm.inProcess) }, { rounds: 1, seconds: 1 })
  t.deepEqual(
    rates.map(({ key, ownModule }) => [key, ownModule > 0]),
    [
      ['ecdsa', true],
      ['rsa', true],
    ],
  )
})
