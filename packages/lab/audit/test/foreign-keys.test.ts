import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { toBase64 } from '@hsmlab/base'
import { foreignKeysProblem } from '../src/logs/foreign-keys.ts'
import { verifyAudit } from '../src/records/verify.ts'
import { dataFolder, put } from './support/data-folder.ts'
import { right } from './support/results.ts'
import { kms } from './support/script.ts'

const SCRIPT = [kms('KeyDisabled')]
const keyOf = (byte: number): string => toBase64(new Uint8Array(32).fill(byte))

const replaceKeys = (root: string, ...services: ReadonlyArray<string>): void => {
  for (const name of services.map((service) => `keys/${service}.json`))
    put(root, name, readFileSync(join(root, name), 'utf8').replaceAll(keyOf(1), keyOf(2)))
}

test('keys that fit no log make the logs unchecked, and not damaged', async (t) => {
  const root = await dataFolder(t, SCRIPT)
  replaceKeys(root, 'controller', 'region', 'audit-sink', 'client-proxy')
  const { sound, kms: verdict, unreached } = right(await verifyAudit(root))
  t.like({ sound, unreached }, { sound: false, unreached: [{ log: 'audit', code: 'KeysForeign' }] })
  t.deepEqual(verdict, { records: 0, unread: (await foreignKeysProblem(root))?.message })
})

test('the keys are not blamed if one log fits them, or if only one log can be compared', async (t) => {
  const mixed = await dataFolder(t, SCRIPT)
  replaceKeys(mixed, 'controller', 'client-proxy')
  t.is(await foreignKeysProblem(mixed), undefined)
  for (const path of ['kms/head', 'kms/log']) {
    const root = await dataFolder(t, SCRIPT)
    replaceKeys(root, 'controller', 'region')
    rmSync(join(root, 'key-uses'), { recursive: true, force: true })
    t.like(await foreignKeysProblem(root), { code: 'KeysForeign' })
    rmSync(join(root, path), { recursive: true })
    t.is(await foreignKeysProblem(root), undefined, path)
  }
})
