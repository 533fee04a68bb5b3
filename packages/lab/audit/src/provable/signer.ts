import { accessSync, constants, existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import * as t from 'io-ts'
import { checkOutputs, isRemote, type InstanceAddress, withControl } from '@hsmlab/adapter-node/local'
import { parseJson, struct } from '@hsmlab/base'
import { type AsyncResult, LocalError, type Problem } from '@hsmlab/operator-api'
import type { KeyHistory } from '../key-history/history.ts'
import { keyHistory } from '../key-history/key-history.ts'
import type { ReferencedRecord } from '../keys/reference.ts'
import { isCopy, namingOriginals, withOriginalPaths } from '../logs/original-paths.ts'
import type { Progress } from '../logs/progress.ts'
import { withLogs } from '../open/with-logs.ts'
import { type CheckedAudit, checkedAudit } from '../records/kept-audit.ts'
import { timeMovesIn } from '../replay/moment.ts'
import { type Period, spanOf } from '../replay/when.ts'
import { bundleHistory, type HistoryBundle } from './history-bundle.ts'
import { type Proof, proveGrowthIn, proveRecordIn, readCheckpointFile } from './prove.ts'
import { provableFolder, type PublishedLog } from './publish.ts'
import { type SigningResult, signLogs, type SignOptions } from './sign-logs.ts'

/** A log with its new checkpoint. */
export type CheckpointedLog = Omit<PublishedLog, 'tree' | 'entries'>

/** The new checkpoint of a log, or why there is none. */
export type CheckpointResult = Omit<SigningResult, 'published'> &
  Readonly<{ published: E.Either<Problem, CheckpointedLog> }>

/** `folder` holds the provable logs on the instance's host. */
export type Checkpoints = Readonly<{ folder: string; logs: ReadonlyArray<CheckpointResult> }>

/** A signed key history, with its gaps and unreadable logs. */
export type BundledHistory = HistoryBundle & Pick<KeyHistory, 'usesCountedSinceMicros' | 'gaps' | 'broken' | 'resets'>

const File = t.strict({ path: t.string, text: t.string })

/** A signing request contains no data to sign, only a selection. The signer reads the logs itself. */
const Question = t.union([
  struct({ type: t.literal('checkpoints') }, { only: t.readonlyArray(t.string) }),
  t.strict({ type: t.literal('record'), log: t.string, index: t.number }),
  struct({ type: t.literal('growth'), since: File }, { until: File }),
  struct({ type: t.literal('story'), name: t.string }, { fromMicros: t.number, toMicros: t.number }),
])
type Question = t.TypeOf<typeof Question>

type Results = Readonly<{ checkpoints: Checkpoints; record: Proof; growth: Proof; story: BundledHistory }>

const Refused = t.type({ error: LocalError })
const Answered = t.type({ signed: t.UnknownRecord })

const isReadOnly = (folder: string): boolean =>
  existsSync(folder) && E.isLeft(E.tryCatch(() => accessSync(folder, constants.W_OK), String))

const checkpointsIn = async (
  dataDirectory: string,
  names: ReadonlyArray<string> | undefined,
  options: Omit<SignOptions, 'only'>,
): AsyncResult<Checkpoints> => {
  const only = names && new Map(names.map((name) => [name, new Set<number>()]))
  const signed = await signLogs(dataDirectory, { ...options, only })
  if (E.isLeft(signed)) return signed
  const lighter = E.map(({ tree: _tree, entries: _entries, ...log }: PublishedLog) => log)
  const logs = signed.right.map((each) => ({ ...each, published: lighter(each.published) }))
  return E.right({ folder: options.exportTo ?? withOriginalPaths(provableFolder(dataDirectory)), logs })
}

const bundleIn = async (
  dataDirectory: string,
  name: string,
  period: Period,
  progress?: Progress,
): AsyncResult<BundledHistory> => {
  const history = await keyHistory(dataDirectory, name, { ...period, isWhole: true }, progress)
  if (E.isLeft(history)) return history
  const { usesCountedSinceMicros, gaps, broken, resets } = history.right
  const bundle = await bundleHistory(dataDirectory, history.right, progress)
  return E.isLeft(bundle) ? bundle : E.right({ ...bundle.right, usesCountedSinceMicros, gaps, broken, resets })
}

const signIn = (
  dataDirectory: string,
  question: Question,
  progress?: Progress,
): AsyncResult<Results[Question['type']]> => {
  switch (question.type) {
    case 'checkpoints':
      return checkpointsIn(dataDirectory, question.only, { progress, exportTo: provableFolder(dataDirectory) })
    case 'record':
      return proveRecordIn(dataDirectory, question, progress)
    case 'growth':
      return proveGrowthIn(dataDirectory, question.since, question.until)
    case 'story':
      return bundleIn(dataDirectory, question.name, { from: question.fromMicros, to: question.toMicros }, progress)
  }
}

/** Implements the operator's `sign` method for a data folder. The result is sent to the caller as JSON. */
export const answerSigning = async (dataDirectory: string, question: unknown): AsyncResult<object> =>
  Question.is(question)
    ? E.map((signed: object) => ({ signed }))(await signIn(dataDirectory, question))
    : E.left({ code: 'InvalidArgument', message: 'The operator does not know what to sign.' })

/** The signing key never leaves its data folder, so a remote instance does the signing itself. */
const sign = <Asked extends Question>(
  instance: InstanceAddress,
  question: Asked,
  progress?: Progress,
): AsyncResult<Results[Asked['type']]> => {
  type Expected = Results[Asked['type']]
  if (!isRemote(instance)) return signIn(instance, question, progress).then(namingOriginals) as AsyncResult<Expected>
  return withControl(instance, async (control) => {
    const texts: string[] = []
    const answer = await control.call('sign', { question }, ({ text }) => texts.push(text))
    if (E.isLeft(answer)) return answer
    const printed = parseJson(texts.join(''))
    if (Answered.is(printed)) return E.right(printed.signed as Expected)
    return E.left(
      Refused.is(printed) ? printed.error : { code: 'HistoryNotRead', message: "The operator's answer is not whole." },
    )
  })
}

/** Reads the HSMs' audit logs once, and signs a checkpoint of each. */
export const checkpointAudit = async (
  instance: InstanceAddress,
  progress?: Progress,
): AsyncResult<Checkpoints & Readonly<{ audit: CheckedAudit }>> => {
  let reading: AsyncResult<CheckedAudit> | undefined
  const onlyAudit = (): AsyncResult<CheckedAudit> => (reading ??= checkedAudit(instance, progress))
  const here = isRemote(instance)
    ? undefined
    : namingOriginals(await checkpointsIn(instance, undefined, { progress, onlyAudit }))
  const audit = await onlyAudit()
  if (E.isLeft(audit)) return audit
  const signed =
    here ?? (await sign(instance, { type: 'checkpoints', only: audit.right.verdicts.map(({ hsmId }) => hsmId) }))
  return E.isLeft(signed) ? signed : E.right({ ...signed.right, audit: audit.right })
}

/**
 * Signs checkpoints of all logs, or of those in `only`, and exports the logs to the folder `out`, by default into the data folder. Logs that
 * do not exist are omitted from the results.
 */
export const exportLogs = async (
  instance: InstanceAddress,
  { only, out }: Readonly<{ only?: ReadonlyArray<string> | undefined; out?: string | undefined }>,
  progress?: Progress,
): AsyncResult<Checkpoints> => {
  const refuse = (message: string) => E.left({ code: 'InvalidArgument', message })
  if (isRemote(instance)) {
    if (out === undefined) return sign(instance, { type: 'checkpoints', ...(only !== undefined && { only }) })
    return refuse('A remote instance exports its logs on its own host. Leave out --out, or run the command there.')
  }
  if (out === undefined && (isCopy(instance) || isReadOnly(instance)))
    return refuse(`The logs cannot be exported into ${withOriginalPaths(instance)}. Name a folder for them with --out.`)
  const replaceable = await checkOutputs(out === undefined ? [] : [[join(resolve(out), 'keys'), 'log-keys']])
  if (E.isLeft(replaceable)) return E.left({ code: 'CheckpointUnwritten', message: replaceable.left })
  return namingOriginals(
    await checkpointsIn(instance, only, { progress, exportTo: resolve(out ?? provableFolder(instance)) }),
  )
}

/** Proves that a record is in its log. The proof contains the record. */
export const proveRecord = (
  instance: InstanceAddress,
  record: ReferencedRecord,
  progress?: Progress,
): AsyncResult<Proof> => sign(instance, { type: 'record', ...record }, progress)

/** Proves that a log has only grown from the checkpoint in one file to that in another, or to the newest. */
export const proveGrowth = async (instance: InstanceAddress, since: string, until?: string): AsyncResult<Proof> => {
  const older = await readCheckpointFile(since)
  if (E.isLeft(older)) return older
  const newer = until === undefined ? undefined : await readCheckpointFile(until)
  if (newer !== undefined && E.isLeft(newer)) return newer
  return sign(instance, { type: 'growth', since: older.right, ...(newer !== undefined && { until: newer.right }) })
}

/** The signed history of one key, with a proof for each record. Fails like `keyHistory`, and above 50,000 records. */
export const bundleKeyHistory = async (
  instance: InstanceAddress,
  name: string,
  period: Period,
  progress?: Progress,
): AsyncResult<BundledHistory> => {
  const span = await withLogs(instance, async (logs) => spanOf(period, await timeMovesIn(logs)))
  return E.isLeft(span) ? span : sign(instance, { type: 'story', name, ...span.right }, progress)
}
