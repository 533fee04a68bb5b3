import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { postDirectly } from '@hsmlab/adapter-node/local'
import type { InternalAccessKey } from '@hsmlab/aws-front'
import type { ClusterMode } from '@hsmlab/domain/cluster'
import { OWN_USER_AGENT } from '@hsmlab/operator-api'
import { READY_MADE } from './facts.ts'

const ANSWER_MILLIS_MAX = 10_000

/** Maps a service's signing name to the prefix of the X-Amz-Target header. */
const TARGETS = { cloudhsm: 'BaldrApiService', kms: 'TrentService' } as const
export type AwsServiceName = keyof typeof TARGETS

/** By default, calls are made in the ready-made cluster's account, and count as hsmlab's own. */
type RegionalEndpoint = Readonly<{ endpoint: string; region: string; account?: string; userAgent?: string }>

/** The credential scope determines a request's Region and account. Without IAM the signature itself is not checked. */
const authorization = (service: AwsServiceName, { region, account = READY_MADE.account }: RegionalEndpoint): string =>
  [
    `AWS4-HMAC-SHA256 Credential=${account}/20260101/${region}/${service}/aws4_request`,
    'SignedHeaders=host;x-amz-date',
    `Signature=${'0'.repeat(64)}`,
  ].join(', ')

const Hsm = t.exact(t.partial({ HsmId: t.string, AvailabilityZone: t.string, State: t.string, StateMessage: t.string }))

/** The fields of a DescribeClusters result that are needed here. */
export const DescribedCluster = t.strict({
  ClusterId: t.string,
  State: t.string,
  Mode: t.string,
  SubnetMapping: t.record(t.string, t.string),
  Hsms: t.readonlyArray(Hsm),
  Certificates: t.exact(t.partial({ ClusterCsr: t.string })),
})
export type DescribedCluster = t.TypeOf<typeof DescribedCluster>

const Described = t.strict({ Clusters: t.readonlyArray(DescribedCluster) })
const Created = t.strict({ Cluster: t.strict({ ClusterId: t.string }) })
const ErrorBody = t.exact(t.partial({ __type: t.string, Message: t.string, message: t.string }))
const Anything = t.UnknownRecord

/** An AWS error. */
export type AwsRefusal = Readonly<{ code: string; message: string }>

/** A client of the instance's AWS endpoint. It uses the same protocol as the AWS CLI. Left: the endpoint's error. */
export interface AwsApiClient {
  /** Calls any operation of these services. */
  readonly ask: (
    service: AwsServiceName,
    operation: string,
    input: object,
  ) => Promise<E.Either<AwsRefusal, Readonly<Record<string, unknown>>>>
  readonly describeClusters: () => Promise<E.Either<string, ReadonlyArray<DescribedCluster>>>
  readonly createCluster: (subnetIds: ReadonlyArray<string>, mode?: ClusterMode) => Promise<E.Either<string, string>>
  readonly createHsm: (clusterId: string, availabilityZone: string) => Promise<E.Either<string, unknown>>
  readonly deleteHsm: (clusterId: string, hsmId: string) => Promise<E.Either<string, unknown>>
  readonly initializeCluster: (
    clusterId: string,
    signedCert: string,
    trustAnchor: string,
  ) => Promise<E.Either<string, unknown>>
}

const headersOf = async (
  scope: RegionalEndpoint,
  service: AwsServiceName,
  operation: string,
  body: string,
  key: InternalAccessKey | undefined,
): Promise<Readonly<Record<string, string>>> => {
  const { endpoint: url, region } = scope
  const target = `${TARGETS[service]}.${operation}`
  if (key === undefined) {
    const type = 'application/x-amz-json-1.1'
    return { 'content-type': type, 'x-amz-target': target, authorization: authorization(service, scope) }
  }
  // Imported lazily, so that a start without IAM is not delayed.
  const { signedHeaders } = await import('@hsmlab/adapter-node/aws')
  return signedHeaders({ url, region, service, credentials: key, target, body, at: new Date() })
}

/** Rejects if the endpoint is unreachable. */
const post = async (
  target: RegionalEndpoint,
  service: AwsServiceName,
  operation: string,
  input: object,
  key: InternalAccessKey | undefined,
): Promise<Readonly<{ status: number; body: unknown }>> => {
  const body = JSON.stringify(input)
  const { userAgent = OWN_USER_AGENT } = target
  const headers = { ...(await headersOf(target, service, operation, body, key)), 'user-agent': userAgent }
  const { status, text } = await postDirectly(target.endpoint, headers, body, ANSWER_MILLIS_MAX)
  return { status, body: text === '' ? {} : (JSON.parse(text) as unknown) }
}

/** `key`: the access key to sign with, if IAM is enabled. */
export const awsApiClient = (target: RegionalEndpoint, key?: InternalAccessKey): AwsApiClient => {
  const ask: AwsApiClient['ask'] = async (service, operation, input) => {
    try {
      const { status, body } = await post(target, service, operation, input, key)
      if (status === 200 && Anything.is(body)) return E.right(body)
      const error = ErrorBody.decode(body)
      const {
        __type: code = `HTTP ${status}`,
        Message,
        message = Message ?? code,
      } = E.isRight(error) ? error.right : {}
      return E.left({ code, message })
    } catch (cause) {
      return E.left({ code: 'NoAnswer', message: cause instanceof Error ? cause.message : 'no answer' })
    }
  }
  const call = async <A>(
    operation: string,
    input: object,
    output: t.Type<A, unknown>,
  ): Promise<E.Either<string, A>> => {
    const answer = await ask('cloudhsm', operation, input)
    if (E.isLeft(answer)) return E.left(`${operation}: ${answer.left.message}`)
    const decoded = output.decode(answer.right)
    return E.isRight(decoded) ? decoded : E.left(`${operation}: unexpected answer`)
  }
  return {
    ask,
    describeClusters: async () => {
      const described = await call('DescribeClusters', {}, Described)
      return E.isLeft(described) ? described : E.right(described.right.Clusters)
    },
    createCluster: async (subnetIds, mode = READY_MADE.mode) => {
      const input = { HsmType: READY_MADE.hsmType, Mode: mode, SubnetIds: subnetIds }
      const created = await call('CreateCluster', input, Created)
      return E.isLeft(created) ? created : E.right(created.right.Cluster.ClusterId)
    },
    createHsm: (ClusterId, AvailabilityZone) => call('CreateHsm', { ClusterId, AvailabilityZone }, Anything),
    deleteHsm: (ClusterId, HsmId) => call('DeleteHsm', { ClusterId, HsmId }, Anything),
    initializeCluster: (ClusterId, SignedCert, TrustAnchor) =>
      call('InitializeCluster', { ClusterId, SignedCert, TrustAnchor }, Anything),
  }
}
