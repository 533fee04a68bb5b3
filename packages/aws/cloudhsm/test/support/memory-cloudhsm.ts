import { awsFront, openAccess } from '@hsmlab/aws-front'
import type { Json } from '@hsmlab/base'
import type { Controller } from '@hsmlab/controller'
import { controllerLab, type LabOptions } from '@hsmlab/controller/lab'
import { quickEngine } from '@hsmlab/crypto/testing'
import type { HttpHandler, HttpIncoming, HttpResponse } from '@hsmlab/ports'
import { memoryBus, memoryDisk, memoryLogger, seededRandom, virtualClock } from '@hsmlab/ports/memory'
import { cloudhsm } from '../../src/service.ts'
import { exchangeWith } from './exchange.ts'

export type { Exchange } from './exchange.ts'

export type JsonResponse = Readonly<{ status: number; headers: HttpResponse['headers']; body: Record<string, Json> }>

export const AUTHORIZATION =
  'AWS4-HMAC-SHA256 Credential=AKIDEXAMPLE/20261124/us-east-1/cloudhsm/aws4_request, ' +
  `SignedHeaders=content-type;host;x-amz-date;x-amz-target, Signature=${'0a'.repeat(32)}`

export const authorizationOf = (accessKey: string, region: string): string =>
  AUTHORIZATION.replace('AKIDEXAMPLE', accessKey).replace('us-east-1', region)

const STEPS_MAX = 2000

const memoryPorts = () => {
  const clock = virtualClock({ settle: () => new Promise((resolve) => void setImmediate(resolve)) })
  const random = seededRandom(1)
  const disks = { disk: memoryDisk(), vault: memoryDisk() }
  const bus = memoryBus({ clock })
  return { clock, random, logger: memoryLogger(), bus, engine: quickEngine({ random }), ...disks }
}

type EndpointOf = (env: ReturnType<typeof memoryPorts>, controller: Controller) => HttpHandler<HttpIncoming>

const cloudhsmEndpoint: EndpointOf = (env, controller) =>
  awsFront({ ...env, access: openAccess }, [cloudhsm(controller)])

/** The CloudHSM API on an in-memory controller with scripted hsm-nodes. Its virtual clock advances only while a test waits. */
export const memoryCloudhsm = async (options: LabOptions = {}, endpointOf = cloudhsmEndpoint) => {
  const env = memoryPorts()
  const { clock, logger } = env
  const lab = await controllerLab(env, options)
  const handler = exchangeWith(endpointOf(env, lab.controller()))

  /** Sends raw bytes. `headers` override the default headers. */
  const send = (headers: Readonly<Record<string, string | undefined>>, body: Uint8Array) =>
    handler({
      method: 'POST',
      path: '/',
      headers: { 'content-type': 'application/x-amz-json-1.1', authorization: AUTHORIZATION, ...headers },
      body,
    })
  const call = async (operation: string, input: Json, authorization = AUTHORIZATION): Promise<JsonResponse> => {
    const target = `BaldrApiService.${operation}`
    const bytes = Buffer.from(typeof input === 'string' ? input : JSON.stringify(input))
    const { status, headers, body } = await send({ 'x-amz-target': target, authorization }, bytes)
    return { status, headers, body: JSON.parse(body) as Record<string, Json> }
  }
  const until = async (holds: () => boolean): Promise<void> => {
    for (let step = 0; step < STEPS_MAX && !holds(); step++) await clock.advanceToNext()
    if (!holds()) throw new Error('the condition never became true')
  }
  return { ...lab, until, clock, handler, send, call, logger, env }
}
export type MemoryCloudhsm = Awaited<ReturnType<typeof memoryCloudhsm>>

export const messageOf = ({ body }: JsonResponse): string => JSON.stringify(body['Message'] ?? null).slice(1, -1)

export const SUBNETS = ['a', 'b', 'c'].map((_, zone) => `subnet-000000000000487d${zone + 1}`)
export const createCluster = { HsmType: 'hsm2m.medium', Mode: 'FIPS', SubnetIds: SUBNETS }

type Cluster = Readonly<{ ClusterId: string; State: string; Hsms: ReadonlyArray<Json> }>
export const clusterIn = ({ body }: JsonResponse): Cluster & Readonly<Record<string, Json>> => body['Cluster'] as never
export const clustersIn = ({ body }: JsonResponse): ReadonlyArray<Cluster & Readonly<Record<string, Json>>> =>
  body['Clusters'] as never

/** Creates a cluster, and waits until it is UNINITIALIZED. */
export const newCluster = async (api: MemoryCloudhsm, input: Json = createCluster): Promise<string> => {
  const { ClusterId } = clusterIn(await api.call('CreateCluster', input))
  await api.until(() => api.cluster(ClusterId as never).phase === 'UNINITIALIZED')
  await api.clock.advance(1)
  return ClusterId
}

/** Creates an HSM, and waits until it is ACTIVE. */
export const newHsm = async (api: MemoryCloudhsm, clusterId: string, zone = 'us-east-1a'): Promise<string> => {
  const { body } = await api.call('CreateHsm', { ClusterId: clusterId, AvailabilityZone: zone })
  const { HsmId } = body['Hsm'] as { HsmId: string }
  await api.until(() => api.cluster(clusterId as never).hsms[HsmId as never]?.state === 'ACTIVE')
  return HsmId
}

export type Backup = Readonly<Record<string, Json>> & Readonly<{ BackupId: string; BackupArn: string }>

export const backupsIn = async (
  api: MemoryCloudhsm,
  input: Json = {},
  authorization?: string,
): Promise<ReadonlyArray<Backup>> => (await api.call('DescribeBackups', input, authorization)).body['Backups'] as never

/** Creates an ACTIVE cluster with one HSM, and waits for its first backup. */
export const backedUp = async (api: MemoryCloudhsm): Promise<Readonly<{ clusterId: string; backup: Backup }>> => {
  const clusterId = await newCluster(api)
  const hsmId = await newHsm(api, clusterId)
  await api.call('InitializeCluster', { ClusterId: clusterId, SignedCert: 'cert', TrustAnchor: 'ca' })
  await api.until(() => api.cluster(clusterId as never).phase === 'INITIALIZED')
  api.hsmNode('us-east-1a' as never).activate(hsmId as never)
  await api.until(() => api.cluster(clusterId as never).backups.length === 1)
  const [backup] = await backupsIn(api)
  if (backup === undefined) throw new Error('no backup is described')
  return { clusterId, backup }
}
