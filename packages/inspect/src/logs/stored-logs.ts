import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { levelDisk, levelStorage } from '@hsmlab/adapter-leveldb'
import { logMacKey } from '@hsmlab/aws-kit'
import { KEY_USES_LOG, usesMacKey } from '@hsmlab/client-proxy/key-uses'
import { describeOpenFailure, type HasSha256, inspectLog, payloadOf } from '@hsmlab/event-store'
import { readDeviceKeys } from '@hsmlab/hsm-node'
import { type HsmId, HsmIdCodec } from '@hsmlab/domain'
import { opensslPrimitives } from '@hsmlab/adapter-node'
import { instancePaths, readServiceKeys } from '@hsmlab/adapter-node/local'
import { fromBase64 } from '@hsmlab/event-sourcing'
import type { DeviceHome, Disk } from '@hsmlab/ports'
import { ClientProxyKeys, ControllerKeys, type LogName, LogsKept, RegionKeys } from '@hsmlab/protocol/local'
import { REGION_LOGS } from '@hsmlab/region/services'
import type { Answer, Problem } from '../problem.ts'
import type { Logs, LogSource } from './log-source.ts'
import type { MacKeyOf } from './running-logs.ts'

type Homes = ReadonlyMap<HsmId, DeviceHome>

/** The folders of all HSMs; they lie in the folder of their zone. */
const hsmHomes = async (folder: string): Promise<Homes> => {
  const zones = await readdir(folder).catch((): string[] => [])
  const homes = new Map<HsmId, DeviceHome>()
  for (const zone of zones.sort()) {
    const storage = levelStorage(join(folder, zone))
    for (const name of await storage.list()) {
      if (HsmIdCodec.is(name)) homes.set(name, storage.home(name))
    }
  }
  return homes
}

const controllerMacKey = async (dataDirectory: string): Promise<Uint8Array | undefined> => {
  const keys = await readServiceKeys(instancePaths(dataDirectory).controllerKeys, ControllerKeys)
  return E.isLeft(keys) ? undefined : fromBase64(keys.right.logMacKey)
}

const regionMacKey = async (dataDirectory: string, log: string): Promise<Uint8Array | undefined> => {
  const keys = await readServiceKeys(instancePaths(dataDirectory).keyFile('region'), RegionKeys)
  return E.isLeft(keys) ? undefined : logMacKey(opensslPrimitives(), fromBase64(keys.right.rootKey), log)
}

const proxyMacKey = async (dataDirectory: string): Promise<Uint8Array | undefined> => {
  const keys = await readServiceKeys(instancePaths(dataDirectory).keyFile('client-proxy'), ClientProxyKeys)
  return E.isLeft(keys) ? undefined : usesMacKey(opensslPrimitives(), keys.right)
}

/** The MAC keys in the data folder. */
export const storedMacKeys = (dataDirectory: string): MacKeyOf => {
  const homes = hsmHomes(instancePaths(dataDirectory).hsms)
  return async (log) => {
    if (log === 'controller') return controllerMacKey(dataDirectory)
    if (log === KEY_USES_LOG) return proxyMacKey(dataDirectory)
    if (REGION_LOGS.includes(log)) return regionMacKey(dataDirectory, log)
    const home = HsmIdCodec.is(log) ? (await homes).get(log) : undefined
    const keys = home === undefined ? undefined : await readDeviceKeys(home.deviceKey)()
    return keys === undefined || E.isLeft(keys) ? undefined : keys.right.macKey
  }
}

const readStored =
  (env: HasSha256, log: LogName, disk: Disk, macKey: () => Promise<Uint8Array | undefined>): LogSource['read'] =>
  async (length = Infinity, visit) => {
    const key = await macKey()
    if (key === undefined) {
      return E.left({ code: 'MacKeyMissing', message: `The MAC key of ${log}'s log cannot be read.` })
    }
    let wanted = true
    const inspected = await inspectLog(
      { disk, ...env },
      {
        macKey: key,
        identity: log,
        replay: {
          fromSnapshot: () => false, // Every record is wanted.
          record: (position, record) => {
            if (wanted && position < length) wanted = visit(position, payloadOf(record))
          },
        },
      },
    )()
    if (E.isRight(inspected)) return E.right(undefined)
    const { left } = inspected
    const problem: Problem = { code: left._tag, message: describeOpenFailure(left, log) }
    return E.left(problem)
  }

/** The logs that the key file of a service names. */
const logsMade = async (dataDirectory: string, service: string): Promise<ReadonlyArray<string>> => {
  const read = await readServiceKeys(instancePaths(dataDirectory).keyFile(service), LogsKept)
  return E.isLeft(read) ? [] : read.right.logs
}

/** The logs in a data folder, read from the disk. Reading changes nothing. */
export const storedLogs = async (dataDirectory: string, env: HasSha256): Answer<Logs> => {
  const paths = instancePaths(dataDirectory)
  if (!existsSync(paths.controller)) {
    return E.left({
      code: 'NoHistory',
      message: `There is no history in ${dataDirectory}. Start hsmlab with: hsmlab up`,
    })
  }
  const macKeyOf = storedMacKeys(dataDirectory)
  const source = (log: LogName, disk: Disk): LogSource => ({
    log,
    read: readStored(env, log, disk, () => macKeyOf(log)),
    live: undefined,
  })
  const homes = await hsmHomes(paths.hsms)
  const sources = [...homes].map(([hsmId, { disk }]) => source(hsmId, disk))
  // Folders of earlier versions lack some. One that is gone is a log that cannot be read.
  const made = [...(await logsMade(dataDirectory, 'region')), ...(await logsMade(dataDirectory, 'client-proxy'))]
  const ofRegion = REGION_LOGS.filter((log) => made.includes(log) || existsSync(paths.regionLog(log)))
  const hasUses = made.includes(KEY_USES_LOG) || existsSync(paths.keyUses)
  return E.right({
    isRunning: false,
    sources: [
      source('controller', levelDisk(paths.controller)),
      ...ofRegion.map((log) => source(log, levelDisk(paths.regionLog(log)))),
      ...(hasUses ? [source(KEY_USES_LOG, levelDisk(paths.keyUses))] : []),
      ...sources,
    ],
  })
}
