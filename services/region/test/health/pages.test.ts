import test from 'ava'
import { newCluster, newHsm } from '@hsmlab/aws-cloudhsm/testing'
import type { Controller } from '@hsmlab/controller'
import { controlPlaneView } from '../../src/control-plane-view.ts'
import { healthOf, type HealthOptions } from '../../src/health/health.ts'
import { apiLab } from '../api.ts'

const EMPTY = new Uint8Array(0)

const healthIn = (controller: Controller, options?: HealthOptions, wasReady?: boolean) =>
  healthOf(controlPlaneView(controller).clusters, options, wasReady)

test('unsigned GET requests list the clusters as text or JSON, but signed requests go to the API', async (t) => {
  const api = await apiLab()
  t.teardown(() => api.close())
  const clusterId = await newCluster(api)
  const get = (path: string, headers = {}, method = 'GET') => api.handler({ method, path, headers, body: EMPTY })
  const health = await get('/health')
  t.is(health.status, 200)
  t.like(JSON.parse(health.body), { status: 'ready', clusters: [{ clusterId, state: 'UNINITIALIZED', hsms: 0 }] })
  t.regex((await get('/')).body, new RegExp(`${clusterId} UNINITIALIZED, 0 of 0 HSMs`))
  t.is((await get('/', { accept: 'application/json' })).body, health.body)
  t.is((await get('/health', {}, 'HEAD')).status, 200)
  t.like(JSON.parse((await get('/_localstack/health')).body), { services: { cloudhsmv2: 'running' } })
  const authorization = 'AWS4-HMAC-SHA256 Credential=A/20261124/us-east-1/s3/aws4_request, SignedHeaders=host'
  t.regex((await get('/health', { authorization })).body, /does not have Amazon S3/)
})

test('without a usable cluster, hsmlab reports that it is not ready and why', async (t) => {
  const api = await apiLab()
  t.teardown(() => api.close())
  t.is(healthIn(api.controller()).missing, 'There is no cluster.')
  t.is(healthIn(api.controller(), { isEmpty: true }).missing, undefined)
  const clusterId = await newCluster(api)
  await newHsm(api, clusterId)
  t.is(healthIn(api.controller()).missing, `Cluster ${clusterId} is UNINITIALIZED, not ACTIVE.`)
})

/** The same controller, whose one cluster is in use and has HSMs in these states. */
const inUse = async (api: Awaited<ReturnType<typeof apiLab>>, states: ReadonlyArray<string>): Promise<Controller> => {
  const clusterId = await newCluster(api)
  await newHsm(api, clusterId)
  const controller = api.controller()
  const { plane, position } = controller.state()
  const cluster = plane.clusters[clusterId as never]
  const [hsm] = Object.values(cluster?.hsms ?? {})
  const hsms = Object.fromEntries(states.map((state, i) => [`hsm-${i}`, { ...hsm, hsmId: `hsm-${i}`, state }]))
  const clusters = { [clusterId]: { ...cluster, phase: 'ACTIVE', trustAnchor: 'a certificate', hsms } }
  return {
    ...controller,
    state: () => ({ plane: { ...plane, clusters }, position }) as never,
    sighting: () => ({ isSilent: false, description: { condition: 'serving' } }) as never,
  }
}

test('readiness needs two HSMs, and adding another HSM later does not affect it', async (t) => {
  const api = await apiLab()
  t.teardown(() => api.close())
  t.regex(healthIn(await inUse(api, ['ACTIVE'])).missing ?? '', /has 1 HSM\(s\) that serve clients/)
  t.is(healthIn(await inUse(api, ['ACTIVE', 'ACTIVE'])).missing, undefined)
  const growing = await inUse(api, ['ACTIVE', 'ACTIVE', 'CREATE_IN_PROGRESS'])
  t.regex(healthIn(growing).missing ?? '', /is UPDATE_IN_PROGRESS/)
  t.is(healthIn(growing, {}, true).missing, undefined)
})
