import test from 'ava'
import { latestRefusals } from '../../src/local/index.ts'

const refusal = (cause: string) => ({ client: 'AWS', call: 'kms:Decrypt', code: 'AccessDenied', cause }) as const

test('a repeated refusal is counted, and does not evict other refusals', (t) => {
  let now = 0
  const { add, all } = latestRefusals(() => (now += 1))
  add(refusal('often'))
  add({ ...refusal('once'), cure: undefined })
  for (let i = 0; i < 999; i++) add(refusal('often'))
  t.deepEqual(all(), [
    { ...refusal('once'), atMicros: 2, count: 1 },
    { ...refusal('often'), atMicros: 1001, count: 1000 },
  ])
})

test('the number of refusals and the length of their texts are limited', (t) => {
  const { add, all } = latestRefusals(() => 0)
  for (let i = 0; i < 1000; i++) add(refusal(`${i} ${'x'.repeat(10_000)}`))
  t.is(all().length, 200)
  t.regex(all().at(-1)?.cause ?? '', /^999 x{1496} …$/)
})
