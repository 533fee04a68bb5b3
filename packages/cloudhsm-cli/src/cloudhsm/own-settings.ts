import { existsSync, readFileSync, realpathSync } from 'node:fs'
import { dirname, join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import {
  clientConfigurationPath,
  dataDirectory,
  type Environment,
  isDataFolder,
  namedPath,
  readNamedFile,
} from '@hsmlab/adapter-node/local'
import { type ClientConfiguration, readClientConfiguration } from '@hsmlab/client'
import { CLIENT_TOOLS, type ClientTool } from '@hsmlab/ports'
import { problemText } from '@hsmlab/user-files'
import { certificateIn, clientHome, settingsIn, sharedClientFolder, UNCONFIGURED_PATH } from '../client-home.ts'

/** The settings that a client in Node reads: those of `cloudhsm-cli`, or for `hsmlab/client` those of PKCS#11 programs. */
export type NodeTool = Extract<ClientTool, 'cli' | 'pkcs11'>

/** The settings file of a client. An explicitly named file may not exist. */
export type SettingsFile = Readonly<{
  path: string
  /** The base for relative paths in the file: the parent of `etc`. */
  folder: string
  /** The data folder that contains the file, after resolving symbolic links. */
  dataDirectory: string | undefined
}>

/** Settings that the hsmlab instance does not read itself. */
export type OwnSettings = SettingsFile & Readonly<{ configuration: ClientConfiguration }>

const isDataNamed = (environment: Environment): boolean => (environment['HSMLAB_DATA'] ?? '') !== ''

/** Whether `HSMLAB_DATA` selects the instance. A folder that contains only settings belongs to a client on another host. */
export const isDataChosen = (environment: Environment, tool: NodeTool): boolean => {
  const data = dataDirectory(undefined, environment)
  return isDataNamed(environment) && (isDataFolder(data) || !existsSync(clientConfigurationPath(data, tool)))
}

const isUnconfigured = (path: string, home: string): boolean => {
  try {
    return readFileSync(path).equals(readFileSync(join(home, UNCONFIGURED_PATH)))
  } catch {
    return false
  }
}

/** The tools whose files were changed, if `home` is the folder of an installed client. */
export const configuredTools = (home: string): ReadonlyArray<ClientTool> => {
  if (!existsSync(join(home, UNCONFIGURED_PATH))) return []
  const isChanged = (path: string): boolean => existsSync(path) && !isUnconfigured(path, home)
  return CLIENT_TOOLS.filter((tool) => isChanged(settingsIn(home, tool)))
}

/** Under Compose, this file applies while the settings folder has none for the tool. */
const defaultPath = (tool: NodeTool): string => `lib/cloudhsm-${tool}.cfg`

const settingsPath = (environment: Environment, tool: NodeTool): string | undefined => {
  const { CLOUDHSM_CONFIG_FILENAME: named = '' } = environment
  if (named !== '') return namedPath(named)
  const inData = [clientConfigurationPath(dataDirectory(undefined, environment), tool)].find(existsSync)
  // Like a jar that Maven has copied, `hsmlab/client` is outside the installed client.
  const isInProject = !isDataNamed(environment) && existsSync(dataDirectory(undefined, environment))
  const home =
    tool === 'cli'
      ? clientHome(environment)
      : clientHome(environment, () => (isInProject ? undefined : sharedClientFolder()))
  const installed = [home.configurationFile(tool), join(home.folder, defaultPath(tool))].find(existsSync)
  if (!home.isInstalled || installed === undefined) return inData
  return inData !== undefined && isDataNamed(environment) && isUnconfigured(installed, home.folder) ? inData : installed
}

/** Finds the settings file in the lookup order that all clients use (docs/connect/settings.md). */
export const findSettings = (environment: Environment, tool: NodeTool = 'cli'): SettingsFile | undefined => {
  const path = settingsPath(environment, tool)
  if (path === undefined) return undefined
  if (!existsSync(path)) return { path, folder: dirname(dirname(path)), dataDirectory: undefined }
  const dataDirectory = [dirname(dirname(realpathSync(path)))].find(isDataFolder)
  return { path, folder: dirname(realpathSync(dirname(path))), dataDirectory }
}

/** Resolves to `undefined` if there is no file or the instance reads it itself. Left: why the file cannot be used. */
export const readOwnSettings = async (
  file: SettingsFile | undefined,
  tool: NodeTool = 'cli',
): Promise<E.Either<string, OwnSettings | undefined>> => {
  if (file === undefined) return E.right(undefined)
  const { path, folder, dataDirectory } = file
  if (dataDirectory !== undefined && realpathSync(path) === clientConfigurationPath(dataDirectory, tool))
    return E.right(undefined)
  const text = await readNamedFile(path)
  if (E.isLeft(text)) return text
  const read = readClientConfiguration(text.right, certificateIn(folder))
  if (E.isLeft(read)) return E.left(problemText(path, [read.left]))
  return E.right({ ...file, configuration: read.right.configuration })
}
