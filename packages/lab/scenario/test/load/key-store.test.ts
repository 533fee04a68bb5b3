import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { keyStore } from '../../src/load/key-store.ts'
import type { RunningInstance } from '../../src/ports/instance.ts'

for (const hasEffect of [true, false]) {
  test(`a CreateKey that fails ${hasEffect ? 'after' : 'before'} its effect leaves one key when it is repeated`, async (t) => {
    const keys = [{ Arn: 'other', Description: '' }]
    let hasFailed = false
    const aws = async (_service: string, operation: string, input: Readonly<Record<string, string>>) => {
      if (operation === 'ListKeys') return E.right({ Keys: keys.map(({ Arn }) => ({ KeyArn: Arn })) })
      if (operation === 'DescribeKey') return E.right({ KeyMetadata: keys.find(({ Arn }) => Arn === input['KeyId']) })
      if (operation === 'Encrypt') return E.right({ CiphertextBlob: 'sealed' })
      if (hasFailed || hasEffect) keys.push({ Arn: `key-${keys.length}`, Description: input['Description'] ?? '' })
      if (hasFailed) return E.right({ KeyMetadata: keys.at(-1) })
      hasFailed = true
      return E.left({ code: 'KMSInternalException', message: '' })
    }
    const store = keyStore({ aws } as unknown as RunningInstance)
    t.deepEqual(await store.createKey('orders'), E.left('KMSInternalException'))
    t.like(await store.createKey('orders'), { right: { arn: 'key-1' } })
    t.is(keys.length, 2)
  })
}
