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
  /** A test suite must not depend on the shell, so no variable sends a service of hsmlab elsewhere. */
  isForKit?: boolean
}>

/** These services handle keys and credentials. Only `--services` sends them elsewhere. */
const KEY_SERVICES: ReadonlyArray<ServiceName> = ['cloudhsmv2', 'kms', 'sts']

/** Vault and Terraform prefer these older variables to the standard ones. */
const OLDER_ENDPOINTS = ['AWS_KMS_ENDPOINT', 'AWS_STS_ENDPOINT']

/** The variables that can send keys or credentials past `AWS_ENDPOINT_URL`. */
export const keyEndpointVariables = (): ReadonlyArray<string> => [
  ...KEY_SERVICES.map((service) => SERVICE_ENDPOINTS[service]),
  ...OLDER_ENDPOINTS,
]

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

/** The user's endpoint variables that programs do not get, if the instance serves all services. */
export const ignoredEndpoints = (inherited: Environment, { isForKit = false }: Routing): ReadonlyArray<string> => {
  // A service at the same address as one of these belongs to another instance, as after `hsmlab env --services kms,s3`.
  const addresses = new Set(KEY_SERVICES.map((service) => inherited[SERVICE_ENDPOINTS[service]]))
  const standard = Object.values(SERVICE_ENDPOINTS).filter((name) => isForKit || addresses.has(inherited[name]))
  return [...standard, ...OLDER_ENDPOINTS].filter((name) => inherited[name])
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
  const own = new Set([GLOBAL_ENDPOINT, ...Object.values(SERVICE_ENDPOINTS), ...OLDER_ENDPOINTS])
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
  const foreign = Object.keys(inherited)
    .filter((name) => name.startsWith(`${GLOBAL_ENDPOINT}_`) || OLDER_ENDPOINTS.includes(name))
    .filter((name) => inherited[name] && !replaced.includes(name))
    .filter((name) => !own.some(({ value }) => value === inherited[name]))
    .toSorted()
  const ignored = services ? [] : ignoredEndpoints(inherited, routing).filter((name) => foreign.includes(name))
  const kept = foreign.filter((name) => !ignored.includes(name)).map((name) => `${name} (${originOf(inherited[name])})`)
  const sentences = [
    services && restOf(services, inherited[GLOBAL_ENDPOINT], own),
    kept.length > 0 && `Your environment sends services away from hsmlab: ${kept.join(', ')}.`,
    ignored.length > 0 &&
      `${ignored.join(', ')} ${ignored.length === 1 ? 'is' : 'are'} ignored, so that these calls reach hsmlab.`,
  ]
  return sentences.filter(Boolean).join(' ') || undefined
}
