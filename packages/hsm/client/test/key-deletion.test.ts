import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { clusterWithKey, makeKey, signWith } from './scripted/with-key.ts'

const requestOf = (body: Uint8Array) =>
  JSON.parse(Buffer.from(body).toString()) as { commandId: string; tombstone?: { stamp: string }; seen?: string }

test('one HSM creates the tombstone, and the others store it', async (t) => {
  const { client, application, handle, hsms, settled } = await clusterWithKey()
  t.deepEqual(await settled(application.destroyKey(handle)), E.right(undefined))
  const requests = hsms.flatMap((hsm) =>
    hsm.asked.filter(({ name }) => name === 'destroyKey').map(({ body }) => requestOf(body)),
  )
  t.is(requests.filter(({ tombstone }) => tombstone === undefined).length, 1)
  t.is(new Set(hsms.map((hsm) => hsm.tombstones.get(handle)?.stamp)).size, 1)
  t.true(hsms.every((hsm) => !hsm.keys.has(handle)))
  t.like(await settled(signWith(application, handle)), { left: { _tag: 'CKR_KEY_HANDLE_INVALID' } })
  t.like(await settled(application.destroyKey(handle)), { left: { _tag: 'CKR_OBJECT_HANDLE_INVALID' } })
  await settled(client.close())
})

test('a search omits a deleted key that remains on HSMs that missed the deletion', async (t) => {
  const { client, application, handle, hsms, settled } = await clusterWithKey()
  const kept = hsms.map((hsm) => hsm.keys.get(handle)!)
  await settled(application.destroyKey(handle))
  hsms.slice(1).forEach((hsm, i) => hsm.keys.set(handle, kept[i + 1]!))
  t.deepEqual(await settled(application.findKeys({})), E.right([]))
  await settled(client.close())
})

test('a deletion requests a stamp above the highest stamp seen so far', async (t) => {
  const { client, application, handle, hsms, settled } = await clusterWithKey()
  const second = await settled(makeKey(application))
  await settled(application.destroyKey(handle))
  const stamp = hsms[0]!.tombstones.get(handle)!.stamp
  if (E.isLeft(second)) return t.fail(second.left.message)
  await settled(application.destroyKey(second.right.handle))
  const last = hsms
    .flatMap((hsm) => hsm.asked.filter(({ name }) => name === 'destroyKey').map(({ body }) => requestOf(body)))
    .filter(({ tombstone }) => tombstone === undefined)
  t.true(last.some(({ seen }) => seen !== undefined && seen >= stamp))
  await settled(client.close())
})

test('a deletion whose reply is lost is retried with the same command id', async (t) => {
  const { client, application, handle, hsms, settled } = await clusterWithKey()
  const ids: string[] = []
  for (const hsm of hsms) {
    hsm.script = (name, { body }) => {
      if (name !== 'destroyKey' || requestOf(body).tombstone !== undefined) return 'usual'
      ids.push(requestOf(body).commandId)
      return ids.length === 1 ? undefined : 'usual'
    }
  }
  t.true(E.isRight(await settled(application.destroyKey(handle))))
  t.is(ids.length, 2)
  t.is(new Set(ids).size, 1)
  await settled(client.close())
})

test('a deletion that only one HSM has is not acknowledged', async (t) => {
  const { client, application, handle, hsms, settled } = await clusterWithKey({ hsms: 2 })
  for (const hsm of hsms) {
    hsm.script = (name, { body }) => {
      if (name === 'destroyKey' && requestOf(body).tombstone !== undefined) {
        hsm.cut = true
        return undefined
      }
      return 'usual'
    }
  }
  const result = await settled(application.destroyKey(handle))
  t.true(E.isLeft(result) && result.left._tag === 'CKR_FUNCTION_FAILED')
  t.true(E.isLeft(result) && result.left.message.includes('outcome is unknown'))
  await settled(client.close())
})

test('a deletion moves to the next HSM if the first lacks the key', async (t) => {
  const { client, application, handle, hsms, settled } = await clusterWithKey()
  let requestCount = 0
  for (const hsm of hsms) {
    hsm.script = (name) => {
      if (name === 'destroyKey' && requestCount++ === 0) hsm.keys.delete(handle)
      return 'usual'
    }
  }
  t.true(E.isRight(await settled(application.destroyKey(handle))))
  t.true(hsms.every((hsm) => hsm.tombstones.has(handle)))
  await settled(client.close())
})

test('a program finds a key that it deleted again once the key is restored on every HSM', async (t) => {
  const { client, clock, application, handle, hsms, settled } = await clusterWithKey()
  const record = hsms[0]!.keys.get(handle)!
  await settled(application.destroyKey(handle))
  await clock.advance(100)
  for (const hsm of hsms) {
    hsm.tombstones.delete(handle)
    hsm.keys.set(handle, record)
  }
  t.like(await settled(application.findKeys({})), { right: [{ holders: 3 }] })
  t.true(E.isRight(await settled(signWith(application, handle))))
  await settled(client.close())
})
