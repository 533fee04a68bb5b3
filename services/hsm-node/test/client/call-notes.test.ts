import test from 'ava'
import * as E from 'fp-ts/lib/Either.js'
import { toBase64, utf8Bytes } from '@hsmlab/base'
import type { CallTracker, CallNotes } from '@hsmlab/client'
import { ecParams } from '@hsmlab/crypto'
import { latestRefusals } from '@hsmlab/operator-api'
import { CKM, NO_PARAMETER } from '@hsmlab/pkcs11'
import { memoryDisk } from '@hsmlab/ports/memory'
import { realCluster } from '../real-cluster.ts'

const CURVE = toBase64(ecParams('secp256r1'))
const mechanism = { type: CKM.CKM_ECDSA_SHA256, parameter: NO_PARAMETER }

/** Samples every call while `isDue`. */
const openCallTracker = () => {
  const state = { isDue: false, ended: new Array<CallNotes>() }
  const callTracker: CallTracker = {
    current: undefined,
    now: () => performance.now(),
    isWatched: () => true,
    isDue: () => state.isDue,
    latest: latestRefusals(() => 0),
    end: (notes) => void state.ended.push(notes),
  }
  return { state, callTracker }
}

test("a sampled call gets its HSM's timestamps, and a failed-over call names both HSMs", async (t) => {
  const { state, callTracker } = openCallTracker()
  const cluster = await realCluster(1, memoryDisk, {}, callTracker)
  const { clock, cut, settled, loggedIn, hsmIds } = cluster
  const application = await loggedIn()
  const pair = await settled(
    application.generateKeyPair(
      { CKA_TOKEN: true, CKA_EC_PARAMS: CURVE, CKA_VERIFY: true },
      { CKA_TOKEN: true, CKA_SIGN: true },
      { mechanism: CKM.CKM_EC_KEY_PAIR_GEN, tag: 0 },
    ),
  )
  if (E.isLeft(pair)) return t.fail(pair.left.message)
  const sign = () => settled(application.sign(pair.right.privateKey.handle, mechanism, utf8Bytes('to be signed')))

  t.true(E.isRight(await sign()))
  t.deepEqual(state.ended, [], 'nothing is noted of other calls')
  state.isDue = true
  t.true(E.isRight(await sign()))
  state.isDue = false
  // The times come with the next heartbeat.
  await clock.advance(100)
  const [sampled] = state.ended
  t.like(sampled?.subject, { operation: 'sign', mechanism: CKM.CKM_ECDSA_SHA256, username: 'user1' })
  const times = sampled?.attempts?.[0]?.atHsm
  t.true(times !== undefined && times.workingAt >= times.openedAt && times.sentAt >= times.workedAt)

  cut.add(1)
  for (let i = 0; i < 3; i += 1) t.true(E.isRight(await sign()))
  const lost = state.ended.find(({ attempts }) => attempts?.some(({ failure }) => failure === 'silent'))
  t.is(lost?.attempts?.[0]?.hsmId, hsmIds[1])
  t.is(lost?.attempts?.length, 2)
  await cluster.close()
})
