import { spawnSync } from 'node:child_process'
import { join, relative } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { system } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import { credentialsTool, keyStorageProvider } from '@hsmlab/pkcs11-module'

const FILE = 'cloudhsm_ksp.dll'
const REGISTER_MILLIS_MAX = 120_000

const { prefix: AWS_PREFIX, systemFolder: SYSTEM_FOLDER } = system.awsClient

/** The registration applies to the whole machine, so only the client in AWS's folder has the provider. */
export const providerPathOf = (prefix: string): string | undefined =>
  SYSTEM_FOLDER !== undefined && relative(prefix, AWS_PREFIX) === '' ? join(SYSTEM_FOLDER, FILE) : undefined

/** The provider and its tool. The list is empty if this client has no provider, or if hsmlab was built without it. */
export const providerFiles = (prefix: string): ReadonlyArray<readonly [to: string, from: string]> => {
  const path = providerPathOf(prefix)
  if (path === undefined) return []
  const [library, tool] = [keyStorageProvider(), credentialsTool()]
  if (library === undefined || tool === undefined) return []
  return [
    [path, library],
    ['tools/set_cloudhsm_credentials.exe', tool],
  ]
}

/** Calls the library's own registration. It writes the cause of a failure to standard error. Left: that cause. */
const regsvr32 = (library: string, ...options: ReadonlyArray<string>): E.Either<string, void> => {
  const { status, stderr, error } = spawnSync(join(library, '../regsvr32.exe'), ['/s', ...options, library], {
    encoding: 'utf8',
    timeout: REGISTER_MILLIS_MAX,
    windowsHide: true,
  })
  if (status === 0) return E.right(undefined)
  return E.left(
    error?.message ?? (stderr.trim() || `regsvr32 exited with ${status}. It needs an administrator's prompt`),
  )
}

const problem = (message: string): Problem => ({ code: 'RegistrationFailed', message })

export const registerProvider = (library: string): E.Either<Problem, void> =>
  E.mapLeft((cause: string) =>
    problem(`The client is installed, but Windows did not register its key storage provider: ${cause}.`),
  )(regsvr32(library))

export const unregisterProvider = (library: string): E.Either<Problem, void> =>
  E.mapLeft((cause: string) =>
    problem(`Windows did not unregister the key storage provider: ${cause}. No file was removed.`),
  )(regsvr32(library, '/u'))

/** The line about the provider in the output of `install-client`. It is empty on other systems than Windows. */
export const providerText = (prefix: string, isRegistered: boolean): string => {
  if (SYSTEM_FOLDER === undefined) return ''
  if (isRegistered) return '\nRegistered "CloudHSM Key Storage Provider" with Windows. Configure it with configure-ksp'
  return providerPathOf(prefix) === undefined
    ? '\nThe key storage provider is installed only without --prefix, because Windows registers it for the whole machine'
    : '\nThe key storage provider is not installed, because this hsmlab was built without it. Install a release of hsmlab'
}
