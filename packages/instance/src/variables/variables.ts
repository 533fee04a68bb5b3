import * as E from 'fp-ts/lib/Either.js'
import { type Environment, isRemote, type InstanceAddress, withControl } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import { MODULE_HINT, moduleForPrograms } from '@hsmlab/pkcs11-module'
import { remoteVariables, type Variable, type Warn } from './remote-variables.ts'
import { resolvesAccounts, s3ControlUrl } from './s3-control-url.ts'

const MODULE_WARNING = `hsmlab: HSMLAB_PKCS11_MODULE is not set: ${MODULE_HINT}\n`

/** A search starts many instances, and one warning is enough. */
let hasWarnedOfModule = false

/** Adds the path of this installation's PKCS#11 module, unless the instance has named a shared module. */
const moduleVariables = (others: ReadonlyArray<Variable>): ReadonlyArray<Variable> => {
  if (others.some(({ name }) => name === 'HSMLAB_PKCS11_MODULE')) return []
  const value = moduleForPrograms()
  if (value !== undefined) return [{ name: 'HSMLAB_PKCS11_MODULE', value }]
  // Standard output is evaluated by a shell.
  if (!hasWarnedOfModule)
    process.stderr.write(process.stderr.isTTY ? MODULE_WARNING.replaceAll(/(?<=[.,]) /g, '\n  ') : MODULE_WARNING)
  hasWarnedOfModule = true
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

const variablesOfInstance = (instance: InstanceAddress, environment: Environment, warn: Warn): Variables => {
  if (isRemote(instance)) return remoteVariables(instance, environment['HSMLAB_ENDPOINT'] || undefined, warn)
  return withControl(instance, async (control) => {
    const answer = await control.call('env', {})
    if (E.isLeft(answer)) return answer
    if (answer.right.warning !== undefined && !environment['HSMLAB_ENDPOINT']) warn(answer.right.warning)
    const own = asPublished(answer.right.variables, environment)
    return E.right([...own, ...moduleVariables(own)])
  })
}

/** The variables for programs on this host that use the instance. `isHttps`: they reach the AWS endpoint over HTTPS. */
export const variablesOf = async (
  instance: InstanceAddress,
  environment: Environment = {},
  warn: Warn = () => undefined,
  isHttps = false,
): Variables => {
  const fromInstance = await variablesOfInstance(instance, environment, warn)
  if (E.isLeft(fromInstance)) return fromInstance
  const secured = ({ name, value }: Variable): Variable => ({
    name,
    value: isHttps && name === 'AWS_ENDPOINT_URL' ? value.replace(/^http:/, 'https:') : value,
  })
  const variables = fromInstance.right.map(secured)
  const endpoint = variables.find(({ name }) => name === 'AWS_ENDPOINT_URL')?.value ?? ''
  const value = s3ControlUrl(endpoint, await resolvesAccounts())
  return E.right(value === undefined ? variables : [...variables, { name: 'AWS_ENDPOINT_URL_S3_CONTROL', value }])
}
