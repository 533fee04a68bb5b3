import test from 'ava'
import { execute, NODE } from '@hsmlab/ports/programs'

const MODULE = new URL('../../src/local/heap-growth.ts', import.meta.url)

/** Prints whether V8's flags have changed after each series of chunks. It needs its own process, because flags are global. */
const SCRIPT = `
import { cachedDataVersionTag } from 'node:v8'
import { adaptHeapGrowth } from '${MODULE.href}'
const before = cachedDataVersionTag()
for (const [count, size] of [[1000, 1024], [10, 16000], [100, 16000]]) {
  for (let i = 0; i < count; i++) adaptHeapGrowth(size)
  console.log(String(cachedDataVersionTag() !== before))
}`

test('only frequent large calls change the heap flag, and V8 knows that flag', async (t) => {
  const output = await execute(NODE, ['--input-type=module', '--eval', SCRIPT])
  t.deepEqual({ ...output }, { stdout: 'false\nfalse\ntrue\n', stderr: '' })
})

const HISTORY_SCRIPT = `
import { cachedDataVersionTag } from 'node:v8'
import { limitHeapGrowth } from '${MODULE.href}'
const before = cachedDataVersionTag()
for (const records of [1000, 100_000]) {
  limitHeapGrowth(records)
  console.log(String(cachedDataVersionTag() !== before))
}`

test('only a long history limits the growth of the heap, and V8 knows those flags', async (t) => {
  const output = await execute(NODE, ['--input-type=module', '--eval', HISTORY_SCRIPT])
  t.deepEqual({ ...output }, { stdout: 'false\ntrue\n', stderr: '' })
})
