import * as E from 'fp-ts/lib/Either.js'
import { readNamedFile, readResetRecord } from '@hsmlab/adapter-node/local'
import { countText, toBase64 } from '@hsmlab/base'
import { HsmIdCodec } from '@hsmlab/domain'
import type { AsyncResult, Problem } from '@hsmlab/operator-api'
import {
  type Checkpoint,
  consistencyProofText,
  inclusionProofText,
  isSignedBy,
  type NotedCheckpoint,
  parseCheckpoint,
} from '@hsmlab/transparency-log'
import { HASHES } from '../hashes.ts'
import { type Reference, type ReferencedRecord, referenceTo } from '../keys/reference.ts'
import type { Progress } from '../logs/progress.ts'
import { logKey, verifyEd25519 } from './log-key.ts'
import { logOfOrigin, type PublishedLog } from './publish.ts'
import { resetsBefore } from './reset-line.ts'
import { type SigningResult, signLogs } from './sign-logs.ts'

/** A proof in its file format. `records` is the size of its checkpoint. `hsmId` is set for an HSM's log. */
export type Proof = Readonly<{ log: string; hsmId?: string; records: number; proof: string }>

const problem = (code: string, message: string): E.Either<Problem, never> => E.left({ code, message })

const proofOf = (log: string, records: number, proof: string): Proof => ({
  log,
  ...(HsmIdCodec.is(log) && { hsmId: log }),
  records,
  proof,
})

const logIn = (signed: ReadonlyArray<SigningResult>, log: string): E.Either<Problem, PublishedLog> =>
  signed.find(({ name }) => name === log)?.published ?? problem('NoRecords', `There are no audit records of ${log}.`)

const inclusion = (
  signed: ReadonlyArray<SigningResult>,
  { log, index }: ReferencedRecord,
): E.Either<Problem, Proof> => {
  const published = logIn(signed, log)
  if (E.isLeft(published)) return published
  const { tree, checkpoint, records, entries } = published.right
  const extra = entries.get(index)
  if (extra === undefined) {
    return problem('NoRecord', `${log} has no intact record ${index}. Its log has ${records}, counted from 0.`)
  }
  const hashes = tree.inclusionProof(index, records)
  return E.right(proofOf(log, records, inclusionProofText({ index, hashes, extra, checkpoint })))
}

/** Returns an inclusion proof or an error for each record. A proof contains its record. Each log is read once. */
export const proveRecords = async (
  dataDirectory: string,
  records: ReadonlyArray<ReferencedRecord>,
  progress?: Progress,
): AsyncResult<ReadonlyMap<Reference, E.Either<Problem, Proof>>> => {
  const only = new Map<string, Set<number>>()
  for (const { log, index } of records) only.set(log, (only.get(log) ?? new Set<number>()).add(index))
  const signed = await signLogs(dataDirectory, { only, progress })
  if (E.isLeft(signed)) return signed
  return E.right(new Map(records.map((each) => [referenceTo(each.log, each.index), inclusion(signed.right, each)])))
}

/** Like `proveRecords`, for a single record. */
export const proveRecordIn = async (
  dataDirectory: string,
  record: ReferencedRecord,
  progress?: Progress,
): AsyncResult<Proof> => {
  const signed = await signLogs(dataDirectory, { only: new Map([[record.log, new Set([record.index])]]), progress })
  return E.isLeft(signed) ? signed : inclusion(signed.right, record)
}

type GivenCheckpoint = NotedCheckpoint & CheckpointFile

/** A file that the user has named, and its text. */
export type CheckpointFile = Readonly<{ path: string; text: string }>

const checkpointIn = ({ path, text }: CheckpointFile): E.Either<Problem, GivenCheckpoint> => {
  const parsed = parseCheckpoint(text)
  if (E.isLeft(parsed)) return problem('CheckpointUnreadable', `${path} is not a checkpoint: ${parsed.left}`)
  return E.right({ path, text, ...parsed.right })
}

/** Fails if the file is not a checkpoint, so that no other file is ever sent to an operator. */
export const readCheckpointFile = async (path: string): AsyncResult<CheckpointFile> => {
  const read = await readNamedFile(path)
  if (E.isLeft(read)) return problem('CheckpointUnreadable', read.left)
  const file = { path, text: `${read.right.trimEnd()}\n` }
  return E.map(() => file)(checkpointIn(file))
}

/** Whether the log had this head. */
const had = ({ records, tree }: PublishedLog, { size, root }: Checkpoint): boolean =>
  size <= records && toBase64(tree.rootAt(size)) === toBase64(root)

/** Why the log lacks the records of this checkpoint, if hsmlab has signed it in a period that a reset has discarded. */
const discardOf = async (dataDirectory: string, name: string, given: GivenCheckpoint): Promise<Problem | undefined> => {
  const [record, key] = [await readResetRecord(dataDirectory), await logKey(dataDirectory)]
  if (E.isLeft(record) || E.isLeft(key) || record.right === undefined) return undefined
  const { origin, size } = given.checkpoint
  const later = record.right.resets.count - resetsBefore(given)
  const isOurs = isSignedBy(HASHES.primitives.sha256, verifyEd25519, given.note, { ...key.right, name: origin })
  if (later <= 0 || size < (record.right.signedSizes[name] ?? Infinity) || !isOurs) return undefined
  return {
    code: 'LogReset',
    message: `A reset has discarded records of ${name} that the checkpoint ${given.path} covers (${countText(later, 'reset')} since it was signed). Sign a new one with: hsmlab audit checkpoint`,
  }
}

/** Proves that a log has only grown from the checkpoint in one file to that in another, or to the newest. */
export const proveGrowthIn = async (
  dataDirectory: string,
  first: CheckpointFile,
  last?: CheckpointFile,
): AsyncResult<Proof> => {
  const [since, until] = [first.path, last?.path]
  const older = checkpointIn(first)
  if (E.isLeft(older)) return older
  const { origin, size } = older.right.checkpoint
  const name = logOfOrigin(origin)
  if (name === undefined) {
    return problem('CheckpointForeign', `${since} is a checkpoint of ${origin}, not of a log here`)
  }
  const signed = await signLogs(dataDirectory, { only: new Map([[name, new Set()]]) })
  const published = E.isLeft(signed) ? signed : logIn(signed.right, name)
  if (E.isLeft(published)) {
    // A reset also discards the HSMs that a test has created.
    const discard = published.left.code === 'NoRecords' ? await discardOf(dataDirectory, name, older.right) : undefined
    return E.left(discard ?? published.left)
  }
  const log = published.right
  const newer = last && checkpointIn(last)
  if (newer !== undefined && E.isLeft(newer)) return newer
  const later = newer?.right
  const notLater = problem('CheckpointForeign', `${until} is not a later checkpoint of the log of ${since}`)
  if (later !== undefined && later.checkpoint.origin !== origin) return notLater
  const foreign = [older.right, ...(later === undefined ? [] : [later])].find(({ checkpoint }) => !had(log, checkpoint))
  const discard = foreign && (await discardOf(dataDirectory, name, foreign))
  if (discard !== undefined) return E.left(discard)
  if (later !== undefined && later.checkpoint.size < size) return notLater
  if (foreign !== undefined) {
    const message = `The log of ${name} does not continue the checkpoint ${foreign.path}: its records were changed.`
    return problem('LogChanged', message)
  }
  const records = later?.checkpoint.size ?? log.records
  const checkpoint = later?.text ?? log.checkpoint
  const hashes = log.tree.consistencyProof(size, records)
  return E.right(proofOf(name, records, consistencyProofText({ older: size, hashes, checkpoint })))
}
