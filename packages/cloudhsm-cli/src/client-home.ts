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

/** The record of `hsmlab install-client`. It lies beside the `package.json` of the commands that were installed. */
export const RECORD_NAME = 'installed.json'

/** Below the folder of an installed client's settings: the settings as they are installed. The clients compare theirs with it. */
export const UNCONFIGURED_PATH = 'lib/hsmlab/unconfigured.cfg'

const { prefix: AWS_PREFIX, sharedFolder: SHARED_FOLDER, permissionCure } = system.awsClient

/** On Windows the case of letters does not count. */
const isSame = (path: string, other: string | undefined): boolean => other !== undefined && relative(path, other) === ''

/** The folder for the settings, certificate and logs of the client in `prefix`. Only AWS's for Windows keeps them apart. */
export const settingsHomeOf = (prefix: string): string =>
  isSame(prefix, AWS_PREFIX) ? (SHARED_FOLDER ?? prefix) : prefix

/** The settings of a tool in such a folder, or in a data folder. */
export const settingsIn = (home: string, tool: ClientTool): string =>
  isSame(home, SHARED_FOLDER) ? join(home, 'data', `cloudhsm-${tool}.cfg`) : clientConfigurationPath(home, tool)

/** Where the settings in such a folder expect the CA's certificate, unless they name it. */
export const certificateIn = (home: string): string =>
  join(home, isSame(home, SHARED_FOLDER) ? '' : 'etc', 'customerCA.crt')

/** Why this system has no engine and no provider for OpenSSL, and what works instead. `undefined`: it has them. */
export const whyNoOpenssl = (): string | undefined => {
  const elsewhere = needsLinux('The OpenSSL engine or provider cloudhsm')
  return elsewhere && `${elsewhere}\nHere, OpenSSL can load the PKCS#11 library: docs/integrations/openssl-provider.md`
}

/** The folder with the settings of PKCS#11 programs and `cloudhsm-cli`. */
export interface ClientHome {
  readonly folder: string
  /** `hsmlab install-client` made the folder, and this command. Otherwise it is a data folder. */
  readonly isInstalled: boolean
  readonly configurationFile: (tool: ClientTool) => string
  readonly defaultPaths: (tool: ClientTool) => DefaultPaths
  /** Writes a configuration file. Left: why it could not, with the cure. */
  readonly write: (path: string, text: string) => Promise<E.Either<string, void>>
}

/** `<prefix>`, when this code runs from `<prefix>/lib/hsmlab`. */
const installedFolder = (): string | undefined => {
  const folder = dirname(findAbove(import.meta.url, 'package.json'))
  return existsSync(join(folder, RECORD_NAME)) ? resolve(folder, '../..') : undefined
}

const PERMISSION: ReadonlyArray<string> = ['EACCES', 'EPERM']

const attempt = async (path: string, rights: string, write: () => Promise<void>): Promise<E.Either<string, void>> => {
  try {
    return E.right(await write())
  } catch (cause) {
    const hint = isSystemError(cause) && PERMISSION.includes(cause.code) ? `. ${rights}` : ''
    return E.left(`Cannot write ${path}: ${systemReason(cause)}${hint}`)
  }
}

export const clientHome = (environment: Environment): ClientHome => {
  const installed = installedFolder()
  const folder = installed === undefined ? dataDirectory(undefined, environment) : settingsHomeOf(installed)
  // A data folder has the certificate of its first cluster outside `etc`.
  const hsmCaFile = installed === undefined ? join(folder, 'customerCA.crt') : certificateIn(folder)
  const rights = isSame(folder, SHARED_FOLDER) ? permissionCure : 'Run this as the owner of the folder'
  return {
    folder,
    isInstalled: installed !== undefined,
    configurationFile: (tool) => settingsIn(folder, tool),
    defaultPaths: (tool) => ({ hsmCaFile, logFile: join(folder, 'run', `cloudhsm-${tool}.log`) }),
    // Programs of all users read the settings of an installed client.
    write: (path, text) =>
      attempt(path, rights, () =>
        installed === undefined ? writeSecretFile(path, text) : writeWholeFile(path, text, 0o644),
      ),
  }
}
