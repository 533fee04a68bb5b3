/*
 * Adding the variables of an instance to the user's environment is not enough. In AWS's SDKs, a profile can override the access keys,
 * a service's own endpoint overrides the common one, FIPS and dual-stack settings refuse any endpoint, and a proxy gets the requests
 * in the clear. Every command and test kit therefore builds a program's environment here.
 */
import type { Environment } from '@hsmlab/adapter-node/local'
import { endpointVariantsInUse, endpointVariantVariables } from './aws-profiles.ts'
import type { Variable } from './remote-variables.ts'
import {
  GLOBAL_ENDPOINT,
  ignoredEndpoints,
  onlyServices,
  type Routing,
  serviceEndpointVariables,
  servicesIn,
} from './service-endpoints.ts'

export const PROFILE_VARIABLES: ReadonlyArray<string> = ['AWS_PROFILE', 'AWS_DEFAULT_PROFILE']

/** These variables make some SDK ignore the instance's access keys, or add parts of a real session to them. */
const OF_AN_ACCOUNT = [
  ...PROFILE_VARIABLES,
  'AWS_SESSION_TOKEN',
  'AWS_SECURITY_TOKEN',
  'AWS_CREDENTIAL_EXPIRATION',
  'AWS_ACCOUNT_ID',
  'AWS_WEB_IDENTITY_TOKEN_FILE',
  'AWS_CONTAINER_CREDENTIALS_FULL_URI',
  'AWS_CONTAINER_CREDENTIALS_RELATIVE_URI',
]

/** The prefix of the variables in which a shell keeps its former values, such as real access keys, for `hsmlab env --unset`. */
export const SAVED_BY_ENV = '_HSMLAB_'

/** These variables take precedence over HSMLAB_DATA. */
const BEFORE_THE_FOLDER = ['HSMLAB_URL', 'HSMLAB_PKCS11_SOCKET']

/** Removing these variables is not enough, because ~/.aws/config can have the settings too. A variable overrides that file. */
const switchedOff = (inherited: Environment): ReadonlyArray<string> => [
  'AWS_IGNORE_CONFIGURED_ENDPOINT_URLS',
  ...endpointVariantsInUse(inherited, ['default', ...PROFILE_VARIABLES.flatMap((name) => inherited[name] || [])]),
]

/** Clients differ in the spelling that they read first. */
const NO_PROXY = ['NO_PROXY', 'no_proxy']

/** Without a proxy variable, the list stays unset: it would make Python ignore the proxy settings of macOS and Windows. */
const proxyExceptions = (own: ReadonlyArray<Variable>, inherited: Environment): ReadonlyArray<Variable> => {
  if (!Object.keys(inherited).some((name) => /^(https?|all)_proxy$/i.test(name) && inherited[name])) return []
  const hosts = own
    .filter(({ name, value }) => name.includes('_URL') && URL.canParse(value))
    .map(({ value }) => new URL(value).hostname.replaceAll(/[[\]]/g, ''))
  return NO_PROXY.map((name) => {
    const before = (inherited[name] || inherited['no_proxy'] || inherited['NO_PROXY'] || '').trim()
    const all = new Set([...before.split(/[\s,]+/).filter(Boolean), '127.0.0.1', 'localhost', '.localhost', ...hosts])
    // Most clients take `*` as a wildcard only if it stands alone.
    return { name, value: before === '*' ? before : [...all].join(',') }
  })
}

/** In AWS's SDK for Java, these system properties take precedence over the variables of an instance. */
const JAVA_ENDPOINT = /(?<!\S)["']?-Daws\.endpointUrl\w*=\S*/g

/** The user's Java options without their endpoints. */
const javaOptions = (inherited: Environment): ReadonlyArray<Variable> =>
  ['JAVA_TOOL_OPTIONS', 'JDK_JAVA_OPTIONS', '_JAVA_OPTIONS'].flatMap((name) => {
    const value = inherited[name]?.replaceAll(JAVA_ENDPOINT, '')
    return value === undefined || value === inherited[name] ? [] : { name, value: value.trim() }
  })

/**
 * The changes to the user's environment with which programs reach an instance. `ofInstance`: the result of `variablesOf`.
 * An empty value means that the variable must be unset.
 */
export const programVariables = (
  ofInstance: ReadonlyArray<Variable>,
  inherited: Environment,
  routing: Routing = {},
): ReadonlyArray<Variable> => {
  const own = onlyServices(ofInstance, routing.services)
  const has = (name: string): boolean => own.some((each) => each.name === name)
  const overriding = [
    ...ignoredEndpoints(inherited, { ...routing, services: servicesIn(own) }),
    // With --iam the instance has no access keys, and users bring their own.
    ...(has('AWS_ACCESS_KEY_ID') ? OF_AN_ACCOUNT : []),
    ...(has('HSMLAB_DATA') ? BEFORE_THE_FOLDER : []),
    ...(routing.isForShell === true ? [] : Object.keys(inherited).filter((name) => name.startsWith(SAVED_BY_ENV))),
  ]
  return [
    ...own,
    ...switchedOff(inherited).map((name) => ({ name, value: 'false' })),
    ...proxyExceptions(own, inherited),
    ...(has(GLOBAL_ENDPOINT) && routing.isForShell !== true ? javaOptions(inherited) : []),
    ...overriding.filter((name) => inherited[name] !== undefined && !has(name)).map((name) => ({ name, value: '' })),
  ]
}

/** The variables that a container must not take from its image, because they would override the `environment` of a program. */
export const overridingVariables = (environment: Environment): ReadonlyArray<string> => [
  ...serviceEndpointVariables(),
  ...endpointVariantVariables(),
  ...(environment['AWS_ACCESS_KEY_ID'] ? OF_AN_ACCOUNT : []),
]

export const byName = (variables: ReadonlyArray<Variable>): Readonly<Record<string, string>> =>
  Object.fromEntries(variables.map(({ name, value }) => [name, value]))

/** The whole environment of a program: `inherited` with the changes of `programVariables`. */
export const programEnvironment = (ofInstance: ReadonlyArray<Variable>, inherited: Environment): Environment => {
  const changes = byName(programVariables(ofInstance, inherited))
  return Object.fromEntries(Object.entries({ ...inherited, ...changes }).filter(([name]) => changes[name] !== ''))
}
