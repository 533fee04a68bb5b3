import { spawnSync } from 'node:child_process'
import * as E from 'fp-ts/lib/Either.js'
import { type Environment, isSystemError, systemReason } from '@hsmlab/adapter-node/local'
import { isRecentEnough } from '../server-version.ts'

const VERSION_MILLIS_MAX = 20_000

export const NATS_SERVER_HINT =
  'Download nats-server 2.10.23 or newer from https://github.com/nats-io/nats-server/releases, or install it with Homebrew. Put it on the PATH, or set HSMLAB_NATS_SERVER to its path.'

/** The program that `HSMLAB_NATS_SERVER` names, or else the nats-server of the PATH. Left: why it is missing or unsuitable. */
export const natsServerBinary = (environment: Environment): E.Either<string, string> => {
  const named = environment['HSMLAB_NATS_SERVER'] || undefined
  const binary = named ?? 'nats-server'
  const subject = named === undefined ? 'The nats-server on the PATH' : `HSMLAB_NATS_SERVER names ${named}, which`
  const { stdout, error } = spawnSync(binary, ['--version'], {
    env: environment,
    encoding: 'utf8',
    timeout: VERSION_MILLIS_MAX,
    killSignal: 'SIGKILL',
    windowsHide: true,
  })
  // The search also ends with EACCES if the PATH has a folder that this user cannot read.
  if (named === undefined && isSystemError(error) && ['ENOENT', 'EACCES'].includes(error.code))
    return E.left('There is no executable nats-server on the PATH.')
  if (error !== undefined) return E.left(`${subject} does not run: ${systemReason(error)}.`)
  const version = /^nats-server: v(\d\S*)/m.exec(stdout)?.[1]
  if (version === undefined) return E.left(`${subject} does not print a NATS version for --version.`)
  return isRecentEnough(version)
    ? E.right(binary)
    : E.left(`${subject} is version ${version}. That version can lose acknowledged messages.`)
}
