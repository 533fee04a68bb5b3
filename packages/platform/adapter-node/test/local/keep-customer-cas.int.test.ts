import { existsSync } from 'node:fs'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as after } from 'node:timers/promises'
import test from 'ava'
import { memoryLogger } from '@hsmlab/ports/memory'
import { keepCustomerCas } from '../../src/local/keep-customer-cas.ts'

test('a certificate that cannot be saved is reported, and saved at the next change', async (t) => {
  const root = await mkdtemp(join(tmpdir(), 'hsmlab-ca-'))
  t.teardown(() => rm(root, { recursive: true, force: true }))
  await writeFile(join(root, 'clusters'), 'a file in the place of the folder')
  const clusters = { a: { clusterId: 'a', trustAnchor: 'certificate', phase: 'ACTIVE' } }
  const listeners: Array<() => void> = []
  const onChange = (listener: () => void) => {
    listeners.push(listener)
    return () => undefined
  }
  const logger = memoryLogger()
  keepCustomerCas({ state: () => ({ plane: { clusters } }), onChange }, root, logger)
  while (logger.lines.length === 0) await after(5)
  t.like(logger.lines, [{ level: 'warn', message: 'the CA certificate of a cluster could not be saved' }])

  await rm(join(root, 'clusters'))
  for (const listener of listeners) listener()
  const path = join(root, 'clusters', 'a', 'customerCA.crt')
  while (!existsSync(path)) await after(5)
  t.is(await readFile(path, 'utf8'), 'certificate')
})
