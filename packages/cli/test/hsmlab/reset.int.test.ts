import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import test from 'ava'
import { temporaryFolder } from '@hsmlab/cloudhsm-cli/testing'
import { hsmlab } from '../support/run-hsmlab.ts'

test("reset removes all of hsmlab's files and keeps all other files", async (t) => {
  const data = temporaryFolder(t)
  t.is((await hsmlab(data, 'up --detach --port 0')).code, 0)
  t.teardown(() => hsmlab(data, 'down'))
  mkdirSync(join(data, 'etc'))
  for (const file of ['notes.txt', 'etc/client.crt', 'etc/cloudhsm-cli.cfg']) writeFileSync(join(data, file), '')

  const running = await hsmlab(data, 'reset --yes')
  t.is(running.code, 1)
  t.regex(running.errors, /runs on \S+\. Stop it first: hsmlab down --data \S+, or add --stop\n$/)
  const unsure = await hsmlab(data, 'reset --stop')
  t.regex(unsure.errors, /removes all clusters, users, keys, backups and logs in \S+\. Add --yes/)
  for (const { errors } of [running, unsure])
    t.regex(errors, /^hsmlab: [^\n]*hsmlab reset --to-checkpoint --data \S+\n/)
  t.regex((await hsmlab(data, 'reset --stop', { answer: 'no' })).errors, /Nothing was removed/)
  t.is((await hsmlab(data, 'status')).code, 0)

  const done = await hsmlab(data, 'reset --stop', { answer: 'y' })
  t.is(done.code, 0, done.errors)
  t.regex(done.output, /Removed all data of hsmlab from \S+\. Kept: etc, notes\.txt\./)
  t.deepEqual(readdirSync(data).sort(), ['.gitignore', 'etc', 'notes.txt'])
  t.deepEqual(readdirSync(join(data, 'etc')), ['client.crt'])
})

test('a declined repair leaves hsmlab running, and an accepted one stops it', async (t) => {
  const data = temporaryFolder(t)
  t.is((await hsmlab(data, 'up --detach --empty --port 0')).code, 0)
  t.teardown(() => hsmlab(data, 'down'))
  t.regex((await hsmlab(data, 'repair kms --reset --stop', { answer: 'no' })).errors, /Nothing was changed\.\n$/)
  t.is((await hsmlab(data, 'status')).code, 0)
  t.regex((await hsmlab(data, 'repair kms --reset --stop', { answer: 'y' })).output, /Reset kms/)
  t.is((await hsmlab(data, 'status')).code, 3)
})

test('reset refuses a folder that is not a data folder, and does nothing in an empty folder', async (t) => {
  const data = temporaryFolder(t)
  t.like((await hsmlab(data, 'reset --json')).json, { removed: [] })
  writeFileSync(join(data, '.gitignore'), '*\n')
  t.regex((await hsmlab(data, 'reset')).output, /There is nothing in/)
  writeFileSync(join(data, 'thesis.tex'), '')
  const refused = await hsmlab(data, 'reset --yes')
  t.is(refused.code, 1)
  t.regex(refused.errors, /is not a data folder of hsmlab/)
  t.true(existsSync(join(data, 'thesis.tex')))
})

test('reset keeps a folder usable for containers, and removes the credentials of its services', async (t) => {
  const data = temporaryFolder(t)
  const contents = (): ReadonlyArray<string> => readdirSync(data, { recursive: true }).map(String).sort()
  mkdirSync(join(data, 'nats/ca'), { recursive: true })
  const fresh = contents()
  for (const file of ['keys/region.json', 'controller/log/CURRENT', 'services/region/credentials.json']) {
    mkdirSync(dirname(join(data, file)), { recursive: true })
    writeFileSync(join(data, file), '')
  }
  for (const file of ['ready-made', 'customerCA.crt', 'instance.json']) writeFileSync(join(data, file), '')
  const done = await hsmlab(data, 'reset --yes')
  t.is(done.code, 0, done.errors)
  t.deepEqual(contents(), ['.gitignore', ...fresh])
})
