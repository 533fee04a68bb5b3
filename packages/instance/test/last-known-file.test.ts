import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { instancePaths } from '@hsmlab/adapter-node/local'
import { toBase64 } from '@hsmlab/base'
import { memoryLogger, virtualClock } from '@hsmlab/ports/memory'
import { openLastKnown } from '../src/services/last-known-file.ts'

const setUp = (t: ExecutionContext) => {
  const paths = instancePaths(mkdtempSync(join(tmpdir(), 'hsmlab-last-known-')))
  t.teardown(() => rmSync(paths.root, { recursive: true }))
  const env = { clock: virtualClock(), logger: memoryLogger() }
  const open = ({ secret = 1, isReset = false } = {}) => {
    const file = openLastKnown({ env, paths, isDiscarding: () => isReset }, 'region', toBase64(Uint8Array.of(secret)))
    t.teardown(file.close)
    return Object.assign(file.lastKnown, { close: file.close })
  }
  return { ...env, paths, open, path: join(paths.root, 'last-known', 'region') }
}

test('each change is in the file as soon as it has returned', (t) => {
  const { open } = setUp(t)
  const first = open()
  first.set('a', 'one\ntwo')
  t.is(open().get('a'), 'one\ntwo')
  first.delete('a')
  t.is(open().get('a'), undefined)
})

test('a changed, truncated or foreign file is ignored with a warning, and is then replaced', (t) => {
  const { open, path, logger } = setUp(t)
  open().set('a', 'denied')
  const intact = readFileSync(path, 'utf8')
  t.is(open({ secret: 2 }).get('a'), undefined)
  for (const content of [intact.replace('denied', 'allowed'), intact.slice(0, -3), '']) {
    writeFileSync(path, content)
    t.is(open().get('a'), undefined)
  }
  t.is(logger.lines.length, 4)
  open().set('a', 'denied')
  t.is(open().get('a'), 'denied')
})

test('a file without room for a draft does not keep its old content', (t) => {
  const { open, path } = setUp(t)
  open().set('a', 'allowed')
  mkdirSync(`${path}.draft`)
  open().set('a', 'denied')
  t.is(open().get('a'), 'denied')
})

test('a failed write is reported once, and repeated until it succeeds', async (t) => {
  const { open, path, clock, logger } = setUp(t)
  writeFileSync(dirname(path), '')
  const first = open()
  first.set('a', 'one')
  await clock.advance(3000)
  t.deepEqual([first.get('a'), logger.lines.length], ['one', 1])
  rmSync(dirname(path))
  await clock.advance(1000)
  t.is(open().get('a'), 'one')
})

test('neither a reset nor a temporary instance leaves a file', async (t) => {
  const { open, path, paths } = setUp(t)
  const first = open({ isReset: true })
  first.set('a', 'one')
  await first.close()
  first.set('a', 'late')
  writeFileSync(paths.logsInMemory, '')
  open().set('a', 'two')
  t.false(existsSync(path))
})
