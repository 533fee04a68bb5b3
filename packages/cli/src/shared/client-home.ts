import { existsSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import {
  clientConfigurationPath,
  findAbove,
  isSystemError,
  systemReason,
  writeSecretFile,
  writeWholeFile,
} from '@hsmlab/adapter-node/local'
import type { DefaultPaths } from '@hsmlab/client'
import type { ClientTool } from '@hsmlab/ports'
import { dataDirectory, type Environment } from './data-directory.ts'

/** The record of `hsmlab install-client`. It lies beside the `package.json` of the commands that were installed. */
export const RECORD_NAME = 'installed.json'

/** Below the prefix: the settings as they are installed. The clients compare theirs with it. */
export const UNCONFIGURED_PATH = 'lib/hsmlab/unconfigured.cfg'

/** The folder whose `etc` holds the settings of PKCS#11 programs and `cloudhsm-cli`. */
export interface ClientHome {
  readonly folder: string
  /** `hsmlab install-client` made the folder, and this command is in its `bin`. Otherwise it is a data folder. */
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

const attempt = async (path: string, write: () => Promise<void>): Promise<E.Either<string, void>> => {
  try {
    return E.right(await write())
  } catch (cause) {
    const cure = isSystemError(cause) && PERMISSION.includes(cause.code) ? '. Run this as the owner of the folder' : ''
    return E.left(`Cannot write ${path}: ${systemReason(cause)}${cure}`)
  }
}

export const clientHome = (environment: Environment): ClientHome => {
  const installed = installedFolder()
  const folder = installed ?? dataDirectory(undefined, environment)
  // AWS's tools look for the certificate in `etc`. A data folder has that of its first cluster outside.
  const hsmCaFile = join(folder, installed === undefined ? 'customerCA.crt' : 'etc/customerCA.crt')
  return {
    folder,
    isInstalled: installed !== undefined,
    configurationFile: (tool) => clientConfigurationPath(folder, tool),
    defaultPaths: (tool) => ({ hsmCaFile, logFile: join(folder, 'run', `cloudhsm-${tool}.log`) }),
    // Programs of all users read the settings of an installed client.
    write: (path, text) =>
      attempt(path, () => (installed === undefined ? writeSecretFile(path, text) : writeWholeFile(path, text, 0o644))),
  }
}
