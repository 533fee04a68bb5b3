import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { strictRateLimit } from '@hsmlab/aws-front'
import { STRICT } from '@hsmlab/ports'
import { withStoreQuota } from '../src/request-quotas.ts'
import type { KmsKey } from '../src/state/state.ts'
import type { KeyStores } from '../src/stores/key-stores.ts'

const NOTHING = new Uint8Array(0)
const keyIn = (storeId: string): KmsKey => ({ backing: { storeId } }) as KmsKey

test('each key store has its own quota of 1,800 cryptographic operations per second', async (t) => {
  let millis = 0
  const answer: KeyStores['seal'] = async () => E.right(NOTHING)
  const admits = strictRateLimit({ monotonicMillis: () => millis }, STRICT, 'key-store-rate')
  const { seal, open } = withStoreQuota({ seal: answer, open: answer } as KeyStores, admits)
  const admitted = async (storeId: string): Promise<number> => {
    const calls = Array.from({ length: 2000 }, (_, i) => (i % 2 === 0 ? seal : open)(keyIn(storeId), NOTHING, NOTHING))
    return (await Promise.all(calls)).filter(E.isRight).length
  }
  t.deepEqual([await admitted('cks-a'), await admitted('cks-a'), await admitted('cks-b')], [1800, 0, 1800])
  millis += 500
  t.is(await admitted('cks-a'), 900)
  millis += 60_000
  t.is(await admitted('cks-a'), 1800)
})
