import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { realCluster } from './real-cluster.ts'
import { rawChannel } from './raw-channel.ts'

test('limited-write mode allows only signing and session keys, and survives a restart until it is lifted', async (t) => {
  const cluster = await realCluster()
  const { settled, clock } = cluster
  const install = async (version: number, more: object) =>
    t.true(
      E.isRight(await settled(cluster.hsms[0]!.installMembership(...cluster.membershipOf(version, [0, 1, 2], more)))),
    )
  /** The results of creating a token key, creating a session key, and signing with an existing key. */
  const outcomes = async (handle: number) => {
    const raw = await rawChannel(cluster, 0)
    const session = await raw.loggedIn()
    const token = await settled(raw.json('generateKey', session, raw.aesRequest()))
    const ofSession = await settled(raw.json('generateKey', session, raw.aesRequest(false)))
    const signed = await settled(raw.sign(session, handle as never))
    raw.close()
    return [token.ckr, ofSession.ckr, signed.ckr]
  }
  const raw = await rawChannel(cluster, 0)
  const { privateKey } = await raw.makePair(await raw.loggedIn())
  await install(3, { limitedWrite: true })
  t.deepEqual(await outcomes(privateKey.handle), ['CKR_FUNCTION_FAILED', 'CKR_OK', 'CKR_OK'])
  await settled(cluster.hsms[0]!.crash())
  await settled(cluster.open(0))
  await clock.advance(1000)
  t.deepEqual(await outcomes(privateKey.handle), ['CKR_FUNCTION_FAILED', 'CKR_OK', 'CKR_OK'])
  await install(4, {})
  t.deepEqual(await outcomes(privateKey.handle), ['CKR_OK', 'CKR_OK', 'CKR_OK'])
  await cluster.close()
})
