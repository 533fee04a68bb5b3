import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { ledger } from '../../src/load/ledger.ts'
import type { LoadTarget } from '../../src/load/target.ts'
import { type Thread, threadLabels, workIn } from '../../src/load/work.ts'

const threadOn = (program: object, labels: ReturnType<typeof threadLabels>) => ({
  program: program as Thread['program'],
  session: 1,
  labels,
  key: undefined,
})

test('a thread that has reconnected uses no label again', async (t) => {
  const [labels, target] = [threadLabels('churn.0'), { ledger: ledger() } as LoadTarget]
  for (const deletion of [E.left('CKR_DEVICE_ERROR'), E.right(undefined)]) {
    const program = { call: async (name: string) => (name === 'C_DestroyObject' ? deletion : E.right(7)) }
    await (
      await workIn('create-and-delete-keys', threadOn(program, labels), target)
    )?.()
  }
  t.deepEqual([...target.ledger.facts().keys.values()], ['unsure', 'deleted'])
})

test('a thread does not replace its lost key', async (t) => {
  const [labels, target] = [threadLabels('finder.0'), { ledger: ledger() } as LoadTarget]
  const thread = threadOn({ find: async () => [], generateAes: async () => 7 }, labels)
  await workIn('encrypt-aes-gcm', thread, target)
  await t.throwsAsync(workIn('encrypt-aes-gcm', thread, target), { code: 'CKR_KEY_HANDLE_INVALID' })
  t.deepEqual([...target.ledger.facts().keys], [['finder.0.1', 'made']])
})

test('a thread that keeps a key deletes its oldest one, and leaves a missing one to P1', async (t) => {
  const target = { ledger: ledger() } as LoadTarget
  const searches = [[7], []]
  const program = { call: async () => E.right(7), find: async () => searches.shift() }
  const work = await workIn(
    'create-and-delete-keys',
    { ...threadOn(program, threadLabels('churn.0')), keep: 1 },
    target,
  )
  t.deepEqual([await work?.(), await work?.(), await work?.()], ['CKR_OK', 'CKR_OK', 'CKR_KEY_HANDLE_INVALID'])
  t.deepEqual([...target.ledger.facts().keys.values()], ['deleted', 'made', 'made'])
})
