import test from 'ava'
import { scriptedCluster } from './scripted/scripted-cluster.ts'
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
