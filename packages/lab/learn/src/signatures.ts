import * as E from 'fp-ts/lib/Either.js'
import { type Base64, fromBase64 } from '@hsmlab/base'
import { SESSION_KEYS, useFacts } from '@hsmlab/client-proxy/key-uses'
import { payloadOf } from '@hsmlab/event-store'
import { isUsesLog } from '@hsmlab/audit/replay'
import type { ControlMethods, LocalClient, LogName } from '@hsmlab/operator-api'
import type { Action } from './action.ts'

type Call = LocalClient<ControlMethods>['call']

/** A count is written 2 seconds after its first use, or a little later on a busy machine. */
const COUNTING_MICROS = 3_000_000
/** The maximum number of records per read of a log. Older records are skipped. */
const RECORDS_MAX = 10_000
const SPELLS_MAX = 2000

/** A period in which one key signed continuously, from its first record to its last. */
type Spell = { readonly handle: number; readonly firstMicros: number; lastMicros: number }

const actionOf = ({ handle, firstMicros, lastMicros }: Spell): Action => ({
  atMicros: firstMicros - COUNTING_MICROS,
  untilMicros: lastMicros,
  what: { _tag: 'Signed', handle, lastMicros: lastMicros - COUNTING_MICROS },
})

/** Derives when each key signed from the client proxies' use counts. Returns the same array until there are new signatures. */
export const signatureReader = (call: Call): (() => Promise<ReadonlyArray<Action>>) => {
  const lengths = new Map<LogName, number>()
  const spells: Spell[] = []
  let actions: ReadonlyArray<Action> | undefined

  const see = (record: Base64): void => {
    const fact = useFacts.decode(payloadOf(fromBase64(record)))
    if (E.isLeft(fact)) return
    const { at, event } = fact.right
    if (event.type !== 'KeyUsed' || event.operation !== 'sign') return
    if (event.refusal !== undefined || event.handle === SESSION_KEYS) return
    const last = spells.findLast(({ handle }) => handle === event.handle)
    if (last !== undefined && Math.abs(at - last.lastMicros) < 2 * COUNTING_MICROS) last.lastMicros = at
    else if (spells.push({ handle: event.handle, firstMicros: at, lastMicros: at }) > SPELLS_MAX) spells.shift()
    actions = undefined
  }

  const readOn = async (log: LogName, length: number): Promise<void> => {
    const known = lengths.get(log) ?? 0
    if (known === length) return
    // A log that has become shorter was replaced.
    const first = Math.max(known < length ? known : 0, length - RECORDS_MAX)
    // Reading flushes the pending counts to the log. Read those too, or each poll would trigger another. After a failure, the next poll
    // resumes at the last record received.
    void (await call('streamLog', { log, from: first, to: length + RECORDS_MAX }, ({ from, records }) => {
      for (const record of records) see(record)
      lengths.set(log, from + records.length)
    }))
  }

  return async () => {
    const offered = await call('logs', {})
    // After a failed call, the previous result stays until the next poll.
    for (const { log, length } of E.isRight(offered) ? offered.right.logs : []) {
      if (isUsesLog(log)) await readOn(log, length)
    }
    return (actions ??= spells.map(actionOf))
  }
}
