import test from 'ava'
import { canonicalJson, parseJsonBytes, toBase64, utf8Bytes } from '@hsmlab/base'
import { realCluster } from '@hsmlab/hsm-node/testing'
import { longPolls, subject } from '@hsmlab/ports'
import { MembershipsRequest, subjects } from '@hsmlab/protocol'
import { watchMembers } from '../src/watch-members.ts'
import { CLUSTER } from './sink-of.ts'

const [FIRST, SECOND] = ['hsm-aaaaaaaaaaa', 'hsm-bbbbbbbbbbb']

/** A watch on a controller that holds requests as the real one does. */
const watching = async () => {
  const { bus, clock, engine, controller } = await realCluster()
  const polls = longPolls(clock)
  const state = { position: 1, hsmIds: [FIRST], formerIds: [] as string[], isSigned: true, requests: 0 }
  const serve = () =>
    bus.serve(subject(subjects.memberships), async (bytes) => {
      state.requests += 1
      const request = parseJsonBytes(bytes)
      await polls.holdWhile(() => MembershipsRequest.is(request) && request.heldAt === state.position)
      const { position, hsmIds, isSigned } = state
      const place = { availabilityZone: 'us-east-1a', eniIp: '10.0.1.10', identityKey: toBase64(new Uint8Array(32)) }
      const members = hsmIds.map((hsmId, i) => ({ ...place, hsmId, lane: i + 1 }))
      const document = canonicalJson({
        clusterId: CLUSTER,
        version: position,
        mode: 'FIPS',
        hsmType: 'hsm2m.medium',
        members,
      })
      const signature = toBase64(engine.ed25519.sign(controller.privateKey, utf8Bytes(isSigned ? document : '')))
      const formerHsms = state.formerIds.map((hsmId) => ({
        ...place,
        hsmId,
        clusterId: CLUSTER,
        isDecommissioned: true,
      }))
      const list = canonicalJson({ formerHsms })
      const former = {
        document: list,
        signature: toBase64(engine.ed25519.sign(controller.privateKey, utf8Bytes(isSigned ? list : ''))),
      }
      return utf8Bytes(canonicalJson({ memberships: [{ document, signature }], former, position }))
    })
  const change = async (...hsmIds: string[]) => {
    Object.assign(state, { hsmIds, position: state.position + 1 })
    polls.check()
    await clock.advance(10)
  }
  const seen: string[] = []
  const onMember = ({ hsmId }: { hsmId: string }) => void seen.push(hsmId)
  const watch = watchMembers(
    { bus, clock, engine },
    { controllerKey: controller.publicKey, periodMillis: 500, onMember },
  )
  return { clock, state, serve, change, seen, watch }
}

test('an HSM that is a member for less than one period is reported, once', async (t) => {
  const { clock, serve, change, seen } = await watching()
  serve()
  await clock.advance(1100)
  await change(FIRST, SECOND)
  await change(FIRST)
  await clock.advance(3000)
  t.deepEqual(seen, [FIRST, SECOND])
})

test('an HSM that left before the watch began is reported, if the controller has signed that', async (t) => {
  const { clock, state, serve, change, seen } = await watching()
  Object.assign(state, { formerIds: [SECOND], isSigned: false })
  serve()
  await clock.advance(100)
  t.deepEqual(seen, [])
  state.isSigned = true
  await change(FIRST)
  t.deepEqual(seen, [FIRST, SECOND])
})

test('a membership without the signature of the controller is ignored', async (t) => {
  const { clock, state, serve, change, seen } = await watching()
  serve()
  await clock.advance(100)
  state.isSigned = false
  await change(FIRST, SECOND)
  t.deepEqual(seen, [FIRST])
})

test('the watch outlasts an absent controller, asks seldom while nothing changes, and ends when it is closed', async (t) => {
  const { clock, state, serve, change, seen, watch } = await watching()
  await clock.advance(3000)
  t.true(watch.isSilent())
  serve()
  await clock.advance(5000)
  t.deepEqual([seen, watch.isSilent()], [[FIRST], false])
  t.true(state.requests <= 7)
  watch.close()
  const { requests } = state
  await change(FIRST, SECOND)
  await clock.advance(3000)
  t.deepEqual([seen, state.requests], [[FIRST], requests])
})
