import { bucketOfHost, type HttpHead, type HttpRequest } from '@hsmlab/ports'
import { signatureScope } from '../access/signature-scope.ts'
import { formOf, textAt } from '../codec/form.ts'
import { rpcRouteOf, shortNameOf } from '../protocols/rpc-route.ts'
import { KNOWN_SERVICES, type KnownService } from './known-service.ts'

/** Paths of the sign-in operations, which are called without a signature ("IAM Identity Center OIDC API Reference"). */
const UNSIGNED_PATHS: Readonly<Record<string, string>> = {
  '/federation/credentials': 'SSO',
  '/assignment/accounts': 'SSO',
  '/assignment/roles': 'SSO',
  '/logout': 'SSO',
  '/token': 'SSO OIDC',
  '/client/register': 'SSO OIDC',
  '/device_authorization': 'SSO OIDC',
  '/v1/token': 'Signin',
}

const targetOf = (request: HttpRequest): string | undefined =>
  rpcRouteOf(request)?.service ?? request.headers['x-amz-target']?.split('.').slice(0, -1).join('.')

/** Clients name a service with or without a namespace. */
const hasTarget = ({ targetPrefix }: KnownService, target: string | undefined): boolean =>
  targetPrefix !== '' && target !== undefined && shortNameOf(targetPrefix) === shortNameOf(target)

/** SDKs name the service in their user agent: `api/dynamodb#3.332.0`. */
const serviceInUserAgent = ({ headers }: HttpRequest): string | undefined => {
  const agent = `${headers['x-amz-user-agent'] ?? ''} ${headers['user-agent'] ?? ''}`
  return /\bapi\/([\w-]+)/.exec(agent)?.[1]?.replace(/[_-]/g, '').toLowerCase()
}

const versionOf = (request: HttpRequest): string | undefined => {
  const form = formOf(request)
  return form && textAt(form, 'Version')
}

/** Requests of the query protocols are forms, those of the JSON protocols have a target, and others a path. */
const kindOf = ({ protocol }: KnownService): string => {
  if (protocol === 'query' || protocol === 'ec2') return 'form'
  return protocol.startsWith('rest-') ? 'path' : 'target'
}

const plainId = ({ serviceId }: KnownService): string => serviceId.replace(/[ -]/g, '').toLowerCase()

/** Chooses the candidate service that best matches the request, preferring `served` services. */
const likeliest = (
  request: HttpRequest,
  services: ReadonlyArray<KnownService>,
  served: ReadonlySet<string>,
): KnownService | undefined => {
  const [target, form, agent] = [targetOf(request), formOf(request), serviceInUserAgent(request)]
  const version = form && textAt(form, 'Version')
  const kind = form !== undefined ? 'form' : target !== undefined ? 'target' : 'path'
  const score = (service: KnownService): number =>
    (hasTarget(service, target) ? 8 : 0) +
    (service.apiVersion === version ? 2 : 0) +
    (kindOf(service) === kind ? 4 : 0) +
    (plainId(service) === agent ? 3 : 0) +
    (plainId(service) === service.signingName ? 1 : 0) +
    (plainId(service).startsWith(service.signingName) ? 1 : 0) +
    (served.has(service.serviceId) ? 5 : 0)
  return [...services].sort((a, b) => score(b) - score(a))[0]
}

const ofHost = ({ headers }: HttpRequest): ReadonlyArray<KnownService> => {
  const host = headers['host'] ?? ''
  return KNOWN_SERVICES.filter(
    ({ hostPrefix }) => host.startsWith(`${hostPrefix}.`) || host.includes(`.${hostPrefix}.`),
  )
}

/** Recognizes an unsigned request of an AWS client by headers that no other client sends. */
const isOfSdk = ({ headers }: HttpRequest): boolean =>
  /aws-|boto/i.test(headers['user-agent'] ?? '') || Object.keys(headers).some((name) => name.startsWith('x-amz-'))

const BY_SIGNING_NAME: ReadonlyMap<string, ReadonlyArray<KnownService>> = KNOWN_SERVICES.reduce(
  (all, service) => all.set(service.signingName, [...(all.get(service.signingName) ?? []), service]),
  new Map<string, ReadonlyArray<KnownService>>(),
)

const S3 = KNOWN_SERVICES.find(({ serviceId }) => serviceId === 'S3')
const S3_CONTROL = KNOWN_SERVICES.find(({ serviceId }) => serviceId === 'S3 Control')

/** Signed for S3, or unsigned and sent to a bucket's own host. */
export const isForBucket = (head: HttpHead, scope = signatureScope(head)): boolean =>
  scope === undefined ? bucketOfHost(head) !== undefined : scope.signingName === 's3'

/** S3 Control has the signing name of S3, and paths that begin with its version. */
const isForS3Control = ({ path, headers }: HttpHead): boolean =>
  headers['x-amz-account-id'] !== undefined && path.startsWith('/v20180820/')

const CLOUDHSM = KNOWN_SERVICES.find(({ serviceId }) => serviceId === 'CloudHSM V2')

const unsigned = (request: HttpRequest, served: ReadonlySet<string>): KnownService | undefined => {
  const target = targetOf(request)
  // Targets of unknown services go to CloudHSM, whose error names its own target prefix.
  if (target !== undefined) return KNOWN_SERVICES.find((service) => hasTarget(service, target)) ?? CLOUDHSM
  const version = versionOf(request)
  if (version !== undefined)
    return likeliest(
      request,
      KNOWN_SERVICES.filter(({ apiVersion }) => apiVersion === version),
      served,
    )
  // Any HTTP client may read public objects.
  if (!isOfSdk(request)) return served.has('S3') && request.path !== '/' ? S3 : undefined
  const id = UNSIGNED_PATHS[request.path]
  if (id !== undefined) return KNOWN_SERVICES.find(({ serviceId }) => serviceId === id)
  // Most unsigned reads are for public objects in S3.
  return likeliest(request, ofHost(request), served) ?? S3
}

/** The ids of the services that a signed request may be for. `undefined`: any service, because the signature does not tell. */
export const signedServiceIds = (head: HttpHead): ReadonlyArray<string> | undefined => {
  const scope = signatureScope(head)
  return scope && BY_SIGNING_NAME.get(scope.signingName)?.map(({ serviceId }) => serviceId)
}

/** Finds the AWS service of a request by the signature's scope, or else by target, API version, path and host. */
export const findService = (
  request: HttpRequest,
  served: ReadonlySet<string> = new Set(),
): KnownService | undefined => {
  const scope = signatureScope(request)
  if (isForBucket(request, scope)) return isForS3Control(request) ? S3_CONTROL : S3
  if (scope === undefined) return unsigned(request, served)
  const signedFor = BY_SIGNING_NAME.get(scope.signingName) ?? []
  return signedFor.length === 1 ? signedFor[0] : (likeliest(request, signedFor, served) ?? unsigned(request, served))
}
