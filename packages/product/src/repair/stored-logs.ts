import { existsSync } from 'node:fs'
import * as E from 'fp-ts/lib/Either.js'
import { levelLogStorage } from '@hsmlab/adapter-leveldb'
import { type InstancePaths, instancePaths, readServiceKeys } from '@hsmlab/adapter-node/local'
import { foldOf, logMacKey } from '@hsmlab/aws-kit'
import { KEY_USES_LOG, usesMacKey } from '@hsmlab/client-proxy/key-uses'
import { CONTROLLER_LOG, controllerFold } from '@hsmlab/controller'
import type { Primitives } from '@hsmlab/crypto'
import { fromBase64 } from '@hsmlab/event-sourcing'
import type { LogOwner, StateFold } from '@hsmlab/event-store'
import { ClientProxyKeys, ControllerKeys, type LocalError, LogsKept, RegionKeys } from '@hsmlab/protocol/local'
import { REGION_LOGS, serviceNamed } from '@hsmlab/region/services'

/** A log in the folder of a stopped product. */
export type StoredLog = LogOwner &
  ReturnType<typeof levelLogStorage> &
  Readonly<{
    folder: string
    /** `undefined`: the log folds to no state, and its service repairs it. */
    fold: StateFold<unknown, unknown> | undefined
    /** The folder inside whose files the log names. */
    filesFolder: string | undefined
    /** The controller's store of backups. */
    vault?: string
  }>

const usesLogs = async (
  paths: InstancePaths,
  primitives: Pick<Primitives, 'hkdfSha256'>,
): Promise<ReadonlyArray<StoredLog>> => {
  const keys = await readServiceKeys(paths.keyFile('client-proxy'), ClientProxyKeys)
  const named = await readServiceKeys(paths.keyFile('client-proxy'), LogsKept)
  const folder = paths.keyUses
  if (E.isLeft(keys) || (E.isLeft(named) && !existsSync(folder))) return []
  const macKey = usesMacKey(primitives, keys.right)
  return [
    { ...levelLogStorage(folder), identity: KEY_USES_LOG, macKey, folder, fold: undefined, filesFolder: undefined },
  ]
}

/** The logs of the controller, of the Region and of key uses that this data folder has had, and the Region's root key. */
export const storedLogs = async (
  dataDirectory: string,
  primitives: Pick<Primitives, 'hkdfSha256'>,
): Promise<E.Either<LocalError, Readonly<{ logs: ReadonlyArray<StoredLog>; rootKey: Uint8Array }>>> => {
  const paths = instancePaths(dataDirectory)
  const controllerKeys = await readServiceKeys(paths.controllerKeys, ControllerKeys)
  const regionKeys = await readServiceKeys(paths.keyFile('region'), RegionKeys)
  if (E.isLeft(controllerKeys) || E.isLeft(regionKeys)) {
    const message = `The keys in ${paths.keys} cannot be read. If an older hsmlab made the folder, start this one on it once.`
    return E.left({ code: 'KeysUnreadable', message })
  }
  const rootKey = fromBase64(regionKeys.right.rootKey)
  const named = await readServiceKeys(paths.keyFile('region'), LogsKept)
  const made = REGION_LOGS.filter(
    (name) => existsSync(paths.regionLog(name)) || (E.isRight(named) && named.right.logs.includes(name)),
  )
  const controller: StoredLog = {
    ...levelLogStorage(paths.controller),
    identity: CONTROLLER_LOG.name,
    macKey: fromBase64(controllerKeys.right.logMacKey),
    folder: paths.controller,
    fold: controllerFold as StateFold<unknown, unknown>,
    filesFolder: 'backups',
    vault: paths.vault,
  }
  const ofRegion = made.map((identity): StoredLog => {
    const [service, folder] = [serviceNamed(identity), paths.regionLog(identity)]
    const macKey = logMacKey(primitives, rootKey, identity)
    return {
      ...levelLogStorage(folder),
      identity,
      macKey,
      folder,
      fold: service && foldOf(service),
      filesFolder: service?.filesFolder,
    }
  })
  return E.right({ logs: [controller, ...ofRegion, ...(await usesLogs(paths, primitives))], rootKey })
}
