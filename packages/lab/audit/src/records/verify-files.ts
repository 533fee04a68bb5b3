import { join } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { nodeByteFiles, nodeChecksums, opensslPrimitives, systemRandom } from '@hsmlab/adapter-node'
import { type ControlClient, instancePaths, readServiceKeys } from '@hsmlab/adapter-node/local'
import { type BlockHolder, blockFilesIn, EBS } from '@hsmlab/aws-ec2'
import { type ObjectHolder, objectFilesIn, S3 } from '@hsmlab/aws-s3'
import { fromBase64 } from '@hsmlab/base'
import { checkFiles, type FilesChecked, type NamedFile, stateAfter } from '@hsmlab/event-store'
import { type AsyncResult, type FileDefect, RegionKeys } from '@hsmlab/operator-api'
import { serviceNamed } from '@hsmlab/region/services'
import type { LogSource } from '../logs/log-source.ts'
import { isDamage } from '../problem.ts'
import { foldLog } from '../replay/fold.ts'

type Holder = ObjectHolder | BlockHolder
export type FilesVerdict = FilesChecked<Holder>

/** Receives the number of a service's files that have been checked. */
export type OnFilesProgress = (what: string, done: number, total: number) => void

const filesOf = (dataDirectory: string, log: string) =>
  nodeByteFiles(join(instancePaths(dataDirectory).regionLog(log), serviceNamed(log)?.filesFolder ?? ''))

/** The files that a log currently refers to. `undefined` if the log is unreadable, which the log's own verdict reports. */
const filesNamedBy = async (
  dataDirectory: string,
  source: LogSource,
): Promise<ReadonlyArray<NamedFile<Holder>> | undefined> => {
  const paths = instancePaths(dataDirectory)
  const keys = await readServiceKeys(paths.keyFile('region'), RegionKeys)
  if (E.isLeft(keys)) return undefined
  const env = { engine: opensslPrimitives(), rootKey: fromBase64(keys.right.rootKey) }
  const files = filesOf(dataDirectory, source.log)
  if (source.log === S3.name) {
    const s3 = await foldLog(S3, source)
    return E.isLeft(s3) ? undefined : objectFilesIn({ ...env, files, startChecksum: nodeChecksums() }, s3.right.state)
  }
  const ebs = await foldLog(EBS, source)
  return E.isLeft(ebs) ? undefined : blockFilesIn({ ...env, files, random: systemRandom }, ebs.right.state)
}

/** Reads every file in a data folder that the S3 log or the EBS log refers to. */
export const verifyStoredFiles = async (
  dataDirectory: string,
  source: LogSource,
  onProgress: OnFilesProgress,
): Promise<FilesVerdict | undefined> => {
  const named = await filesNamedBy(dataDirectory, source)
  if (named === undefined) return undefined
  const namedNow = async () => (await filesNamedBy(dataDirectory, source)) ?? named
  return checkFiles(named, namedNow, async (done, total) => {
    onProgress(source.log, done, total)
    return true
  })
}

/** Like `verifyStoredFiles`, but only opens each file. */
export const countMissingFiles = async (dataDirectory: string, source: LogSource): Promise<number | undefined> => {
  const [named, files] = [await filesNamedBy(dataDirectory, source), filesOf(dataDirectory, source.log)]
  if (named === undefined) return undefined
  let missing = 0
  for (const id of new Set(named.map((file) => file.id))) {
    const opened = await files.read(id, 0, 0)
    if (E.isLeft(opened) && stateAfter(opened.left) === 'missing') missing += 1
  }
  return missing
}

/** Lets the running region verify its files. `undefined` if the log is damaged, which the log's own verdict reports. */
export const verifyServedFiles = async (
  control: ControlClient,
  log: string,
  onProgress: OnFilesProgress,
): AsyncResult<FilesVerdict | undefined> => {
  const defects: FileDefect[] = []
  const answer = await control.call('verifyFiles', { log }, ({ done, total, flaws: more }) => {
    if (more.length === 0) onProgress(log, done, total)
    defects.push(...more)
  })
  if (E.isRight(answer)) return E.right({ ...answer.right, flaws: defects })
  return isDamage(answer.left) ? E.right(undefined) : answer
}
