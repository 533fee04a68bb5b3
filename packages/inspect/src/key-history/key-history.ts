import * as E from 'fp-ts/lib/Either.js'
import type { ProductAddress } from '@hsmlab/adapter-node/local'
import { dependantsOf } from '../keys/dependants.ts'
import { findKey } from '../keys/find-key.ts'
import { handleText } from '../keys/hsm-key.ts'
import { keyIndexIn } from '../keys/key-index.ts'
import type { KmsKeyHistory } from '../keys/kms-keys.ts'
import type { Logs } from '../logs/log-source.ts'
import { type Progress, withProgress } from '../logs/progress.ts'
import { withAllLogs } from '../logs/with-logs.ts'
import type { AsyncResult } from '../problem.ts'
import { isWithin, type Period, type Span, spanOf } from '../replay/when.ts'
import { type ChangeCall, kmsLines } from './kms-lines.ts'
import type { KeyHistory, HistoryLine } from './history.ts'
import { type Beyond, buildKeyHistory } from './build-key-history.ts'
import { calledLines, countedLines } from './use-lines.ts'

type OfKms = Omit<Beyond, 'usesCountedSinceMicros'>

const NOT_IN_KMS: OfKms = { lines: [], dependants: [], gaps: [], broken: [] }

const ofKms = async (logs: Logs, history: KmsKeyHistory, span: Span): Promise<OfKms> => {
  const { arn, keyId } = history.key
  const calls: HistoryLine[] = []
  const changes: ChangeCall[] = []
  const { gaps, broken } = await calledLines(logs, keyId, span, (line, eventId) => {
    if (line.key !== arn) return
    if (line.kind === 'change') changes.push({ line, eventId })
    else if (isWithin(span, line.atMicros)) calls.push(line)
  })
  const dependent = await dependantsOf(logs, (keyArn) => keyArn === arn)
  return {
    lines: kmsLines(history, changes)
      .filter(({ atMicros }) => isWithin(span, atMicros))
      .concat(calls),
    dependants: dependent.dependants.map(({ kind, name }) => ({ kind, name })),
    gaps,
    broken: [...broken, ...dependent.broken],
  }
}

const keyHistoryIn = async (logs: Logs, name: string, period: Period): AsyncResult<KeyHistory> => {
  const index = await keyIndexIn(logs)
  const span = spanOf(period, index.moves)
  if (E.isLeft(span)) return span
  const found = findKey(index, name)
  if (E.isLeft(found)) return found
  const { kms, hsm } = found.right
  const own = new Map(
    hsm.map(({ clusterId, handle, made }) => [
      `${clusterId} ${handle}`,
      { key: handleText(handle), sinceMicros: made?.atMicros ?? 0 },
    ]),
  )
  const counted = await countedLines(logs, index.moves, span.right, (use) => own.get(`${use.clusterId} ${use.handle}`))
  const called = kms === undefined ? NOT_IN_KMS : await ofKms(logs, kms, span.right)
  const ofHsmKey = <A>(list: ReadonlyArray<A>): ReadonlyArray<A> => (hsm.length === 0 ? [] : list)
  return E.right(
    buildKeyHistory(index, found.right, span.right, {
      lines: called.lines.concat(counted.lines),
      dependants: called.dependants,
      usesCountedSinceMicros: counted.usesCountedSinceMicros,
      gaps: [...called.gaps, ...ofHsmKey(counted.gaps)],
      broken: [...called.broken, ...ofHsmKey(counted.broken)],
    }),
  )
}

/**
 * Builds the history of one key from the logs of a data folder. The instance may be running or stopped. See `findKey` for `name`. Logs are
 * streamed, so only the keys and the history are held in memory. Fails if the name is unknown or ambiguous, or if the period is empty.
 */
export const keyHistory = (
  product: ProductAddress,
  name: string,
  period: Period = {},
  progress?: Progress,
): AsyncResult<KeyHistory> => withAllLogs(product, (logs) => keyHistoryIn(withProgress(logs, progress), name, period))
