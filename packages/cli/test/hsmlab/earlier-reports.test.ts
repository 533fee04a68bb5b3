import { readdirSync } from 'node:fs'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import test from 'ava'
import { removeReportsOfRefused } from '../../src/hsmlab/chaos/earlier-reports.ts'

const JUNIT = '<?xml version="1.0"?>\n<testsuites name="hsmlab">'

test('a refused command line removes the reports that it names, and not those of its program', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'hsmlab-reports-'))
  t.teardown(() => rm(folder, { recursive: true, force: true }))
  const [named, ofProgram] = [join(folder, 'named.xml'), join(folder, 'program.xml')]
  for (const [command, page, start] of [
    ['run az-outage', 'az-outage.html', '<title>hsmlab: az-outage: passed'],
    ['run incidents', 'incidents.html', '<h1>CloudHSM incidents</h1>'],
    ['explore', 'explore.html', '<title>hsmlab chaos explore: passed'],
  ] as const) {
    await Promise.all([named, ofProgram].map((path) => writeFile(path, JUNIT)))
    await writeFile(join(folder, page), `<!doctype html>${start}<p class="brand"><b>hsmlab</b>`)
    const args = [...command.split(' '), '--bogus', '--junit', named, '--', 'app', '--junit', ofProgram]
    t.like(await removeReportsOfRefused(args, folder), { _tag: 'Right' })
    t.deepEqual(readdirSync(folder), ['program.xml'], command)
  }
})
