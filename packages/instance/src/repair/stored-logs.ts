import { existsSync } from 'node:fs'
import * as E from 'fp-ts/lib/Either.js'
import { levelFolders } from '@hsmlab/adapter-leveldb'
import { instancePaths, readFileIfAny, readServiceKeys } from '@hsmlab/adapter-node/local'
import { foldOf, logMacKey } from '@hsmlab/aws-kit'
import { fromBase64, parseJson } from '@hsmlab/base'
import { KEY_USES_LOG, usesMacKey } from '@hsmlab/client-proxy/key-uses'
import { CONTROLLER_LOG, controllerFold } from '@hsmlab/controller'
import type { Primitives } from '@hsmlab/crypto'
import type { LogOwner, StateFold } from '@hsmlab/event-store'
import { hasOperatorLog, serviceMacKey, servicesElsewhere } from '@hsmlab/audit'
import {
  ClientProxyKeys,
  ControllerKeys,
  type LocalError,
  LogsKept,
  OPERATOR_LOG,
  RegionKeys,
  ServiceCredentials,
} from '@hsmlab/operator-api'
import { REGION_LOGS, serviceNamed } from '@hsmlab/region/services'
import { hasOwnFiles } from '../data-folder/own-files.ts'
import { servicePaths } from '../link/credentials.ts'

/** A log in the folder of a stopped instance. */
export type StoredLog = LogOwner &
  ReturnType<typeof levelFolders.storageIn> &
  Readonly<{
    folder: string
    /** `undefined`: the log has no derived state, and its service repairs it. */
    fold: StateFold<unknown, unknown> | undefined
    /** The subfolder with the files that the log refers to. */
    filesFolder: string | undefined
    /** The controller's store of backups. */
    vault?: string
  }>

/** Reads a service's keys from the data folder `root`: from the instance's key files, or from the service's own credentials. */
const keysIn = async (root: string, name: string): Promise<unknown> => {
  const paths = instancePaths(root)
  if (hasOwnFiles(root, 'keys')) {
    const isElsewhere = (await servicesElsewhere(root)).includes(name)
    return isElsewhere ? undefined : parseJson(await readFileIfAny(paths.keyFile(name)))
  }
  const credentials = await readServiceKeys(servicePaths(root, { name }).credentials, ServiceCredentials)
  return E.isRight(credentials) ? credentials.right.keys : undefined
}

const usesLogs = async (
  root: string,
  primitives: Pick<Primitives, 'hkdfSha256'>,
): Promise<ReadonlyArray<StoredLog>> => {
  const keys = await keysIn(root, 'client-proxy')
  const folder = instancePaths(root).keyUses
  const isMade = LogsKept.is(keys) || existsSync(folder)
  if (!ClientProxyKeys.is(keys) || !isMade) return []
  const macKey = usesMacKey(primitives, keys)
  return [
    {
      ...levelFolders.storageIn(folder),
      identity: KEY_USES_LOG,
      macKey,
      folder,
      fold: undefined,
      filesFolder: undefined,
    },
  ]
}

const operatorLogs = async (root: string): Promise<ReadonlyArray<StoredLog>> => {
  const [macKey, folder] = [await serviceMacKey(root, OPERATOR_LOG), instancePaths(root).operatorLog]
  if (macKey === undefined || !hasOperatorLog(root)) return []
  return [
    {
      ...levelFolders.storageIn(folder),
      identity: OPERATOR_LOG,
      macKey,
      folder,
      fold: undefined,
      filesFolder: undefined,
    },
  ]
}

const controllerLogs = async (root: string): Promise<ReadonlyArray<StoredLog>> => {
  const [keys, paths] = [await keysIn(root, 'controller'), instancePaths(root)]
  if (!ControllerKeys.is(keys)) return []
  return [
    {
      ...levelFolders.storageIn(paths.controller),
      identity: CONTROLLER_LOG.name,
      macKey: fromBase64(keys.logMacKey),
      folder: paths.controller,
      fold: controllerFold as StateFold<unknown, unknown>,
      filesFolder: 'backups',
      vault: paths.vault,
    },
  ]
}

/** Whether a service's log is in the folder, and its keys are missing or cannot be decoded. That log must not be skipped in silence. */
const hasDamagedKeys = async (
  root: string,
  name: string,
  log: string,
  areValid: (keys: unknown) => boolean,
): Promise<boolean> => {
  const ownsService = hasOwnFiles(root, 'keys') || existsSync(servicePaths(root, { name }).credentials)
  if (!existsSync(log) || !ownsService || (await servicesElsewhere(root)).includes(name)) return false
  return !areValid(await keysIn(root, name))
}

const withoutRegion = async (root: string): Promise<E.Either<LocalError, never>> => {
  const { keys } = instancePaths(root)
  if (hasOwnFiles(root, 'keys') && !(await servicesElsewhere(root)).includes('region')) {
    const message = `The keys in ${keys} cannot be read. If an older hsmlab made the folder, start this one on it once.`
    return E.left({ code: 'KeysUnreadable', message })
  }
  const fix =
    "Repair the region's logs on its data folder. For the controller's log, name that folder with --region-data."
  return E.left({
    code: 'KeptElsewhere',
    message: `${root} does not have the region's logs, which record repairs. ${fix}`,
  })
}

/**
 * Finds the logs of the controller, the Region, key uses and the operator in a data folder, and the Region's root key. `regionDirectory`: the region's
 * data folder, which differs if the region has its own host or volume.
 */
export const storedLogs = async (
  dataDirectory: string,
  primitives: Pick<Primitives, 'hkdfSha256'>,
  regionDirectory = dataDirectory,
): Promise<E.Either<LocalError, Readonly<{ logs: ReadonlyArray<StoredLog>; rootKey: Uint8Array }>>> => {
  const paths = instancePaths(regionDirectory)
  const keys = await keysIn(regionDirectory, 'region')
  const named = LogsKept.is(keys) ? keys.logs : []
  if (!RegionKeys.is(keys)) return withoutRegion(regionDirectory)
  const { controller, keyUses } = instancePaths(dataDirectory)
  for (const [name, log, { is }] of [
    ['controller', controller, ControllerKeys],
    ['client-proxy', keyUses, ClientProxyKeys],
  ] as const) {
    const message = `The keys of ${name} in ${dataDirectory} cannot be read, so its log cannot be checked. Restore them from a backup.`
    if (await hasDamagedKeys(dataDirectory, name, log, is)) return E.left({ code: 'KeysUnreadable', message })
  }
  const rootKey = fromBase64(keys.rootKey)
  const created = REGION_LOGS.filter((name) => existsSync(paths.regionLog(name)) || named.includes(name))
  const ofRegion = created.map((identity): StoredLog => {
    const [service, folder] = [serviceNamed(identity), paths.regionLog(identity)]
    const macKey = logMacKey(primitives, rootKey, identity)
    return {
      ...levelFolders.storageIn(folder),
      identity,
      macKey,
      folder,
      fold: service && foldOf(service),
      filesFolder: service?.filesFolder,
    }
  })
  return E.right({
    logs: [
      ...(await controllerLogs(dataDirectory)),
      ...ofRegion,
      ...(await usesLogs(dataDirectory, primitives)),
      ...(await operatorLogs(dataDirectory)),
    ],
    rootKey,
  })
}
