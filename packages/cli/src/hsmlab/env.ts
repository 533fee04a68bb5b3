import * as E from 'fp-ts/lib/Either.js'
import { isRemote, type ProductAddress, withControl } from '@hsmlab/adapter-node/local'
import { MODULE_CURE, moduleForPrograms } from '@hsmlab/pkcs11-module'
import type { Environment } from '../shared/data-directory.ts'
import { type EnvFormat, envText, type Variable } from './env-format.ts'
import { type Outcome, type Problem, told } from './outcome.ts'
import { remoteVariables, variablesForOtherHosts, type Warn } from './remote-env.ts'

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

/** The variables for programs on this host that use the product. */
export const variablesOf = (
  product: ProductAddress,
  environment: Environment = {},
  warn: Warn = () => undefined,
): Promise<E.Either<Problem, ReadonlyArray<Variable>>> => {
  if (isRemote(product)) return remoteVariables(product, environment['HSMLAB_ENDPOINT'] || undefined, warn)
  return withControl(product, async (control) => {
    const answer = await control.call('env', {})
    if (E.isLeft(answer)) return answer
    const own = asPublished(answer.right.variables, environment)
    // It would override HSMLAB_DATA in later commands.
    const noUrl = (environment['HSMLAB_URL'] ?? '') === '' ? [] : [{ name: 'HSMLAB_URL', value: '' }]
    return E.right([...own, ...moduleVariables(own), ...noUrl])
  })
}

/** `remote`: the variables are for commands on another host, which knows this one by that name. */
export type EnvOptions = Readonly<{ format: EnvFormat; remote?: string | true }>

/** `hsmlab env`. */
export const env = async (
  product: ProductAddress,
  { format, remote }: EnvOptions,
  environment: Environment,
  warn: Warn,
): Promise<Outcome> => {
  const variables = await (remote === undefined
    ? variablesOf(product, environment, warn)
    : variablesForOtherHosts(product, remote === true ? undefined : remote, warn))
  if (E.isLeft(variables)) return variables
  const json = Object.fromEntries(variables.right.map(({ name, value }) => [name, value]))
  return E.right(told(json, format === 'json' ? JSON.stringify(json, undefined, 2) : envText(variables.right, format)))
}
