import { homedir } from 'node:os'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, isRemote, type ProductAddress, systemReason, withControl } from '@hsmlab/adapter-node/local'
import { MODULE_CURE, moduleForPrograms } from '@hsmlab/pkcs11-module'
import { type EnvFormat, envText, type Variable } from './env-format.ts'
import { type Outcome, type Problem, told } from './outcome.ts'
import { remoteVariables, variablesForOtherHosts, type Warn } from './remote-env.ts'
import { resolvesAccounts, s3ControlUrl } from './s3-control-env.ts'
import { trustVariables } from './trust-env.ts'

/** Adds the path of the PKCS#11 module beside this command, unless the product has named a shared one. */
const moduleVariables = (others: ReadonlyArray<Variable>): ReadonlyArray<Variable> => {
  if (others.some(({ name }) => name === 'HSMLAB_PKCS11_MODULE')) return []
  const value = moduleForPrograms()
  if (value !== undefined) return [{ name: 'HSMLAB_PKCS11_MODULE', value }]
  // Standard output is evaluated by a shell.
  process.stderr.write(`hsmlab: HSMLAB_PKCS11_MODULE is not set: ${MODULE_CURE}\n`)
  return []
}

/** `HSMLAB_ENDPOINT` replaces the address of the AWS endpoint, for ports that are published under another address. */
const asPublished = (
  variables: ReadonlyArray<Variable>,
  { HSMLAB_ENDPOINT: published = '' }: Environment,
): ReadonlyArray<Variable> =>
  published === ''
    ? variables
    : variables.map((each) => (each.name === 'AWS_ENDPOINT_URL' ? { ...each, value: published } : each))

type Variables = Promise<E.Either<Problem, ReadonlyArray<Variable>>>

const productVariables = (product: ProductAddress, environment: Environment, warn: Warn): Variables => {
  if (isRemote(product)) return remoteVariables(product, environment['HSMLAB_ENDPOINT'] || undefined, warn)
  return withControl(product, async (control) => {
    const answer = await control.call('env', {})
    if (E.isLeft(answer)) return answer
    if (answer.right.warning !== undefined && !environment['HSMLAB_ENDPOINT']) warn(answer.right.warning)
    const own = asPublished(answer.right.variables, environment)
    // It would override HSMLAB_DATA in later commands.
    const noUrl = (environment['HSMLAB_URL'] ?? '') === '' ? [] : [{ name: 'HSMLAB_URL', value: '' }]
    return E.right([...own, ...moduleVariables(own), ...noUrl])
  })
}

/** The variables for programs on this host that use the product. `isHttps`: they reach the AWS endpoint so. */
export const variablesOf = async (
  product: ProductAddress,
  environment: Environment = {},
  warn: Warn = () => undefined,
  isHttps = false,
): Variables => {
  const told = await productVariables(product, environment, warn)
  if (E.isLeft(told)) return told
  const secured = ({ name, value }: Variable): Variable => ({
    name,
    value: isHttps && name === 'AWS_ENDPOINT_URL' ? value.replace(/^http:/, 'https:') : value,
  })
  const variables = told.right.map(secured)
  const endpoint = variables.find(({ name }) => name === 'AWS_ENDPOINT_URL')?.value ?? ''
  const value = s3ControlUrl(endpoint, await resolvesAccounts())
  return E.right(value === undefined ? variables : [...variables, { name: 'AWS_ENDPOINT_URL_S3_CONTROL', value }])
}

/** The CA of a product on the network is kept in the user's cache. */
const trustOf = async (product: ProductAddress, environment: Environment, isForAll: boolean): Variables => {
  const told = await withControl(product, ({ call }) => call('endpointCa', {}))
  if (E.isLeft(told)) return told
  const cache = environment['XDG_CACHE_HOME'] || join(homedir(), '.cache')
  const folder = join(isRemote(product) ? join(cache, 'hsmlab') : product, 'endpoint-ca')
  try {
    return E.right(await trustVariables({ ca: told.right.certificate, folder, environment, isForAll }))
  } catch (cause) {
    return E.left({
      code: 'CaNotWritten',
      message: `The endpoint's CA cannot be written to ${folder}: ${systemReason(cause)}.`,
    })
  }
}

/** Without `--https` nothing needs the CA. A dotenv file is read on other machines, which have none of these files. */
const shellVariables = async (
  product: ProductAddress,
  { format, https }: EnvOptions,
  environment: Environment,
  warn: Warn,
): Variables => {
  const isHttps = https === true
  const own = await variablesOf(product, environment, warn, isHttps)
  if (E.isLeft(own) || (format === 'dotenv' && !isHttps)) return own
  const trust = await trustOf(product, environment, isHttps)
  if (E.isRight(trust)) return E.right([...own.right, ...trust.right])
  return isHttps ? trust : own
}

/** `remote`: the variables are for commands on another host, which knows this one by that name. */
export type EnvOptions = Readonly<{ format: EnvFormat; remote?: string | true; https?: true }>

/** `hsmlab env`. */
export const env = async (
  product: ProductAddress,
  options: EnvOptions,
  environment: Environment,
  warn: Warn,
): Promise<Outcome> => {
  const { format, remote } = options
  const variables = await (remote === undefined
    ? shellVariables(product, options, environment, warn)
    : variablesForOtherHosts(product, remote === true ? undefined : remote, warn))
  if (E.isLeft(variables)) return variables
  if (format === 'cmd' && variables.right.some(({ value }) => /[^\0-~]/.test(value))) {
    warn('A path has letters outside ASCII. cmd reads them right only after: chcp 65001')
  }
  const json = Object.fromEntries(variables.right.map(({ name, value }) => [name, value]))
  return E.right(told(json, format === 'json' ? JSON.stringify(json, undefined, 2) : envText(variables.right, format)))
}
