import test from 'ava'
import { hsmKeyHistoryIn } from '../../src/key-history/build-key-history.ts'
import { keySummary } from '../../src/report/key-history-tables.ts'
import { right } from '../support/results.ts'
import { change, generate, hsm, logsOf, record } from '../support/script.ts'

const withFixed = (type: string, fixed: object) => {
  const plain = record(1, 'key')
  return hsm(type, {
    record: { ...plain, fixed: { ...plain.fixed, ...fixed } },
    origin: { by: 'unwrap', through: 2, aesWrap: true },
  })
}
const EXTRACTABLE = generate(1, 'key', { CKA_EXTRACTABLE: true })

test('a history shows the quorum of its key, and whether the key was ever extractable', async (t) => {
  for (const [script, everExtractable, text] of [
    [[generate(1, 'key')], false, /, never extractable, no quorum,/],
    [[EXTRACTABLE], true, /, extractable,/],
    [[EXTRACTABLE, change(1, 'key', {}, 2)], true, /formerly extractable/],
    [[withFixed('KeyGenerated', { CKA_NEVER_EXTRACTABLE: false })], true, /formerly extractable/],
    [[withFixed('KeyCreated', { CKA_NEVER_EXTRACTABLE: false })], null, /may exist outside/],
    [
      [withFixed('KeyGenerated', { quorum: { manage: 3, use: 2 } })],
      false,
      /3 approvals to manage and 2 approvals to use/,
    ],
  ] as const) {
    const { keys } = right(await hsmKeyHistoryIn(logsOf(script), 'key'))
    t.like(keys, [{ everExtractable }])
    t.regex(keys.flatMap(keySummary).join(), text)
  }
})
