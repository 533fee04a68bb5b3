import test from 'ava'
import type { ClusterFollower } from '../src/follow-clusters.ts'
import { CLUSTER_ID, scriptedCluster } from './scripted/scripted-cluster.ts'
import { right } from './scripted/scripts.ts'

const ENFORCED = { level: 'cluster', anchors: [{ reference: 1, certificate: 'trusted' }] } as const

test('a greeting reports silent HSMs, and waits for them only while its caller needs more', async (t) => {
  const { client, soon } = scriptedCluster({ hsms: 2, prepare: (hsms) => void (hsms[1]!.cut = true) })
  const early = await soon(client.greetHsms((hsms) => hsms.some(({ isReachable }) => isReachable), 5000))
  const late = await soon(client.greetHsms(() => false, 5000))
  t.deepEqual(
    [early.millis, late.millis].map((millis) => Math.round(millis / 1000)),
    [0, 1],
  )
  t.deepEqual(late.value, [
    { address: '10.0.0.10', isReachable: true },
    { address: '10.0.1.10', isReachable: false },
  ])
})

test('an HSM that the controller has deleted is unreachable for a new program, although its link is still open', async (t) => {
  const listed = new Map()
  const clusters = { list: () => ({ clusters: listed }), learn: () => undefined } as unknown as ClusterFollower
  const { client, settled } = scriptedCluster({ hsms: 2, clusters })
  const reachable = async () => (await settled(client.greetHsms(() => false, 1000))).map((hsm) => hsm.isReachable)
  t.deepEqual(await reachable(), [true, true])
  const members = client.connections().slice(1)
  listed.set(CLUSTER_ID, { membership: { version: 1, members } })
  t.deepEqual(await reachable(), [true, true], 'the list is not newer')
  listed.set(CLUSTER_ID, { membership: { version: 2, members } })
  t.deepEqual(await reachable(), [false, true])
})

test('a refused client learns the policy, and tries again only for a program', async (t) => {
  const { client, settled, hsms, clock } = scriptedCluster({ hsms: 1, prepare: ([hsm]) => void (hsm!.mtls = ENFORCED) })
  t.like(await settled(client.greetHsms(() => false, 1000)), [{ isReachable: true, mtls: ENFORCED }])
  t.like(right(await settled(client.certifyListener())), { mtls: ENFORCED })
  hsms[0]!.mtls = { ...ENFORCED, level: 'none' }
  await clock.advance(1000)
  t.like(client.connections(), [{ isRefused: true }])
  t.like(await settled(client.greetHsms(() => false, 1000)), [{ isReachable: true, mtls: undefined }])
  t.like(client.connections(), [{ isRefused: false, connected: true }])
})

test('a client presents its certificate, and reads the current policy at each later greeting', async (t) => {
  const credentials = { certificates: 'trusted', sign: () => new Uint8Array(1) }
  const { client, settled, hsms } = scriptedCluster({
    hsms: 1,
    settings: { credentials },
    prepare: ([hsm]) => void (hsm!.mtls = ENFORCED),
  })
  t.like(await settled(client.greetHsms(() => false, 1000)), [{ isReachable: true, mtls: undefined }])
  hsms[0]!.mtls = { ...ENFORCED, anchors: [] }
  t.deepEqual((await settled(client.greetHsms(() => false, 1000)))[0]?.mtls, hsms[0]!.mtls)
})
