import { readFile, writeFile } from 'node:fs/promises'
import test, { type ExecutionContext } from 'ava'
import { NODE } from '@hsmlab/ports/programs'
import { bin, makeHome } from '../support/instance.ts'
import { run } from '../support/run.ts'

/** Appends the name of each of Node's modules and addons that a process requires to the file that `REQUIRED` names. */
const RECORDER = `
const { appendFileSync } = require('node:fs')
const { prototype } = require('node:module')
const original = prototype.require
prototype.require = function (name) {
  appendFileSync(process.env.REQUIRED, name + '\\n')
  return original.call(this, name)
}`

const LARGE = { LevelDB: 'classic-level/binding.js', 'HTTP/2': 'node:http2' }

/** The names of the `LARGE` modules that `hsmlab` and its child processes load. */
const loadedBy = async (t: ExecutionContext, ...args: ReadonlyArray<string>): Promise<ReadonlyArray<string>> => {
  const { folder, file } = await makeHome(t)
  await writeFile(file('recorder.cjs'), RECORDER)
  const env = { ...process.env, REQUIRED: file('required'), NODE_OPTIONS: `--require ${file('recorder.cjs')}` }
  await run(NODE, [bin('hsmlab'), ...args], { cwd: folder, env })
  const names = (await readFile(file('required'), 'utf8')).split('\n')
  t.true(names.includes('node:fs'))
  return Object.entries(LARGE).flatMap(([title, name]) => (names.includes(name) ? title : []))
}

test('a small command does not load the services', async (t) => {
  t.deepEqual(await loadedBy(t, 'status'), [])
})

test('an embedded start does not load the code for separate processes', async (t) => {
  t.false((await loadedBy(t, 'run', '--empty', '--', 'true')).includes('HTTP/2'))
})
