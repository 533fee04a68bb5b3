import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { Product } from '../../src/run/product.ts'
import { changes, watch } from '../../src/run/watch.ts'
import { HSMS, sight } from '../support/evidence.ts'

test('HSMs that go, come back, leave and join are told once each', (t) => {
  const texts = (before: Parameters<typeof changes>[0], now: Parameters<typeof changes>[1]) =>
    changes(before, now).map(({ text }) => text)
  t.deepEqual(texts(undefined, sight(0)), [])
  t.deepEqual(texts(sight(0), sight(1)), [])
  t.deepEqual(texts(sight(0), sight(1, [1])), [`${HSMS[1]} does not answer`])
  t.deepEqual(texts(sight(0, [1]), sight(1)), [`${HSMS[1]} answers again`])
  const two = { ...sight(1), hsms: sight(1).hsms.slice(0, 2) }
  t.deepEqual(texts(sight(0), two), [`${HSMS[2]} left the cluster`])
  t.deepEqual(texts(two, sight(2)), [`${HSMS[2]} joined in us-east-1c, ACTIVE`])
})

test('the last sight has an HSM that became ACTIVE just before the end of the run', async (t) => {
  let state = 'CREATE_IN_PROGRESS'
  const status = async () => E.right({ pid: 1, clusters: [{ hsms: [{ hsmId: 'hsm-a', state }] }] })
  const end = new AbortController()
  const ignore = (): void => undefined
  const watching = watch({ status } as unknown as Product, () => 0, ignore, ignore, end.signal)
  state = 'ACTIVE'
  end.abort()
  await watching.done
  t.deepEqual(
    watching.sights().map(({ hsms }) => hsms[0]?.state),
    ['CREATE_IN_PROGRESS', 'ACTIVE'],
  )
})
