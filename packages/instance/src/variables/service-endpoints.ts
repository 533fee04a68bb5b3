import type { Environment } from '@hsmlab/adapter-node/local'
import { endpointsOfProfiles, selectedProfiles } from './aws-profiles.ts'
import type { Variable } from './remote-variables.ts'

export const GLOBAL_ENDPOINT = 'AWS_ENDPOINT_URL'

/** The endpoint variables of hsmlab's services, by their names in the AWS CLI ("Service-specific endpoints", AWS SDKs and Tools). */
export const SERVICE_ENDPOINTS = {
  cloudhsmv2: 'AWS_ENDPOINT_URL_CLOUDHSM_V2',
  cloudtrail: 'AWS_ENDPOINT_URL_CLOUDTRAIL',
  cloudwatch: 'AWS_ENDPOINT_URL_CLOUDWATCH',
  ebs: 'AWS_ENDPOINT_URL_EBS',
  ec2: 'AWS_ENDPOINT_URL_EC2',
  iam: 'AWS_ENDPOINT_URL_IAM',
  kms: 'AWS_ENDPOINT_URL_KMS',
  logs: 'AWS_ENDPOINT_URL_CLOUDWATCH_LOGS',
  ram: 'AWS_ENDPOINT_URL_RAM',
  rds: 'AWS_ENDPOINT_URL_RDS',
  redshift: 'AWS_ENDPOINT_URL_REDSHIFT',
  s3: 'AWS_ENDPOINT_URL_S3',
  s3control: 'AWS_ENDPOINT_URL_S3_CONTROL',
  sts: 'AWS_ENDPOINT_URL_STS',
} as const

export type ServiceName = keyof typeof SERVICE_ENDPOINTS

/** Decides which AWS services a program reaches at its instance. */
export type Routing = Readonly<{
  /** The value of `--services`. All other services keep the user's endpoints. */
  services?: ReadonlyArray<ServiceName> | undefined
  /** The variables are for the user's own shell, which keeps its endpoints for the services that hsmlab lacks. */
  isForShell?: boolean
}>

/** Vault and Terraform prefer these older variables to the standard ones. */
const OLDER_ENDPOINTS: Readonly<Record<string, ServiceName>> = {
  AWS_IAM_ENDPOINT: 'iam',
  AWS_KMS_ENDPOINT: 'kms',
  AWS_S3_ENDPOINT: 's3',
  AWS_STS_ENDPOINT: 'sts',
  TF_AWS_IAM_ENDPOINT: 'iam',
  TF_AWS_S3_ENDPOINT: 's3',
  TF_AWS_STS_ENDPOINT: 'sts',
}

/** The variables that can send one of hsmlab's services past `AWS_ENDPOINT_URL`. */
export const serviceEndpointVariables = (): ReadonlyArray<string> => [
  ...Object.values(SERVICE_ENDPOINTS),
  ...Object.keys(OLDER_ENDPOINTS),
]

/** The endpoint variables of single services that the user has set. */
const endpointVariablesIn = (inherited: Environment): ReadonlyArray<string> =>
  Object.keys(inherited)
    .filter((name) => inherited[name] && (name.startsWith(`${GLOBAL_ENDPOINT}_`) || name in OLDER_ENDPOINTS))
    .toSorted()

/** Replaces the endpoint of all services with one endpoint for each of `services`. */
export const onlyServices = (
  variables: ReadonlyArray<Variable>,
  services: Routing['services'],
): ReadonlyArray<Variable> => {
  const valueOf = (name: string): string | undefined => variables.find((each) => each.name === name)?.value
  const endpoint = valueOf(GLOBAL_ENDPOINT)
  if (services === undefined || endpoint === undefined) return variables
  return [
    ...variables.filter(({ name }) => !name.startsWith(GLOBAL_ENDPOINT)),
    ...services
      .map((service) => SERVICE_ENDPOINTS[service])
      .map((name) => ({ name, value: valueOf(name) ?? endpoint })),
  ]
}

/** The user's endpoint variables that programs do not get. Only `--services` lets a program under test reach another endpoint. */
export const ignoredEndpoints = (
  inherited: Environment,
  { services, isForShell = false }: Routing,
): ReadonlyArray<string> =>
  endpointVariablesIn(inherited).filter((name) =>
    services === undefined
      ? !isForShell || serviceEndpointVariables().includes(name)
      : services.some((service) => OLDER_ENDPOINTS[name] === service),
  )

/** The services that these variables of an instance lead to. `undefined`: all of them. */
export const servicesIn = (variables: ReadonlyArray<Variable>): Routing['services'] => {
  const has = (name: string): boolean => variables.some((each) => each.name === name)
  const all = Object.keys(SERVICE_ENDPOINTS) as ReadonlyArray<ServiceName>
  return has(GLOBAL_ENDPOINT) ? undefined : all.filter((service) => has(SERVICE_ENDPOINTS[service]))
}

export type ConfiguredEndpoint = Readonly<{
  url: string
  /** The name of the variable, or the section and its file. */
  source: string
  /** Whether the URL is the value of the variable of one service that hsmlab lacks. */
  isOfAbsentService: boolean
  /** The profiles that use the endpoint. It is present only for an endpoint in a file, if the variables select none of them. */
  unselectedProfiles?: ReadonlyArray<string>
}>

/** All endpoints that the user's variables and shared files name. */
export const configuredEndpoints = (inherited: Environment): ReadonlyArray<ConfiguredEndpoint> => {
  const own = new Set([GLOBAL_ENDPOINT, ...serviceEndpointVariables()])
  const selected = selectedProfiles(inherited)
  return [
    ...Object.entries(inherited).flatMap(([name, url]) =>
      url && (own.has(name) || name.startsWith(`${GLOBAL_ENDPOINT}_`))
        ? [{ url, source: name, isOfAbsentService: !own.has(name) }]
        : [],
    ),
    ...endpointsOfProfiles(inherited).map(({ profiles, ...endpoint }) => ({
      ...endpoint,
      isOfAbsentService: false,
      ...(!profiles.some((name) => selected.includes(name)) && { unselectedProfiles: profiles }),
    })),
  ]
}

/** A URL may contain a password or a token, which a message must not show. */
const originOf = (url = ''): string =>
  /^https?:/i.test(url) && URL.canParse(url) ? new URL(url).origin : 'an invalid URL'

const restOf = (
  services: ReadonlyArray<ServiceName>,
  rest: string | undefined,
  own: ReadonlyArray<Variable>,
): string => {
  const fix = 'Set it to the other emulator.'
  if (!rest) return `${GLOBAL_ENDPOINT} is not set, so services without their own endpoint go to AWS itself. ${fix}`
  if (own.some(({ value }) => value === rest))
    return `${GLOBAL_ENDPOINT} names hsmlab, so the other services go there too. ${fix}`
  return `hsmlab serves only ${services.join(', ')}. ${GLOBAL_ENDPOINT} sends the other services to ${originOf(rest)}.`
}

/**
 * One line that names each service that programs reach elsewhere, and each endpoint variable that is ignored. `undefined` if there is
 * neither. `own`: the variables of the instance, if it runs already.
 */
export const routingNotice = (
  inherited: Environment,
  routing: Routing = {},
  own: ReadonlyArray<Variable> = [],
): string | undefined => {
  const { services } = routing
  // A run with --services has lent this instance, and has printed the line.
  if (own.length > 0 && !own.some(({ name }) => name === GLOBAL_ENDPOINT)) return undefined
  const replaced: ReadonlyArray<string> = (services ?? ['s3control' as const]).map(
    (service) => SERVICE_ENDPOINTS[service],
  )
  const foreign = endpointVariablesIn(inherited)
    .filter((name) => !replaced.includes(name))
    .filter((name) => !own.some(({ value }) => value === inherited[name]))
  const ignored = ignoredEndpoints(inherited, routing).filter((name) => foreign.includes(name))
  const kept = foreign.filter((name) => !ignored.includes(name)).map((name) => `${name} (${originOf(inherited[name])})`)
  const sentences = [
    services && restOf(services, inherited[GLOBAL_ENDPOINT], own),
    kept.length > 0 && `Your environment sends services away from hsmlab: ${kept.join(', ')}.`,
    ignored.length > 0 &&
      `${ignored.join(', ')} ${ignored.length === 1 ? 'is' : 'are'} ignored, so that these calls reach hsmlab. To use another endpoint, see docs/aws/endpoint.md#send-a-service-elsewhere`,
  ]
  return sentences.filter(Boolean).join(' ') || undefined
}
