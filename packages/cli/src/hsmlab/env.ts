import { homedir } from 'node:os'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, isRemote, type InstanceAddress, systemReason, withControl } from '@hsmlab/adapter-node/local'
import { type Variable, variablesForOtherHosts, variablesOf, type Warn } from '@hsmlab/instance'
import type { Problem } from '@hsmlab/protocol/local'
import { type EnvFormat, envText } from './env-format.ts'
import { type Outcome, exactResult } from './outcome.ts'
import { onlyServices } from './service-endpoints.ts'
import { trustVariables } from './trust-env.ts'

type Variables = Promise<E.Either<Problem, ReadonlyArray<Variable>>>

/** The CA certificate of a remote instance is stored in the user's cache folder. */
const trustOf = async (instance: InstanceAddress, environment: Environment, isForAll: boolean): Variables => {
  const exactResult = await withControl(instance, ({ call }) => call('endpointCa', {}))
  if (E.isLeft(exactResult)) return exactResult
  const cache = environment['XDG_CACHE_HOME'] || join(homedir(), '.cache')
  const folder = join(isRemote(instance) ? join(cache, 'hsmlab') : instance, 'endpoint-ca')
  try {
    return E.right(await trustVariables({ ca: exactResult.right.certificate, folder, environment, isForAll }))
  } catch (cause) {
    return E.left({
      code: 'CaNotWritten',
      message: `The endpoint's CA cannot be written to ${folder}: ${systemReason(cause)}.`,
    })
  }
}

/** Without `--https`, a missing CA is not an error. A dotenv file gets no CA paths, because it is read on other machines. */
const shellVariables = async (
  instance: InstanceAddress,
  { format, https }: EnvOptions,
  environment: Environment,
  warn: Warn,
): Variables => {
  const isHttps = https === true
  const own = await variablesOf(instance, environment, warn, isHttps)
  if (E.isLeft(own) || (format === 'dotenv' && !isHttps)) return own
  const trust = await trustOf(instance, environment, isHttps)
  if (E.isRight(trust)) return E.right([...own.right, ...trust.right])
  return isHttps ? trust : own
}

/** `remote`: print variables for another host, which reaches this host by the given name. */
export type EnvOptions = Readonly<{
  format: EnvFormat
  remote?: string | true
  https?: true
  services?: ReadonlyArray<string>
}>

/** Implements `hsmlab env`. */
export const env = async (
  instance: InstanceAddress,
  options: EnvOptions,
  environment: Environment,
  warn: Warn,
): Promise<Outcome> => {
  const { format, remote } = options
  const all = await (remote === undefined
    ? shellVariables(instance, options, environment, warn)
    : variablesForOtherHosts(instance, remote === true ? undefined : remote, warn))
  if (E.isLeft(all)) return all
  const variables = onlyServices(all.right, options.services, environment, warn)
  if (format === 'cmd' && variables.some(({ value }) => /[^\0-~]/.test(value))) {
    warn('A path has letters outside ASCII. cmd reads them right only after: chcp 65001')
  }
  const json = Object.fromEntries(variables.map(({ name, value }) => [name, value]))
  return E.right(exactResult(json, format === 'json' ? JSON.stringify(json, undefined, 2) : envText(variables, format)))
}
