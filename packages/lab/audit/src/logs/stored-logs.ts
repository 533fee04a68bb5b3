import { existsSync } from 'node:fs'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { headCopyPath, levelStorage, readOnlyDisk } from '@hsmlab/adapter-leveldb'
import { instancePaths, isOfContainers, readRunMarker, readServiceKeys } from '@hsmlab/adapter-node/local'
import { KEY_USES_LOG } from '@hsmlab/client-proxy/key-uses'
import { AvailabilityZoneCodec, HsmIdCodec } from '@hsmlab/domain'
import { describeOpenFailure, type HasSha256, inspectLog, payloadOf } from '@hsmlab/event-store'
import { readDeviceKeys } from '@hsmlab/hsm-node'
import { type AsyncResult, type LogName, LogsKept, OPERATOR_LOG, type Problem } from '@hsmlab/operator-api'
import { REGION_LOGS } from '@hsmlab/region/services'
import { foreignKeysProblem } from './foreign-keys.ts'
import { isOfHsms, logsOf, serviceOf } from './log-names.ts'
import type { Logs, LogSource, Pace } from './log-source.ts'
import { noHistory } from './no-history.ts'
import { absentLog, keptElsewhere, servicesElsewhere } from './out-of-reach.ts'
import { serviceMacKey } from './service-mac-key.ts'

/** `mayBeOpen`: see `readOnlyDisk`. */
type ReaderEnv = HasSha256 & Readonly<{ mayBeOpen?: boolean }>

const storedLog = (
  env: ReaderEnv,
  log: LogName,
  folder: string,
  macKey: () => Promise<Uint8Array | undefined>,
): LogSource => ({
  log,
  live: undefined,
  read: async (length = Infinity, visit, from = 0, pace) => {
    const key = await macKey()
    if (key === undefined) {
      return E.left({ code: 'MacKeyMissing', message: `The MAC key of ${log}'s log cannot be read.` })
    }
    let wanted = true
    let goesOn = true
    const inspect = (first: number, pause?: Pace) =>
      inspectLog(
        { disk: readOnlyDisk(folder, pause, env.mayBeOpen), ...env },
        {
          macKey: key,
          identity: log,
          // Other logs are repaired. An HSM is replaced instead, and its log stays the only record of its wraps.
          replaysRolledBack: HsmIdCodec.is(log),
          replay: {
            fromSnapshot: () => false, // Snapshots are skipped, because the caller needs every record.
            range: { from: first, to: Infinity },
            record: (position, record) => {
              if (goesOn && wanted && position < length) wanted = visit(position, payloadOf(record), undefined, record)
            },
          },
        },
      )
    const paced = await inspect(from, pace && (async () => (goesOn &&= await pace())))
    // After an early stop, the verification misses the records that were not read, so only the end of the log is checked.
    const inspected = goesOn ? paced : await inspect(Infinity)
    if (E.isRight(inspected)) return E.right(undefined)
    const { left } = inspected
    const problem: Problem = { code: left._tag, message: describeOpenFailure(left, log) }
    return E.left(problem)
  },
})

/** The folder is missing until its first HSM is created. Other errors reject, because they do not show that a log is missing. */
const namesIn = (folder: string): Promise<ReadonlyArray<string>> =>
  readdir(folder).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === 'ENOENT') return []
    throw cause
  })

const hsmLogs = async (folder: string, env: ReaderEnv): Promise<ReadonlyArray<LogSource>> => {
  const storage = levelStorage(folder)
  return (await namesIn(folder)).filter(HsmIdCodec.is).map((hsmId) => {
    const { deviceKey } = storage.home(hsmId)
    return storedLog(env, hsmId, join(folder, hsmId), async () => {
      const keys = await readDeviceKeys(deviceKey)
      return E.isLeft(keys) ? undefined : keys.right.macKey
    })
  })
}

/** The logs that are listed in a service's key file. */
const listedLogs = async (dataDirectory: string, service: string): Promise<ReadonlyArray<string>> => {
  const read = await readServiceKeys(instancePaths(dataDirectory).keyFile(service), LogsKept)
  // Logs that exist are still found by their folders. Reading them then fails, because the MAC key is in this file.
  return E.isLeft(read) ? [] : read.right.logs
}

/** Whether the operator's log was ever created in this data folder. Earlier versions had none. */
export const hasOperatorLog = (dataDirectory: string): boolean => {
  const { operatorLog, operatorLogMarker } = instancePaths(dataDirectory)
  return [operatorLogMarker, headCopyPath(operatorLog)].some((path) => existsSync(path))
}

/** The logs in a data folder, by service title. Logs left behind by a service that moved to another host are ignored. */
export const logsInFolder = async (
  dataDirectory: string,
  env: ReaderEnv,
): Promise<ReadonlyMap<string, ReadonlyArray<LogSource>>> => {
  const paths = instancePaths(dataDirectory)
  const source = async (log: LogName, folder: string): Promise<LogSource> => ({
    ...storedLog(env, log, folder, () => serviceMacKey(dataDirectory, log)),
    openSinceMicros: await readRunMarker(paths, log),
  })
  // Data folders of earlier versions lack some logs. A log that was created but is now missing counts as unreadable.
  const created = [...(await listedLogs(dataDirectory, 'region')), ...(await listedLogs(dataDirectory, 'client-proxy'))]
  const wasCreated = (log: LogName, folder: string): boolean =>
    created.includes(log) || existsSync(folder) || existsSync(headCopyPath(folder))
  const ofRegion = REGION_LOGS.filter((log) => wasCreated(log, paths.regionLog(log)))
  // Every version has written this key file, and without it the list of logs is unknown.
  const hasUses = wasCreated(KEY_USES_LOG, paths.keyUses) || !existsSync(paths.keyFile('client-proxy'))
  const logs = new Map<string, ReadonlyArray<LogSource>>([
    ['controller', [await source('controller', paths.controller)]],
    ['region', await Promise.all(ofRegion.map((log) => source(log, paths.regionLog(log))))],
    ['client-proxy', hasUses ? [await source(KEY_USES_LOG, paths.keyUses)] : []],
    [OPERATOR_LOG, hasOperatorLog(dataDirectory) ? [await source(OPERATOR_LOG, paths.operatorLog)] : []],
  ])
  for (const zone of (await namesIn(paths.hsms)).filter(AvailabilityZoneCodec.is).toSorted()) {
    logs.set(serviceOf(zone), await hsmLogs(paths.hsmsIn(zone), env))
  }
  for (const service of await servicesElsewhere(dataDirectory)) logs.delete(service)
  return logs
}

/** Reads the logs of a stopped instance from disk, without modifying them. */
export const storedLogs = async (dataDirectory: string, env: HasSha256): AsyncResult<Logs> => {
  const elsewhere = await servicesElsewhere(dataDirectory)
  const { controller, hsms } = instancePaths(dataDirectory)
  if (
    ![controller, headCopyPath(controller), hsms].some((path) => existsSync(path)) &&
    !elsewhere.includes('controller')
  ) {
    return E.left(await noHistory(dataDirectory))
  }
  const found = await logsInFolder(dataDirectory, env).then(E.right, (cause: Error) => E.left(cause.message))
  if (E.isLeft(found)) {
    const message = `The logs in ${dataDirectory} cannot be listed (${found.left}). Check the folder and its permissions.`
    return E.left({ code: 'FolderUnavailable', message })
  }
  const foreign = await foreignKeysProblem(dataDirectory)
  // An HSM has its key beside its log.
  const here = [...found.right.values()]
    .flat()
    .map((source) =>
      foreign === undefined || isOfHsms(source.log) ? source : { ...source, read: async () => E.left(foreign) },
    )
  const absent = elsewhere.flatMap(logsOf).map((log) => absentLog(log, keptElsewhere))
  // The list stays, empty, in the joined copy of a composition's volumes.
  const isComposition =
    existsSync(join(instancePaths(dataDirectory).keys, 'elsewhere')) || isOfContainers(dataDirectory)
  return E.right({ isRunning: false, isComposition, sources: [...here, ...absent] })
}
