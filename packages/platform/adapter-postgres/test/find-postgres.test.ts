import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { installedPostgres } from '../src/find-postgres.ts'

/** A folder with programs that report this version. */
const programs = (version: string): string => {
  const folder = mkdtempSync(join(tmpdir(), 'hsmlab-postgres-'))
  const script = `#!/bin/sh\necho "postgres (PostgreSQL) ${version} (Debian ${version}-1)"\n`
  for (const name of ['postgres', 'initdb']) writeFileSync(join(folder, name), script, { mode: 0o755 })
  return folder
}

test('only the folder in HSMLAB_POSTGRES is searched when it is set', async (t) => {
  const [named, onPath] = [programs('17.2'), programs('18.1')]
  t.teardown(() => [named, onPath].forEach((folder) => rmSync(folder, { recursive: true, force: true })))
  t.deepEqual(await installedPostgres({ HSMLAB_POSTGRES: named, PATH: onPath }), [{ folder: named, version: '17.2' }])
  const [newest] = await installedPostgres({ PATH: onPath })
  t.deepEqual(newest, { folder: onPath, version: '18.1' })
})

test('old versions and folders without programs are skipped', async (t) => {
  const old = programs('14.9')
  t.teardown(() => rmSync(old, { recursive: true, force: true }))
  t.deepEqual(await installedPostgres({ HSMLAB_POSTGRES: old }), [])
  t.deepEqual(await installedPostgres({ HSMLAB_POSTGRES: '/nowhere' }), [])
})
