import { existsSync } from 'node:fs'
import { mkdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { intactHeadCell } from '@hsmlab/adapter-leveldb'
import { type HardwareRoots, openHardwareRoots, systemClock } from '@hsmlab/adapter-node'
import {
  instancePaths,
  type InstancePaths,
  keepOutOfGit,
  readFileIfAny,
  readServiceKeys,
  system,
  writeSecretFile,
} from '@hsmlab/adapter-node/local'
import { parseJson } from '@hsmlab/base'
import type { CryptoEngine } from '@hsmlab/crypto'
import { type AvailabilityZone, AvailabilityZoneCodec } from '@hsmlab/domain'
import { DEFAULT_HOME_REGION, homeZonesOf } from '@hsmlab/domain/cluster'
import { claimedHead } from '@hsmlab/event-store'
import { LogsKept } from '@hsmlab/operator-api'
import type { Random } from '@hsmlab/ports'
import { servicesIn } from '../services/index.ts'
import { type KeyGenerationDeps, isOlderThanLogs, type Secrets, SecretsIn } from '../services/keys.ts'
import { type Service, titleOf } from '../services/service.ts'
import type { FolderFailure } from '../start-failure.ts'
import { hasCredentials } from './data-folder-problem.ts'
import { makeInstanceKeys, type ServiceKeys } from './make-instance-keys.ts'
import { hasOwnFiles, namesIn, removeOwnFiles } from './own-files.ts'

/** `folder` is relative to the data folder. */
export type LogToMake = Readonly<{ service: Service; folder: string }>

export type Instance = Readonly<{
  paths: InstancePaths
  /** The home Region. */
  region: string
  /** The zones with an hsm-node, in the order in which they were added. */
  zones: ReadonlyArray<AvailabilityZone>
  services: ReadonlyArray<Service>
  keys: ReadonlyMap<Service, ServiceKeys>
  roots: HardwareRoots
  /** Whether this start creates the instance. */
  isNew: boolean
  /** Logs that have not been created yet. */
  logsToMake: ReadonlyArray<LogToMake>
}>

/** This file exists beside the keys until all logs are created. It lists their folders; an empty file means all logs. */
const LOGS_TO_MAKE = 'logs-to-make'

const text = (keys: ServiceKeys): string => `${JSON.stringify(keys, undefined, 2)}\n`

/** The controller's key file names the zones that have an hsm-node. */
const ZonesKept = t.type({ racks: t.readonlyArray(t.type({ availabilityZone: AvailabilityZoneCodec })) })

export const storedZones = async (paths: InstancePaths): Promise<E.Either<FolderFailure, Instance['zones']>> => {
  const read = await readServiceKeys(paths.controllerKeys, ZonesKept)
  return E.isLeft(read) ? read : E.right(read.right.racks.map(({ availabilityZone }) => availabilityZone))
}

/** Zones are only appended, so the first one is in the Region in which the instance was created. */
export const homeRegionOf = ([first]: Instance['zones']): string => first?.slice(0, -1) ?? DEFAULT_HOME_REGION

const hasLog = ({ root }: InstancePaths, { logFolders = [] }: Service): boolean =>
  logFolders.some((folder) => hasOwnFiles(root, folder))

/** Reads the secrets of the services. A new service has none yet. Missing secrets of an existing service are an error. */
const readSecrets = async (
  paths: InstancePaths,
  services: ReadonlyArray<Service>,
  zonesBefore: ReadonlyArray<AvailabilityZone>,
): Promise<E.Either<FolderFailure, ReadonlyMap<Service, Secrets>>> => {
  const kept = new Map<Service, Secrets>()
  for (const service of services) {
    const read = await readServiceKeys(paths.keyFile(service.keyFile), SecretsIn(service.secrets))
    if (E.isRight(read)) kept.set(service, read.right)
    else if (read.left._tag !== 'InstanceKeysMissing') return read
    else if (service.zone === undefined ? hasLog(paths, service) : zonesBefore.includes(service.zone)) return read
  }
  return E.right(kept)
}

/** The key file for which a start would refuse this folder, because the file is missing or damaged. */
export const unusableKeyFile = async (dataDirectory: string): Promise<string | undefined> => {
  const paths = instancePaths(dataDirectory)
  const zones = await storedZones(paths)
  const read = E.isLeft(zones) ? zones : await readSecrets(paths, servicesIn(zones.right), zones.right)
  return E.isLeft(read) && 'path' in read.left ? read.left.path : undefined
}

/** HSMs are stored in one folder per zone, which may exist before the zone's first HSM. */
const hasHsms = ({ root, hsms }: InstancePaths): boolean =>
  namesIn(hsms).some((zone) => hasOwnFiles(root, `hsm/${zone}`))

/** Only AWS calls and fixtures write to these logs, so they are empty until a first start has stored its keys. */
const LOGS_OF_REQUESTS = ['cloudtrail-events', 'kms', 's3']

const hasServedRequests = async ({ regionLog }: InstancePaths): Promise<boolean> => {
  const cells = await Promise.all(LOGS_OF_REQUESTS.map((log) => intactHeadCell(join(regionLog(log), 'head'))))
  return cells.some((cell) => cell !== undefined && (claimedHead(cell)?.revision ?? 0) > 0)
}

/** Writes the changed key files: first those of new services, then the files that refer to those services. */
const updateKeys = async (
  paths: InstancePaths,
  keys: ReadonlyMap<Service, ServiceKeys>,
  newServices: ReadonlyArray<Service>,
): Promise<void> => {
  const isNew = ([service]: readonly [Service, ServiceKeys]): boolean => newServices.includes(service)
  const inOrder = [...[...keys].filter(isNew), ...[...keys].filter((each) => !isNew(each))]
  for (const [service, content] of inOrder) {
    const path = paths.keyFile(service.keyFile)
    if (!isDeepStrictEqual(parseJson(await readFileIfAny(path)), content)) await writeSecretFile(path, text(content))
  }
}

/** The logs that are created when the instance starts. An HSM's log is created with the HSM. */
const logsOf = (services: ReadonlyArray<Service>): ReadonlyArray<LogToMake> =>
  services.flatMap((service) =>
    service.zone === undefined ? (service.logFolders ?? []).map((folder) => ({ service, folder })) : [],
  )

const namesOf = (logs: ReadonlyArray<LogToMake>): string => logs.map(({ folder }) => `${folder}\n`).join('')

/** The logs that a service's key file lists. Files of earlier versions have no list, and their services had at most one log. */
const knownLogs = async (
  paths: InstancePaths,
  { keyFile, logFolders = [], beganWithoutLog = false }: Service,
): Promise<ReadonlyArray<string>> => {
  const read = LogsKept.decode(parseJson(await readFileIfAny(paths.keyFile(keyFile))))
  return E.isRight(read) ? read.right.logs : logFolders.slice(0, beganWithoutLog ? 0 : 1)
}

/** Logs that the instance never had. If an earlier version opened it meanwhile, a log may exist although it is no longer listed. */
const newLogsIn = async (
  paths: InstancePaths,
  services: ReadonlyArray<Service>,
  newServices: ReadonlyArray<Service>,
): Promise<ReadonlyArray<LogToMake>> => {
  const found: LogToMake[] = []
  for (const log of logsOf(services)) {
    const isNew =
      newServices.includes(log.service) ||
      (!(await knownLogs(paths, log.service)).includes(log.folder) && !hasOwnFiles(paths.root, log.folder))
    if (isNew) found.push(log)
  }
  return found
}

/** Opens an existing instance, and generates keys for new services and zones. */
const openKept = async (
  paths: InstancePaths,
  drawing: KeyGenerationDeps,
  wanted: ReadonlyArray<AvailabilityZone>,
): Promise<E.Either<FolderFailure, Omit<Instance, 'roots' | 'region'>>> => {
  const before = await storedZones(paths)
  if (E.isLeft(before)) return before
  const zonesBefore = before.right
  const zones = [...new Set([...zonesBefore, ...wanted])]
  const services = servicesIn(zones)
  const kept = await readSecrets(paths, services, zonesBefore)
  if (E.isLeft(kept)) return kept
  const keys = makeInstanceKeys(drawing, services, kept.right)

  const newServices = services.filter(
    (service) => isOlderThanLogs(service, kept.right.get(service) ?? {}) || !kept.right.has(service),
  )
  const marker = join(paths.keys, LOGS_TO_MAKE)
  const unmade = await readFileIfAny(marker)
  const named = unmade?.split('\n') ?? []
  const newLogs = await newLogsIn(paths, services, newServices)
  const logsToMake = logsOf(services).filter(
    ({ service, folder }) =>
      unmade === '' ||
      named.includes(folder) ||
      // Earlier versions listed services instead of folders.
      named.includes(titleOf(service)) ||
      newLogs.some((log) => log.folder === folder),
  )
  if (unmade !== '' && newLogs.length > 0) await writeSecretFile(marker, namesOf(logsToMake))
  await updateKeys(paths, keys, newServices)
  return E.right({ paths, zones, services, keys, isNew: false, logsToMake })
}

const draftOf = ({ root }: InstancePaths): InstancePaths => instancePaths(join(root, 'keys.draft'))

/** For a `keys` that has files of the user. The controller's file moves last, so a start without it completes a move that was killed. */
const mergeKeys = async (paths: InstancePaths): Promise<void> => {
  const { keys, controllerKeys } = draftOf(paths)
  if (!existsSync(controllerKeys) || !existsSync(join(paths.keys, LOGS_TO_MAKE))) return
  for (const name of namesIn(keys))
    if (join(keys, name) !== controllerKeys) await system.files.rename(join(keys, name), join(paths.keys, name))
  await system.files.rename(controllerKeys, paths.controllerKeys)
}

const openKeys = async (
  dataDirectory: string,
  engine: Pick<CryptoEngine, 'ed25519' | 'x25519'>,
  random: Random,
  wanted?: ReadonlyArray<AvailabilityZone>,
): Promise<E.Either<FolderFailure, Omit<Instance, 'roots' | 'region'>>> => {
  const paths = instancePaths(dataDirectory)
  const drawing = { primitives: engine, random }
  try {
    await mkdir(paths.root, { recursive: true, mode: 0o700 })
    await keepOutOfGit(paths.root)
    if (hasOwnFiles(paths.root, 'keys')) {
      if (!existsSync(paths.controllerKeys)) await mergeKeys(paths)
      return await openKept(paths, drawing, wanted ?? [])
    }
    if (hasCredentials(paths.root)) return E.left({ _tag: 'FolderOfService', path: paths.root })
    if (hasHsms(paths) || (await hasServedRequests(paths)))
      return E.left({ _tag: 'InstanceKeysMissing', path: paths.keys })
    const zones = wanted ?? homeZonesOf(DEFAULT_HOME_REGION)
    const services = servicesIn(zones)
    const keys = makeInstanceKeys(drawing, services)
    return E.right({ paths, zones, services, keys, isNew: true, logsToMake: logsOf(services) })
  } catch (cause) {
    return E.left({ _tag: 'FolderUnavailable', path: paths.root, cause })
  }
}

/**
 * Opens the folder of an instance, and generates its keys the first time. New zones and services are added. A folder with data but without
 * keys is left unchanged.
 */
export const openInstance = async (
  ...args: Parameters<typeof openKeys>
): Promise<E.Either<FolderFailure, Instance>> => {
  const opened = await openKeys(...args)
  if (E.isLeft(opened)) return opened
  const roots = await openHardwareRoots(opened.right.paths.hardware, systemClock.wallMicros())
  return E.isLeft(roots)
    ? roots
    : E.right({ ...opened.right, region: homeRegionOf(opened.right.zones), roots: roots.right })
}

/** Writes the keys of a new instance atomically, so that services can create its logs. Call `keepInstance` when the logs exist. */
export const lendKeys = async ({ paths, keys, isNew }: Instance): Promise<void> => {
  if (!isNew) return
  const draft = draftOf(paths)
  await rm(draft.root, { recursive: true, force: true })
  for (const [{ keyFile }, content] of keys) await writeSecretFile(draft.keyFile(keyFile), text(content))
  await writeSecretFile(join(draft.keys, LOGS_TO_MAKE), '')
  if (existsSync(paths.keys)) {
    await system.files.rename(join(draft.keys, LOGS_TO_MAKE), join(paths.keys, LOGS_TO_MAKE))
    await mergeKeys(paths)
  } else await system.files.rename(draft.keys, paths.keys)
  await rm(draft.root, { recursive: true, force: true })
}

/** Call this when the logs of an instance have been created. From then on a missing log is an error. */
export const keepInstance = async (instance: Instance): Promise<void> => {
  const { paths } = instance
  if (!hasOwnFiles(paths.root, 'keys')) await lendKeys(instance)
  await rm(join(paths.keys, LOGS_TO_MAKE), { force: true })
}

/** Removes the logs of a first start that was interrupted before it stored its keys. They are empty, and cannot be opened. */
export const clearUnfinished = async ({ paths, services, isNew }: Instance): Promise<void> => {
  if (!isNew) return
  for (const { folder } of logsOf(services)) await removeOwnFiles(paths.root, folder)
}
