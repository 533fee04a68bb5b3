import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { scriptedCluster } from './scripted/scripted-cluster.ts'
import { makeKey } from './scripted/with-key.ts'

/** All HSMs have accepted the login, but the client has a heartbeat of only the first `count` of them. */
const withHeartbeatsOf = (count: number) =>
  scriptedCluster({
    prepare: (hsms) => {
      for (const hsm of hsms.slice(count)) hsm.sendsHeartbeats = false
    },
  })

for (const hasCheck of [false, true]) {
  test(`${hasCheck ? 'with' : 'without'} the availability check, a key and its deletion reach an HSM before its first heartbeat`, async (t) => {
    const { hsms, loggedIn, settled, client } = withHeartbeatsOf(hasCheck ? 2 : 1)
    const application = await loggedIn(hasCheck)
    const key = await settled(makeKey(application))
    if (E.isLeft(key)) return t.fail(key.left.message)
    const copies = () => hsms.filter(({ keys }) => keys.has(key.right.handle)).length
    t.is(copies(), 3)
    t.true(E.isRight(await settled(application.destroyKey(key.right.handle))))
    t.is(copies(), 0)
    await settled(client.close())
  })
}

test('an HSM counts for the availability check only after its first heartbeat', async (t) => {
  const { loggedIn, settled, client } = withHeartbeatsOf(1)
  t.like(await settled(makeKey(await loggedIn())), { left: { reasonCode: 'too-few-hsms' } })
  await settled(client.close())
})
