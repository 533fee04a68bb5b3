import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import type { InstanceFile } from '@hsmlab/operator-api'
import { nearestDataDirectory, readInstanceFile, removeInstanceFile, writeInstanceFile } from '../../src/local/index.ts'

const folder = (context: ExecutionContext): string => {
  const created = mkdtempSync(join(tmpdir(), 'hsmlab-instance-'))
  context.teardown(() => rmSync(created, { recursive: true, force: true }))
  return created
}

const instance: InstanceFile = {
  version: 1,
  pid: 17,
  controlSocket: '/x/control.sock',
  clientSocket: '/x/client.sock',
  pkcs11Socket: '/x/pkcs11.sock',
  endpoint: 'http://127.0.0.1:4580',
  region: 'us-east-1',
}

test('the instance file can be read until the instance stops', async (t) => {
  const data = folder(t)
  t.is(await readInstanceFile(data), undefined)
  await writeInstanceFile(data, instance)
  t.deepEqual(readdirSync(data), ['instance.json'])
  t.deepEqual(await readInstanceFile(data), instance)
  await removeInstanceFile(data)
  await removeInstanceFile(data)
  t.is(await readInstanceFile(data), undefined)
})

test('an unreadable instance file is treated as missing', async (t) => {
  const data = folder(t)
  writeFileSync(join(data, 'instance.json'), '{"version":2}')
  t.is(await readInstanceFile(data), undefined)
  writeFileSync(join(data, 'instance.json'), '{')
  t.is(await readInstanceFile(data), undefined)
})

test('the data folder is searched for in the current folder and its parents', (t) => {
  const root = folder(t)
  mkdirSync(join(root, 'a', 'b'), { recursive: true })
  mkdirSync(join(root, '.hsmlab'))
  t.is(nearestDataDirectory(join(root, 'a', 'b')), join(root, '.hsmlab'))
  mkdirSync(join(root, 'a', '.hsmlab'))
  t.is(nearestDataDirectory(join(root, 'a', 'b')), join(root, 'a', '.hsmlab'))
})
