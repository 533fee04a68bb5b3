import test from 'ava'
import { latestRefusals, mergedCauses, probesLines, refusalSummary } from '../src/index.ts'

const refusal = (cause: string) => ({ client: 'AWS', call: 'kms:Decrypt', code: 'AccessDenied', cause }) as const

test('a repeated refusal is counted, and does not evict other refusals', (t) => {
  let now = 0
  const { add, all } = latestRefusals(() => (now += 1))
  add(refusal('often'))
  add({ ...refusal('once'), cure: undefined })
  for (let i = 0; i < 999; i++) add(refusal('often'))
  t.deepEqual(all(), [
    { ...refusal('once'), atMicros: 3, count: 1 },
    { ...refusal('often'), atMicros: 1002, count: 1000 },
  ])
})

test('the number of refusals and the length of their texts are limited', (t) => {
  const { add, all } = latestRefusals(() => 0)
  for (let i = 0; i < 1000; i++) add(refusal(`${i} ${'x'.repeat(10_000)}`))
  t.is(all().length, 200)
  t.regex(all().at(-1)?.cause ?? '', /^999 x{1496} …$/)
})

test('refusals that differ only in a key, handle or session have one cause', (t) => {
  const { add, causes } = latestRefusals(() => 0)
  for (let i = 1000; i < 1300; i++) {
    add(refusal(`Key 'arn:aws:kms:us-east-1:000000000000:key/1234abcd-12ab-34cd-56ef-12345678${i}' does not exist`))
    add(refusal(`Alias alias/tests/${i} is not found.`))
    add({ ...refusal(`The key "test ${i}" has CKA_SIGN false.`), cure: `Change key-reference=0x000000000000${i}` })
    add(refusal(`This process has no session ${i}.`))
    add(refusal(`The volume 'vol-0123456789abc${i}' does not exist.`))
    add(refusal(`There is no mechanism 0x0000100${i % 2}.`))
  }
  t.deepEqual(
    causes().causes.map(({ count }) => count),
    [300, 300, 300, 300, 300, 150, 150],
  )
})

test('a summary keeps the first causes, and counts the calls that it leaves out', (t) => {
  let now = 0
  const [one, other] = [latestRefusals(() => (now += 1)), latestRefusals(() => (now += 1))]
  for (let i = 0; i < 1000; i++) (i % 2 === 0 ? other : one).add(refusal(`cause ${i}\u001b`))
  const summary = refusalSummary(mergedCauses([one.causes(), other.causes()]))
  t.regex(
    summary,
    /^hsmlab refused 1000 calls:\n\n1\. kms:Decrypt: AccessDenied \(1 call\)\n {3}Cause: cause 0\\u\{1b\}\n/,
  )
  t.regex(summary, /cause 19\\u\{1b\}\n\nNot listed: 980 calls with other causes\.$/)
})

test('a summary omits probes, but not a service that did not answer', (t) => {
  const { add, causes } = latestRefusals(() => 0)
  add({ client: 'PKCS#11', call: 'C_SeedRandom', code: 'CKR_FUNCTION_NOT_SUPPORTED', cause: 'No seed.' })
  t.is(refusalSummary(causes()), '')
  t.regex(probesLines(causes()).join(), /C_SeedRandom: CKR_FUNCTION_NOT_SUPPORTED \(1 call\)/)
  t.is(refusalSummary({ ...causes(), missing: ['No answer.'] }), 'No answer.')
})

test('an AWS call is found with its own refusal, or with none', (t) => {
  const { add, all, find } = latestRefusals(() => 0)
  const request = (requestId: string, operation = 'Decrypt') => ({ requestId, operation })
  const causeOf = (...args: Parameters<typeof request>) => find?.(request(...args))?.cause
  add({ ...refusal('context'), request: request('1') })
  add({ ...refusal('context'), request: request('2') })
  add({ ...refusal('outer'), request: request('2', 'GetObject') })
  for (const cause of ['one', 'other', 'one']) add({ ...refusal(cause), request: request('3') })
  t.like(all()[0], { count: 2, request: undefined })
  t.deepEqual([causeOf('1'), causeOf('2'), causeOf('2', 'GetObject')], ['context', 'context', 'outer'])
  t.deepEqual([causeOf('3'), causeOf('4')], [undefined, undefined])
  for (let i = 0; i < 2000; i++) add({ ...refusal('later'), request: request(`later ${i}`) })
  t.deepEqual([causeOf('1'), causeOf('later 0')], [undefined, 'later'])
})
