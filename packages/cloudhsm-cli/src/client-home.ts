import { existsSync } from 'node:fs'
import { dirname, join, relative, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import {
  clientConfigurationPath,
  dataDirectory,
  type Environment,
  findAbove,
  isSystemError,
  needsLinux,
  system,
  systemReason,
  writeSecretFile,
  writeWholeFile,
} from '@hsmlab/adapter-node/local'
import type { DefaultPaths } from '@hsmlab/client'
import type { ClientTool } from '@hsmlab/ports'

/** The file that `hsmlab install-client` writes next to the `package.json` of the installed commands. */
export const RECORD_NAME = 'installed.json'

/** The original settings, relative to an installed client's settings folder. Clients compare their settings with this file. */
export const UNCONFIGURED_PATH = 'lib/hsmlab/unconfigured.cfg'

const { prefix: AWS_PREFIX, sharedFolder: SHARED_FOLDER, permissionCure } = system.awsClient

/** Paths are case-insensitive on Windows. */
const isSame = (path: string, other: string | undefined): boolean => other !== undefined && relative(path, other) === ''

/** The folder for the settings, certificate and logs of the client in `prefix`. Only AWS's Windows layout uses a separate folder. */
export const settingsHomeOf = (prefix: string): string =>
  isSame(prefix, AWS_PREFIX) ? (SHARED_FOLDER ?? prefix) : prefix

/** The path of a tool's settings in a client's settings folder or a data folder. */
export const settingsIn = (home: string, tool: ClientTool): string =>
  isSame(home, SHARED_FOLDER) ? join(home, 'data', `cloudhsm-${tool}.cfg`) : clientConfigurationPath(home, tool)

/** The default path of the CA certificate in a client's settings folder. */
export const certificateIn = (home: string): string =>
  join(home, isSame(home, SHARED_FOLDER) ? '' : 'etc', 'customerCA.crt')

/** Explains why this platform has no OpenSSL engine or provider, and names an alternative. `undefined` if both are supported. */
export const whyNoOpenssl = (): string | undefined => {
  const elsewhere = needsLinux('The OpenSSL engine or provider cloudhsm')
  return elsewhere && `${elsewhere}\nHere, OpenSSL can load the PKCS#11 library: docs/recipes/openssl-provider.md`
}

/** The folder with the settings of PKCS#11 programs and `cloudhsm-cli`. */
export interface ClientHome {
  readonly folder: string
  /** True if `hsmlab install-client` created the folder and this command. Otherwise the folder is a data folder. */
  readonly isInstalled: boolean
  readonly configurationFile: (tool: ClientTool) => string
  readonly defaultPaths: (tool: ClientTool) => DefaultPaths
  /** Writes a configuration file. Left: the error message, with a hint. */
  readonly write: (path: string, text: string) => Promise<E.Either<string, void>>
}

/** `<prefix>`, when this code runs from `<prefix>/lib/hsmlab`. */
const installedFolder = (): string | undefined => {
  const folder = dirname(findAbove(import.meta.url, 'package.json'))
  return existsSync(join(folder, RECORD_NAME)) ? resolve(folder, '../..') : undefined
}

const PERMISSION: ReadonlyArray<string> = ['EACCES', 'EPERM']
const MOUNT_HINTS: Readonly<Record<string, string>> = {
  EROFS: '. A container needs a writable folder there: see docs/chaos/containers.md',
  EBUSY: '. If the file is mounted into a container, leave that mount out: see docs/chaos/containers.md#mounted-files',
}

const attempt = async (path: string, rights: string, write: () => Promise<void>): Promise<E.Either<string, void>> => {
  try {
    return E.right(await write())
  } catch (cause) {
    const code = isSystemError(cause) ? cause.code : ''
    const hint = PERMISSION.includes(code) ? `. ${rights}` : (MOUNT_HINTS[code] ?? '')
    return E.left(`Cannot write ${path}: ${systemReason(cause)}${hint}`)
  }
}

/** AWS's folder, if it holds hsmlab's client. The settings of AWS's own client name real HSMs, and are never read. */
export const sharedClientFolder = (): string | undefined =>
  existsSync(join(AWS_PREFIX, 'lib/hsmlab', RECORD_NAME)) ? AWS_PREFIX : undefined

export const clientHome = (environment: Environment, findInstalled = installedFolder): ClientHome => {
  const installed = findInstalled()
  const folder = installed === undefined ? dataDirectory(undefined, environment) : settingsHomeOf(installed)
  // A data folder has the certificate of its first cluster outside `etc`.
  const hsmCaFile = installed === undefined ? join(folder, 'customerCA.crt') : certificateIn(folder)
  const rights = isSame(folder, SHARED_FOLDER) ? permissionCure : 'Run this as the owner of the folder'
  return {
    folder,
    isInstalled: installed !== undefined,
    configurationFile: (tool) => settingsIn(folder, tool),
    defaultPaths: (tool) => ({ hsmCaFile, logFile: join(folder, 'run', `cloudhsm-${tool}.log`) }),
    // An installed client's settings must be readable by all users.
    write: (path, text) =>
      attempt(path, rights, () =>
        installed === undefined ? writeSecretFile(path, text) : writeWholeFile(path, text, 0o644),
      ),
  }
}
