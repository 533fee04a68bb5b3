import { InvalidArgumentError, Option } from 'commander'
import type { Environment } from '@hsmlab/adapter-node/local'
import type { Variable, Warn } from '@hsmlab/instance'

const GLOBAL = 'AWS_ENDPOINT_URL'

/** The ends of the variables' names, by the AWS CLI's name of a service ("Service-specific endpoints", AWS SDKs and Tools Reference Guide). */
const SERVICES: ReadonlyMap<string, string> = new Map(
  Object.entries({
    cloudhsmv2: 'CLOUDHSM_V2',
    cloudtrail: 'CLOUDTRAIL',
    cloudwatch: 'CLOUDWATCH',
    ebs: 'EBS',
    ec2: 'EC2',
    iam: 'IAM',
    kms: 'KMS',
    logs: 'CLOUDWATCH_LOGS',
    ram: 'RAM',
    rds: 'RDS',
    redshift: 'REDSHIFT',
    s3: 'S3',
    s3control: 'S3_CONTROL',
    sts: 'STS',
  }),
)

const readServices = (text: string, before: ReadonlyArray<string> = []): ReadonlyArray<string> => {
  const names = text
    .toLowerCase()
    .split(/[\s,]+/)
    .filter((name) => name !== '')
  if (names.length > 0 && names.every((name) => SERVICES.has(name))) return [...new Set([...before, ...names])]
  throw new InvalidArgumentError(`Name services with commas between them: ${[...SERVICES.keys()].join(', ')}.`)
}

export const servicesOption = (): Option =>
  new Option(
    '--services <NAMES>',
    'set the endpoints of only these AWS services, such as kms,cloudhsmv2, so that another emulator can serve the rest',
  ).argParser(readServices)

/** Replaces the endpoint of all services with one endpoint for each of `services`. `inherited` is the user's own environment. */
export const onlyServices = (
  variables: ReadonlyArray<Variable>,
  services: ReadonlyArray<string> | undefined,
  inherited: Environment,
  warn: Warn,
): ReadonlyArray<Variable> => {
  const valueOf = (name: string): string | undefined => variables.find((each) => each.name === name)?.value
  const endpoint = valueOf(GLOBAL)
  if (services === undefined || endpoint === undefined) return variables
  const fix = 'Set it to the other emulator.'
  if (!inherited[GLOBAL]) warn(`${GLOBAL} is not set, so services without their own endpoint go to AWS itself. ${fix}`)
  if (inherited[GLOBAL] === endpoint) warn(`${GLOBAL} names hsmlab, so the other services go there too. ${fix}`)
  const names = services.map((service) => `${GLOBAL}_${SERVICES.get(service)}`)
  return [
    ...variables.filter(({ name }) => !name.startsWith(GLOBAL)),
    ...names.map((name) => ({ name, value: valueOf(name) ?? endpoint })),
  ]
}

/** These variables make some SDKs ignore the credentials of the instance, or send a real session token. */
const OF_AN_ACCOUNT = ['AWS_PROFILE', 'AWS_DEFAULT_PROFILE', 'AWS_SESSION_TOKEN', 'AWS_SECURITY_TOKEN']

/** Neutralizes the AWS settings of a developer's shell that would override `variables`. An empty value means unset. */
export const againstAwsSettings = (
  variables: ReadonlyArray<Variable>,
  inherited: Environment,
): ReadonlyArray<Variable> => {
  const has = (name: string): boolean => variables.some((each) => each.name === name)
  const overriding = [
    ...(has(GLOBAL) ? [...SERVICES.values()].map((service) => `${GLOBAL}_${service}`) : []),
    ...(has('AWS_ACCESS_KEY_ID') ? OF_AN_ACCOUNT : []),
  ]
  return [
    ...overriding.filter((name) => inherited[name] && !has(name)).map((name) => ({ name, value: '' })),
    // ~/.aws/config can have this setting too, and the variable overrides it.
    { name: 'AWS_IGNORE_CONFIGURED_ENDPOINT_URLS', value: 'false' },
  ]
}
