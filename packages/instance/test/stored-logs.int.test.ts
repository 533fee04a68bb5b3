import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { opensslEngine, systemRandom } from '@hsmlab/adapter-node'
import { instancePaths } from '@hsmlab/adapter-node/local'
import type { AvailabilityZone } from '@hsmlab/domain'
import { keepInstance, openInstance } from '../src/data-folder/instance-folder.ts'
import { storedLogs } from '../src/repair/stored-logs.ts'

/** A data folder with valid keys, and the log folders of the controller and the client proxy. */
const newFolder = async (t: ExecutionContext) => {
  const engine = opensslEngine()
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-'))
  t.teardown(async () => {
    await engine.close()
    await rm(folder, { recursive: true, force: true })
  })
  const opened = await openInstance(folder, engine, systemRandom, ['us-east-1a' as AvailabilityZone])
  if (E.isLeft(opened)) throw new Error(JSON.stringify(opened.left))
  await keepInstance(opened.right)
  const paths = instancePaths(folder)
  for (const log of [paths.controller, paths.keyUses]) await mkdir(log, { recursive: true })
  return { paths, find: () => storedLogs(folder, { hkdfSha256: (key) => key }) }
}

for (const [service, log] of [
  ['controller', 'controller'],
  ['client-proxy', 'keyUses'],
] as const) {
  test(`damaged keys of ${service} give a failure, and valid keys give its log`, async (t) => {
    const { paths, find } = await newFolder(t)
    const found = await find()
    t.true(E.isRight(found) && found.right.logs.some(({ folder }) => folder === paths[log]))
    for (const damaged of ['', '{"signing', '{}']) {
      await writeFile(paths.keyFile(service), damaged)
      t.like(await find(), { left: { code: 'KeysUnreadable' } })
    }
  })

  test(`a missing key file of ${service} gives a failure while its log exists`, async (t) => {
    const { paths, find } = await newFolder(t)
    await rm(paths.keyFile(service))
    t.like(await find(), { left: { code: 'KeysUnreadable' } })
  })
}
