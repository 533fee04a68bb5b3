import * as E from 'fp-ts/lib/Either.js'
import type { ControlClient } from '@hsmlab/adapter-node/local'
import { type Base64, fromBase64, toBase64 } from '@hsmlab/base'
import { HsmIdCodec } from '@hsmlab/domain'
import { emptyLog, type HasSha256, macOf, macUnder, payloadOf, recordVerifier } from '@hsmlab/event-store'
import {
  type AsyncResult,
  LOG_EVENT_RECORDS_MAX,
  type LogName,
  type LogOffer,
  type Problem,
} from '@hsmlab/operator-api'
import { isAway, isDamage } from '../problem.ts'
import { identityOf } from './log-identity.ts'
import type { LogSource } from './log-source.ts'

export type Control = Pick<ControlClient, 'call'>

/** The batches grow with the records that were read, so an early stop wastes little. Each batch of a stored log opens its folder. */
const BATCH_SIZES = {
  streamLog: (done: number) => Math.min(LOG_EVENT_RECORDS_MAX, Math.max(32, done)),
  storedLog: (done: number) => Math.max(256, 8 * done),
}

const damaged = (log: LogName, position: number, what: string): E.Either<Problem, never> =>
  E.left({ code: 'LogDamaged', message: `The log of ${log} is damaged at record ${position} (${what}).` })

/** Streams a log from its service, and verifies each record. */
export const readRunningLog = (
  control: Control,
  env: HasSha256,
  { log, length: cut, is }: LogOffer,
): LogSource['read'] => {
  let knownKey: E.Right<Readonly<{ macKey: Base64 }>> | undefined
  return async (length = is === undefined ? cut : Infinity, visit, from = 0, pace) => {
    const key = knownKey ?? (await control.call('logKey', { log }))
    if (E.isLeft(key)) return key
    knownKey = key
    const start = from === 0 ? emptyLog(env, identityOf(log)) : { revision: from }
    const verifier = recordVerifier(env, macUnder(env, fromBase64(key.right.macKey)), start)
    const to = Math.min(length, Number.MAX_SAFE_INTEGER)
    let damage: E.Either<Problem, never> | undefined
    let wanted = true
    /** Handles the events of one stream, which starts at the position `first`. Records that an earlier stream delivered are skipped. */
    const receiver = (first: number) => {
      let next = first
      return ({ records }: Readonly<{ records: ReadonlyArray<Base64> }>): void => {
        for (const text of records) {
          const position = next++
          if (!wanted || damage !== undefined || position >= to) return
          if (position < verifier.revision()) continue
          const record = fromBase64(text)
          const what = verifier.check(record)
          if (what === undefined) wanted = visit(position, payloadOf(record), () => toBase64(macOf(record)), record)
          else damage = damaged(log, position, what)
        }
      }
    }
    /** A stream cannot be paused, so a paced read asks for one batch at a time. */
    const stream = async (method: keyof typeof BATCH_SIZES): AsyncResult<unknown> => {
      for (;;) {
        const first = verifier.revision()
        const end = pace === undefined ? to : Math.min(to, first + BATCH_SIZES[method](first - from))
        const answer = await control.call(method, { log, from: first, to: end }, receiver(first))
        if (E.isLeft(answer) || end === to || verifier.revision() < end) return answer
        wanted &&= (await pace?.()) !== false
        if (!wanted) return answer
      }
    }
    const streamed = is === 'stored' ? undefined : await stream('streamLog')
    // An HSM may have stopped since the cut. Its node still has the log.
    const isOff =
      streamed === undefined ||
      (HsmIdCodec.is(log) && E.isLeft(streamed) && !isDamage(streamed.left) && !isAway(streamed.left))
    const answer: E.Either<Problem, unknown> = isOff ? await stream('storedLog') : streamed
    if (damage !== undefined) return damage
    if (E.isLeft(answer)) return answer
    const missing = is === undefined && wanted && verifier.revision() < (length === Infinity ? cut : length)
    return missing ? damaged(log, verifier.revision(), 'gap') : E.right(undefined)
  }
}

/** The controller's log of a running instance, without a cut, so that no other service has to respond. */
export const runningControllerLog = (control: Control, env: HasSha256): LogSource => {
  const read = readRunningLog(control, env, { log: 'controller', length: 0 })
  return { log: 'controller', read: (_length, visit) => read(Infinity, visit), live: undefined }
}
