import { join, relative } from 'node:path'
import * as E from 'fp-ts/lib/Either.js'
import { addressText, isRemote, type InstanceAddress } from '@hsmlab/adapter-node/local'
import {
  type CheckResult,
  type CheckpointedLog,
  checkProofs,
  exportLogs,
  findReference,
  isUnusedAwsLog,
  parseReference,
  type Progress,
  type Proof,
  proveGrowth,
  proveRecord,
} from '@hsmlab/audit'
import { countText, visible } from '@hsmlab/base'
import { type HsmId, HsmIdCodec } from '@hsmlab/domain'
import { auditText, describeAuditFinding } from '@hsmlab/domain/hsm'
import type { AsyncResult } from '@hsmlab/operator-api'
import { EXIT, type Outcome, commandResult } from '../outcome.ts'
import { typedPoint } from '../replay/place.ts'
import { withResets } from '../with-resets.ts'
import { keyHistoryText } from './history-text.ts'

/** Shortens a path for display, relative to the current folder. */
const displayPath = (path: string): string => {
  const near = relative('', path)
  return near.startsWith('..') ? path : near
}

const logText = ({ name, records, folder, findings }: CheckpointedLog, pathText: typeof displayPath): string =>
  [
    `${name.padEnd(15)}  ${countText(records, 'record')}  ${pathText(join(folder, 'checkpoint'))}`,
    ...findings.map(
      (finding) => `  NOT INTACT: ${describeAuditFinding(finding)}. Only the records before it are signed.`,
    ),
  ].join('\n')

const logJson = ({ name, folder, records, checkpoint, key, findings }: CheckpointedLog) => ({
  ...(HsmIdCodec.is(name) ? { hsmId: name } : { name }),
  folder,
  records,
  checkpoint,
  key,
  sound: findings.length === 0,
})

/** Implements `hsmlab audit checkpoint`. An HSM's log that cannot be signed fails the command. Other unsigned logs are only reported. */
export const auditCheckpoint = async (
  instance: InstanceAddress,
  { hsm: hsmId, out }: Readonly<{ hsm?: HsmId; out?: string }>,
  progress?: Progress,
): Promise<Outcome> => {
  const answer = await exportLogs(instance, { only: hsmId && [hsmId], out }, progress)
  if (E.isLeft(answer)) return answer
  const { folder, logs: signed } = answer.right
  if (signed.length === 0) {
    return E.left({
      code: 'NoRecords',
      message: `There are no audit records ${hsmId === undefined ? 'yet' : `of ${hsmId}`}.`,
    })
  }
  const ofHsms = E.sequenceArray(signed.flatMap(({ name, published }) => (HsmIdCodec.is(name) ? published : [])))
  if (E.isLeft(ofHsms)) return ofHsms
  const others = signed.flatMap(({ name, published }) => (HsmIdCodec.is(name) ? [] : published))
  const otherLogs = others.filter(E.isRight).map(({ right }) => right)
  const unsigned = others.filter(E.isLeft).map(({ left }) => left.message)
  const keys = join(folder, 'keys')
  const pathText = isRemote(instance) ? (path: string): string => path : displayPath
  const usedLogs = otherLogs.filter(({ name, records }) => !isUnusedAwsLog(name, records))
  const text = [
    ...[...ofHsms.right, ...usedLogs].map((log) => logText(log, pathText)),
    ...unsigned.map((why) => `NOT SIGNED: ${why}`),
    '',
    `Keys, for hsmlab audit check --key: ${pathText(keys)}`,
    ...(isRemote(instance)
      ? [`These files are on the host of ${addressText(instance)}. --json prints each checkpoint and its key.`]
      : []),
  ].join('\n')
  const isValid = unsigned.length === 0 && ofHsms.right.every(({ findings }) => findings.length === 0)
  const json = { logs: ofHsms.right.map(logJson), otherLogs: otherLogs.map(logJson), unsigned, keys }
  return withResets(instance, E.right(commandResult(json, text, isValid ? EXIT.done : EXIT.differs)))
}

export type ProveOptions = Readonly<{
  reference?: string | undefined
  hsm?: HsmId
  record?: number
  since?: string
  until?: string
}>

const invalid = async (message: string): AsyncResult<never> => E.left({ code: 'InvalidArgument', message })

const asked = async (
  instance: InstanceAddress,
  { reference, hsm, record, since, until }: ProveOptions,
  progress?: Progress,
): AsyncResult<Proof> => {
  if (reference !== undefined) {
    if ((hsm ?? record ?? since) !== undefined) return invalid('A reference goes without --hsm, --record and --since.')
    const named = parseReference(reference.trim())
    if (named !== undefined) return proveRecord(instance, named, progress)
    const point = typedPoint(reference)
    if (E.isRight(point) && point.right._tag === 'position' && reference.includes(':')) {
      const found = await findReference(instance, point.right)
      return E.isLeft(found) ? found : proveRecord(instance, found.right, progress)
    }
    return invalid(
      `${JSON.stringify(reference)} is not a reference. hsmlab audit key prints them: cloudtrail/7, key-uses/7, kms/7, hsm-abcdefghijk/7.`,
    )
  }
  if (since !== undefined) return proveGrowth(instance, since, until)
  if (hsm !== undefined && record !== undefined) return proveRecord(instance, { log: hsm, index: record })
  return invalid(
    'Name a record with --hsm HSM --record N or by its reference, or an earlier checkpoint with --since FILE.',
  )
}

/** Implements `hsmlab audit prove`. The output is the proof itself, so that it can be redirected to a file. */
export const auditProve = async (
  instance: InstanceAddress,
  options: ProveOptions,
  progress?: Progress,
): Promise<Outcome> => {
  const proof = await asked(instance, options, progress)
  return E.isLeft(proof)
    ? withResets(instance, proof)
    : E.right(commandResult(proof.right, proof.right.proof.trimEnd()))
}

const checkedText = ({ path, sound, message, record, entry, ownKey, history }: CheckResult, isWhole: boolean): string =>
  [
    `${path} ${sound ? '' : 'IS NOT VALID: it '}${visible(message)}`,
    ...(record === undefined ? [] : [auditText(record)]),
    ...(entry === undefined ? [] : JSON.stringify(entry, undefined, 2).split('\n').map(visible)),
    ...(ownKey === undefined
      ? []
      : [`The key is the file's own: ${ownKey}`, 'Compare it with the one that you were given, or use --key.']),
    ...(history === undefined ? [] : ['', keyHistoryText(history, isWhole)]),
  ].join('\n')

/** Implements `hsmlab audit check`, which needs only the files and no running instance. */
export const auditCheck = async (
  paths: ReadonlyArray<string>,
  { key, all }: Readonly<{ key?: string; all?: true }>,
): Promise<Outcome> => {
  const report = await checkProofs(paths, key)
  if (E.isLeft(report)) return report
  const { sound, checked, keysFrom } = report.right
  const origin =
    keysFrom === undefined
      ? []
      : [
          `The keys are those of ${displayPath(keysFrom)}. Compare them with the ones that you were given, or use --key.`,
        ]
  const text = [...checked.map((each) => checkedText(each, all === true)), ...origin].join('\n')
  return E.right(commandResult(report.right, text, sound ? EXIT.done : EXIT.differs))
}
