import * as E from 'fp-ts/lib/Either.js'
import { fromBase64 } from '@hsmlab/base'
import { emptyLog, type HasSha256, payloadOf, recordVerifier } from '@hsmlab/event-store'
import type { ControlMethods, LocalClient, LogName, LogOffer } from '@hsmlab/operator-api'
import { foldsToState } from './folds-to-state.ts'
import type { Logs, LogSource } from './log-source.ts'

type Call = LocalClient<ControlMethods>['call']

type KeptLog = { readonly payloads: Uint8Array[]; readonly verifier: ReturnType<typeof recordVerifier> }

/** A cache of the instance's logs. Each log is read once in full, and then only its new records are read. */
export interface KeptLogs {
  /**
   * Reads the new records and passes each to `see`. Returns the logs whose earlier records have changed: the caller must discard what it
   * derived from them. `offered` is a list of logs that was just fetched from the instance.
   */
  readonly update: (
    see: (log: LogName, payload: Uint8Array) => void,
    offered?: ReadonlyArray<LogOffer>,
  ) => Promise<ReadonlySet<LogName>>
  readonly logs: () => Logs
}

const begin = (env: HasSha256, log: LogName): KeptLog => ({
  payloads: [],
  verifier: recordVerifier(env, undefined, emptyLog(env, log)),
})

const sourceOf = (log: LogName, { payloads }: KeptLog): LogSource => ({
  log,
  read: async (length = payloads.length, visit) => {
    for (let position = 0; position < Math.min(length, payloads.length); position += 1) {
      const payload = payloads[position]
      if (payload === undefined || !visit(position, payload)) break
    }
    return E.right(undefined)
  },
  live: undefined,
})

/** Reads the logs from the running instance. */
export const keptLogs = (env: HasSha256, call: Call, isWanted: (log: LogName) => boolean = foldsToState): KeptLogs => {
  const kept = new Map<LogName, KeptLog>()

  /** Returns false if the log no longer matches the cached records. */
  const readOn = async (
    log: LogName,
    { payloads, verifier }: KeptLog,
    to: number,
    see: (log: LogName, payload: Uint8Array) => void,
  ): Promise<boolean> => {
    let isIntact = true
    // After a failed call, the next update resumes at the last record received.
    void (await call('streamLog', { log, from: payloads.length, to }, ({ records }) => {
      for (const text of records) {
        const record = fromBase64(text)
        isIntact = isIntact && verifier.check(record) === undefined
        if (!isIntact) return
        const payload = payloadOf(record)
        payloads.push(payload)
        see(log, payload)
      }
    }))
    return isIntact
  }

  const askOffers = async (): Promise<ReadonlyArray<LogOffer>> => {
    const answer = await call('logs', {})
    // After a failed call, the cached logs stay unchanged until the next update.
    return E.isRight(answer) ? answer.right.logs : []
  }

  return {
    update: async (see, offered) => {
      const changed = new Set<LogName>()
      for (const { log, length } of (offered ?? (await askOffers())).filter((each) => isWanted(each.log))) {
        const before = kept.get(log)
        if (before !== undefined && before.payloads.length > length) changed.add(log)
        const mine = before === undefined || changed.has(log) ? begin(env, log) : before
        kept.set(log, mine)
        if (mine.payloads.length === length || (await readOn(log, mine, length, see))) continue
        // The next update reads this log from the start.
        kept.delete(log)
        changed.add(log)
      }
      return changed
    },
    logs: () => ({ isRunning: true, sources: [...kept].map(([log, mine]) => sourceOf(log, mine)) }),
  }
}
