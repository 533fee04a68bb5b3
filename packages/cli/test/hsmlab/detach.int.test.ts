import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { isRunning } from '@hsmlab/adapter-node/local'
import { temporaryFolder } from '@hsmlab/cloudhsm-cli/testing'
import { hsmlab } from '../support/run-hsmlab.ts'

type StartedJson = Readonly<{ pid: number; endpoint: string }>

test('a detached instance becomes ready, refuses a second start, restarts after kill -9, and stops with down', async (t) => {
  const data = temporaryFolder(t)
  const first = await hsmlab(data, 'up --detach --empty --port 0 --json')
  t.is(first.code, 0, first.errors)
  const { pid, endpoint } = first.json as StartedJson
  t.teardown(() => isRunning(pid) && process.kill(pid, 'SIGKILL'))
  t.regex(endpoint, /^http:\/\/127\.0\.0\.1:\d+$/)
  t.is((await hsmlab(data, 'status')).code, 0)

  const second = await hsmlab(data, 'up --detach --empty --port 0')
  t.is(second.code, 1)
  t.regex(second.errors, new RegExp(`held by process ${pid}`))

  process.kill(pid, 'SIGKILL')
  while (isRunning(pid)) await new Promise(setImmediate)
  t.is((await hsmlab(data, 'status')).code, 3)

  const again = await hsmlab(data, 'up --detach --empty --port 0')
  t.is(again.code, 0, again.errors)
  t.regex(again.output, /is ready \(pid \d+, \d+ ms\)[^]*AWS endpoint[^]*hsmlab env/)
  t.is(readFileSync(join(data, 'up.err'), 'utf8'), '')
  const down = await hsmlab(data, 'down')
  t.like(down, { code: 0, errors: '' })
  t.regex(down.output, /^Stopped \(pid \d+\)\.\n$/)
  t.is((await hsmlab(data, 'down')).code, 3)
})

test('up reports a data folder that cannot be created in one line, with and without --detach', async (t) => {
  const file = join(temporaryFolder(t), 'file')
  writeFileSync(file, '')
  for (const how of ['--detach', '']) {
    const refused = await hsmlab(join(file, 'data'), `up ${how} --empty --port 0`)
    t.is(refused.code, 1)
    t.regex(
      refused.errors,
      /^hsmlab: The data folder \S+ cannot be used: \S+ is a file, not a folder [^\n]*--data[^\n]*\n$/,
    )
  }
})

test('a detached start reports the last output of its process, however the process exits', async (t) => {
  const data = temporaryFolder(t)
  for (const name of ['.hsmlab-folder', 'hardware']) writeFileSync(join(data, name), '')
  const refused = await hsmlab(data, 'up --detach --empty --port 0')
  t.is(refused.code, 1)
  t.regex(refused.errors, /^hsmlab: The hardware roots in \S+ cannot be used: [^\n]+ \(E[A-Z]+\)\.\n$/)
})
