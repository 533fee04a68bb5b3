import { homedir } from 'node:os'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, isRemote, type InstanceAddress, systemReason, withControl } from '@hsmlab/adapter-node/local'
import {
  byName,
  PROFILE_VARIABLES,
  programVariables,
  type Routing,
  routingNotice,
  type Variable,
  variablesForOtherHosts,
  variablesOf,
  type Warn,
  withBoundProfile,
} from '@hsmlab/instance'
import type { Problem } from '@hsmlab/operator-api'
import { type EnvFormat, envText } from './env-format.ts'
import { CHANGED, FORMER_VALUES } from './former-values.ts'
import { type Outcome, exactResult } from './outcome.ts'
import { trustVariables } from './trust-env.ts'

type Variables = Promise<E.Either<Problem, ReadonlyArray<Variable>>>

/** The files for a remote instance are stored in the user's cache folder. */
const folderOf = (instance: InstanceAddress, environment: Environment): string =>
  isRemote(instance) ? join(environment['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'hsmlab') : instance

const trustOf = async (instance: InstanceAddress, environment: Environment, isForAll: boolean): Variables => {
  const exactResult = await withControl(instance, ({ call }) => call('endpointCa', {}))
  if (E.isLeft(exactResult)) return exactResult
  const folder = join(folderOf(instance, environment), 'endpoint-ca')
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
const ownVariables = async (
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

/** JSON and GitHub's file cannot unset a variable. A dotenv file cannot name a local file instead, so it leaves the profile alone. */
const shellVariables = async (
  instance: InstanceAddress,
  options: EnvOptions,
  environment: Environment,
  warn: Warn,
): Variables => {
  const own = await ownVariables(instance, options, environment, warn)
  if (E.isLeft(own)) return own
  const routing = { services: options.services, isForShell: true }
  const notice = routingNotice(environment, routing, own.right)
  if (notice !== undefined) warn(notice)
  const variables = programVariables(own.right, environment, routing)
  const format = options.json ? 'json' : options.format
  if (format === 'json' || format === 'github') return withBoundProfile(variables, folderOf(instance, environment))
  if (format !== 'dotenv') return E.right(variables)
  const profiles = variables.filter(({ name }) => PROFILE_VARIABLES.includes(name))
  for (const { name } of profiles)
    warn(`${name} overrides hsmlab's access keys, and a dotenv file cannot remove it. Unset it where you use the file.`)
  return E.right(variables.filter((variable) => !profiles.includes(variable)))
}

/** `remote`: print variables for another host, which reaches this host by the given name. `isExplained`: a person reads the output. */
export type EnvOptions = Readonly<{
  format: EnvFormat
  remote?: string | true
  https?: true
  unset?: true
  json?: boolean
  isExplained?: boolean
  services?: Routing['services']
}>

/** Only a terminal gets this comment, because it would end the line of an unquoted `eval $(hsmlab env)`. */
const S3_CONTROL_NOTE = `
# AWS_ENDPOINT_URL_S3_CONTROL contains an error text on purpose: that makes
# Terraform read the tags of a bucket from hsmlab's S3.`

const SAVE_NOTE = '# The next line saves your current values for: hsmlab env --unset\n'

/** The instance is not asked, because it may have stopped. */
const unset = ({ format, json }: EnvOptions, environment: Environment, warn: Warn): Outcome => {
  const former = json === true ? undefined : FORMER_VALUES[format]
  if (former === undefined) {
    const message = `--unset restores a shell, and a file cannot do that. Use --format with one of: ${Object.keys(FORMER_VALUES).join(', ')}.`
    return E.left({ code: 'InvalidArgument', message })
  }
  if (!environment[CHANGED] && environment['AWS_ENDPOINT_URL'])
    warn('hsmlab env has not changed this shell, so AWS_ENDPOINT_URL and the other variables stay as they are.')
  return E.right(exactResult({}, former.restore(environment)))
}

/** Implements `hsmlab env`. */
export const env = async (
  instance: InstanceAddress,
  options: EnvOptions,
  environment: Environment,
  warn: Warn,
): Promise<Outcome> => {
  if (options.unset) return unset(options, environment, warn)
  const { format, remote } = options
  const all = await (remote === undefined
    ? shellVariables(instance, options, environment, warn)
    : variablesForOtherHosts(instance, remote === true ? undefined : remote, warn))
  if (E.isLeft(all)) return all
  const variables = all.right
  if (format === 'cmd' && variables.some(({ value }) => /[^\0-~]/.test(value))) {
    warn('A path has letters outside ASCII. cmd reads them right only after: chcp 65001')
  }
  const json = byName(variables)
  if (format === 'json') return E.right(exactResult(json, JSON.stringify(json, undefined, 2)))
  // GitHub prints the variables of each later step in its log. Its runner also reads commands from standard error.
  if (format === 'github' && environment['GITHUB_ACTIONS'] === 'true' && json['HSMLAB_API_TOKEN'] !== undefined)
    warn(`GitHub masks HSMLAB_API_TOKEN from here on.\n::add-mask::${json['HSMLAB_API_TOKEN']}`)
  const hasComments = options.isExplained === true && format !== 'cmd' && format !== 'github'
  // Lines that a person pastes on another host stay short.
  const isPasted = remote !== undefined && (options.isExplained === true || format === 'cmd')
  const saved = isPasted ? undefined : FORMER_VALUES[format]?.save(Object.keys(json), environment)
  const isOdd = variables.some(({ name, value }) => name === 'AWS_ENDPOINT_URL_S3_CONTROL' && value.includes('/%25'))
  const before = saved === undefined ? '' : `${hasComments ? SAVE_NOTE : ''}${saved}\n`
  return E.right(exactResult(json, before + envText(variables, format) + (hasComments && isOdd ? S3_CONTROL_NOTE : '')))
}
