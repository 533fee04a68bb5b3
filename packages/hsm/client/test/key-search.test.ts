import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import type { KeyHandle } from '@hsmlab/domain'
import { refuse } from './scripted/scripted-api.ts'
import { scriptedCluster } from './scripted/scripted-cluster.ts'
import { keyView, outcome, placeKey, right, script } from './scripted/scripts.ts'
import { clusterWithKey, makeKey, signWith } from './scripted/with-key.ts'

test('a window is cut from the ordered keys of all HSMs, and the total counts every match', async (t) => {
  const { hsms, loggedIn, settled } = scriptedCluster({ hsms: 2 })
  const application = await loggedIn()
  for (const handle of [2, 3, 5]) placeKey(hsms.slice(0, 1), handle)
  for (const handle of [1, 3, 4, 6]) placeKey(hsms.slice(1), handle)
  for (const [window, handles] of [
    [{}, [1, 2, 3, 4, 5, 6]],
    [{ skip: 2, limit: 3 }, [3, 4, 5]],
    [{ skip: 5 }, [6]],
    [{ limit: 0 }, []],
  ] as const) {
    const { keys, total } = right(await settled(application.findKeysIn({}, window)))
    t.is(total, 6)
    t.deepEqual(
      keys.map(({ key, coverage }) => `${key.handle} ${coverage}`),
      handles.map((handle) => `${handle} ${handle === 3 ? 'full' : 'inconsistent'}`),
    )
  }
})

test('a search survives the failure of one HSM, and does not report the failure of all as an empty result', async (t) => {
  const { hsms, application, settled } = await clusterWithKey({ hsms: 2 })
  placeKey(hsms, 1)
  for (const failsHandles of [true, false]) {
    for (const failing of [1, 2]) {
      script(hsms, 'findKeys', ({ among }, index) =>
        index < failing && (failsHandles || among !== undefined) ? refuse('CKR_DEVICE_ERROR') : 'usual',
      )
      const found = await settled(application.findKeysIn({}, { skip: 1 }))
      t.is(E.isRight(found) ? found.right.keys.length : found.left._tag, failing === 1 ? 1 : 'CKR_DEVICE_ERROR')
    }
  }
})

test('a search continues after an empty page and after partial attributes, and refuses repeated handles', async (t) => {
  const { hsms, application, settled, handle } = await clusterWithKey({ hsms: 2 })
  placeKey(hsms, 6)
  script(hsms, 'findKeys', ({ after, among }) => {
    if (among !== undefined) return { reply: { handles: among, keys: [keyView(among[0]!)], more: false } }
    return {
      reply:
        after === 0
          ? { handles: [], keys: [], more: true, lookedTo: 5 as KeyHandle }
          : { handles: [6 as KeyHandle, handle], keys: [], more: false },
    }
  })
  t.is(right(await settled(application.findKeys({}))).length, 2)
  script(hsms, 'findKeys', () => ({ reply: { handles: [handle], keys: [], more: true } }))
  t.regex(outcome(await settled(application.findKeys({}))), /could not read the answer/)
})

test('one tombstone outweighs the replicas of the other HSMs', async (t) => {
  const { hsms, application, settled, handle } = await clusterWithKey()
  hsms[1]!.keys.delete(handle)
  script([hsms[1]!], 'findKeys', () => ({ reply: { handles: [], keys: [], more: false, isDeleted: true } }))
  const results = await settled(Promise.all(hsms.map(() => signWith(application, handle))))
  t.is(results.filter(E.isLeft).length, 1)
  t.regex(outcome(await settled(signWith(application, handle))), /^CKR_KEY_HANDLE_INVALID/)
})

test('session keys and certificates are listed with one HSM, and a found session key still ends with its session', async (t) => {
  const { hsms, loggedIn, settled } = scriptedCluster({ hsms: 1 })
  const application = await loggedIn()
  const list = async () => right(await settled(application.findKeysIn({}, { checksAvailability: true }))).keys
  right(await settled(makeKey(application, false, 1)))
  t.like(await list(), [{ coverage: 'session' }])
  await settled(application.endTag(1))
  t.deepEqual(await list(), [])
  const certificate = keyView(1, { CKA_CLASS: 'CKO_CERTIFICATE' })
  script(hsms, 'findKeys', () => ({ reply: { handles: [certificate.handle], keys: [certificate], more: false } }))
  t.like(await list(), [{ coverage: 'full' }])
})
