import { existsSync } from 'node:fs'
import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { instancePaths } from '@hsmlab/adapter-node/local'
import { EBS } from '@hsmlab/aws-ec2'
import { S3 } from '@hsmlab/aws-s3'
import { countText } from '@hsmlab/base'
import { controllerFold } from '@hsmlab/controller'
import { allClusters, hsmsOf } from '@hsmlab/domain/cluster'
import type { Problem } from '@hsmlab/operator-api'
import { HASHES } from '../hashes.ts'
import { SINK_LOG } from '../logs/log-identity.ts'
import { isOfHsms } from '../logs/log-names.ts'
import type { LogSource } from '../logs/log-source.ts'
import { logsInFolder } from '../logs/stored-logs.ts'
import { storedPositions } from '../logs/stored-sink.ts'
import { verifyBackups } from '../open/verify-backups.ts'
import { isDamage } from '../problem.ts'
import { foldLog } from '../replay/fold.ts'
import { countMissingFiles } from './verify-files.ts'

/** `message` says what is missing of `log`, or of the files that it refers to. */
export type MissingData = Readonly<{ log: string; message: string }>

const damageOf = (log: string, read: E.Either<Problem, unknown>): ReadonlyArray<MissingData> =>
  E.isLeft(read) && isDamage(read.left) ? [{ log, message: read.left.message }] : []

const checkEnd = async ({ log, read }: LogSource): Promise<ReadonlyArray<MissingData>> =>
  damageOf(log, await read(undefined, () => false, Infinity))

/** The log of a replaced HSM is never repaired, so only the current HSMs count. */
const currentHsms = async (controller: LogSource | undefined): Promise<ReadonlyArray<string>> => {
  const folded = controller && (await foldLog(controllerFold, controller))
  if (folded === undefined || E.isLeft(folded)) return []
  const hsms = allClusters(folded.right.state).flatMap(hsmsOf)
  return hsms.flatMap(({ hsmId, state, identityKey }) =>
    identityKey !== undefined && (state === 'ACTIVE' || state === 'DEGRADED') ? hsmId : [],
  )
}

const checkFilesOf = async (dataDirectory: string, source: LogSource): Promise<ReadonlyArray<MissingData>> => {
  const { log } = source
  const missing = log === S3.name || log === EBS.name ? await countMissingFiles(dataDirectory, source) : 0
  return missing ? [{ log, message: `The log of ${log} refers to ${countText(missing, 'missing file')}.` }] : []
}

/** Backups in an existing store are not read. */
const checkVault = async (
  dataDirectory: string,
  sources: ReadonlyArray<LogSource>,
): Promise<ReadonlyArray<MissingData>> => {
  if (existsSync(join(instancePaths(dataDirectory).vault, 'log', 'CURRENT'))) return []
  const checked = await verifyBackups(dataDirectory, { sources, isRunning: false })
  const count = E.isRight(checked) ? checked.right.damaged.length : 0
  return count === 0
    ? []
    : [{ log: 'controller', message: `The log of controller refers to ${countText(count, 'missing backup')}.` }]
}

/**
 * Finds the logs, ends of logs and files of objects and volumes that a data folder lacks. No instance may have the folder open. Unlike
 * `verifyAudit`, it reads no file's content, and ignores the losses that were repaired.
 */
export const findMissingData = async (dataDirectory: string): Promise<ReadonlyArray<MissingData>> => {
  const sources = [...(await logsInFolder(dataDirectory, HASHES)).values()].flat()
  const sourceOf = (name: string) => sources.find(({ log }) => log === name)
  const missing: MissingData[] = []
  for (const source of sources.filter(({ log }) => !isOfHsms(log)))
    missing.push(...(await checkEnd(source)), ...(await checkFilesOf(dataDirectory, source)))
  for (const log of await currentHsms(sourceOf('controller'))) {
    const source = sourceOf(log)
    missing.push(...(source ? await checkEnd(source) : [{ log, message: `The folder of ${log} is missing.` }]))
  }
  return [
    ...missing,
    ...(await checkVault(dataDirectory, sources)),
    ...damageOf(SINK_LOG, await storedPositions(dataDirectory)),
  ]
}
