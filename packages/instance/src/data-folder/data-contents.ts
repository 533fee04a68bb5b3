import { existsSync } from 'node:fs'
import { readdir, rm, rmdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { GIT_IGNORE, isOfContainers, runMarkerName } from '@hsmlab/adapter-node/local'
import { REGION_LOGS } from '@hsmlab/region/services'
import { CHECKPOINT_FOLDER } from './checkpoint-stages.ts'

/** `--from` unpacks a saved state here, and then moves it up. */
export const RESTORE_DRAFT = 'restore.draft'

/** The folders that hsmlab creates in a data folder. */
const FOLDERS: ReadonlySet<string> = new Set([
  'audit',
  'audit-log',
  'bound',
  CHECKPOINT_FOLDER,
  'clusters',
  'controller',
  'endpoint-ca',
  'hardware',
  'heads',
  'hsm',
  'jetstream',
  'key-uses',
  'keys',
  'keys.draft',
  'last-known',
  'log',
  'operator',
  RESTORE_DRAFT,
  'services',
  ...REGION_LOGS,
])

/** Folders that may also hold files of the user, with a pattern for the files of our tools. */
const SHARED_FOLDERS: ReadonlyMap<string, RegExp> = new Map([
  ['etc', /^cloudhsm-(cli|pkcs11|jce|dyn|openssl-provider|ksp)\.cfg/],
  ['run', /^cloudhsm-(cli|pkcs11|jce|dyn|openssl-provider|ksp)\.log/],
])

/** `reset` holds this file while it clears the folder, so that no instance starts meanwhile. */
export const PID_FILE = 'pid'

/** The files that hsmlab creates in a data folder, including their temporary versions. */
const FILES =
  /^(customerCA\.(crt|key)|consoleCA\.crt|ready-made|resets\.json|\.gitignore|instance\.json|(key-uses|cloudtrail-events)\.open|logs-in-memory|cloudhsm-cli\.history|hsmlab\.log(\.\d)?|up(-\d+)?\.(err|json)|pid\..+|hold-\d+|[a-z0-9-]+\.sock)(\.[0-9a-f]{12})?$/

/** Folders that an instance can start without. NATS's feeds are rebuilt from the logs. */
const NOT_STATE: ReadonlySet<string> = new Set([
  'bound',
  CHECKPOINT_FOLDER,
  'endpoint-ca',
  'jetstream',
  'keys.draft',
  'last-known',
  'log',
  RESTORE_DRAFT,
  'services',
])

/** The logs whose newest records wait in memory. */
export const BUFFERED_LOGS = ['key-uses', 'cloudtrail-events']
const RUN_MARKERS: ReadonlySet<string> = new Set(BUFFERED_LOGS.map(runMarkerName))

/** Whether this name in a data folder belongs to a saved state. */
export const isState = (name: string): boolean =>
  (FOLDERS.has(name) && !NOT_STATE.has(name)) ||
  RUN_MARKERS.has(name) ||
  /^(etc|customerCA\.(crt|key)|ready-made|resets\.json)$/.test(name)

/** Whether a reset replaces this name. The record of resets outlasts them, and a checkpoint must not look like a crash. */
export const isResetState = (name: string): boolean => isState(name) && !RUN_MARKERS.has(name) && name !== 'resets.json'

/** The files of hsmlab in `keys`, which is also a likely name for a folder of the user's program. */
const KEY_FILES =
  /^(audit-(sink|log)|client-proxy|console-(ca|token)|controller|host-losses|operator|rack-.+|region)(\.|$)/

/** The relative paths in a data folder that hsmlab did not create. */
export const userFilesIn = async (dataDirectory: string): Promise<ReadonlyArray<string>> => {
  const pathsOf = async (name: string): Promise<ReadonlyArray<string>> => {
    const ours = name === 'keys' ? KEY_FILES : SHARED_FOLDERS.get(name)
    if (ours === undefined) return FOLDERS.has(name) || FILES.test(name) || name === PID_FILE ? [] : [name]
    const folder = join(dataDirectory, name)
    if (!(await stat(folder)).isDirectory()) return [name]
    return (await readdir(folder)).filter((each) => !ours.test(each)).map((each) => `${name}/${each}`)
  }
  return (await Promise.all((await readdir(dataDirectory)).map(pathsOf))).flat()
}

export { isOfContainers }

/** Whether the folder is the operator's volume of a composition, whose services have volumes of their own. */
export const isOperatorVolume = (dataDirectory: string): boolean =>
  isOfContainers(dataDirectory) &&
  existsSync(join(dataDirectory, 'keys', 'elsewhere')) &&
  !existsSync(join(dataDirectory, 'services', 'controller'))

/** The command that starts the instance or the containers of this data folder. */
export const startCommand = (dataDirectory: string): string => {
  const has = (name: string): boolean => existsSync(join(dataDirectory, name))
  if (has('services/joined.json')) return 'hsmlab join'
  return isOfContainers(dataDirectory) || !has('keys') ? 'docker compose up' : 'hsmlab up'
}

/** Whether hsmlab or its containers were ever started with this folder. */
export const isDataFolder = (dataDirectory: string): boolean =>
  isOfContainers(dataDirectory) ||
  [
    'keys/controller.json',
    'hsmlab.log',
    'ready-made',
    'services/controller',
    'services/region',
    'services/client-proxy',
  ].some((name) => existsSync(join(dataDirectory, name)))

/** Removes the files whose names match `ours`. Resolves to true when the folder is then empty. */
const clearShared = async (folder: string, ours: RegExp): Promise<boolean> => {
  const names = await readdir(folder)
  for (const name of names) if (ours.test(name)) await rm(join(folder, name), { force: true })
  return names.every((name) => ours.test(name))
}

export type ClearResult = Readonly<{
  /** Names in the data folder that were removed or emptied. */
  removed: ReadonlyArray<string>
  /** Names that were left unchanged. */
  kept: ReadonlyArray<string>
}>

/** Removes hsmlab's own files from a data folder. It keeps `spared`, `.gitignore`, and `nats`, which identifies a folder for containers. */
export const clearDataFolder = async (
  dataDirectory: string,
  spared: ReadonlyArray<string> = [],
): Promise<ClearResult> => {
  const removed: string[] = []
  const kept: string[] = []
  for (const entry of await readdir(dataDirectory, { withFileTypes: true })) {
    const { name } = entry
    if (name === PID_FILE || name === GIT_IGNORE || spared.includes(name)) continue
    const path = join(dataDirectory, name)
    const shared = entry.isDirectory() ? SHARED_FOLDERS.get(name) : undefined
    if (shared !== undefined) {
      const isEmpty = await clearShared(path, shared)
      if (isEmpty) await rmdir(path)
      ;(isEmpty ? removed : kept).push(name)
      continue
    }
    if (entry.isDirectory() ? !FOLDERS.has(name) : !FILES.test(name)) {
      kept.push(name)
      continue
    }
    await rm(path, { recursive: true, force: true })
    removed.push(name)
  }
  return { removed: removed.sort(), kept: kept.sort() }
}
