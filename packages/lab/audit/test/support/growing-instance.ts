import * as E from 'fp-ts/lib/Either.js'
import { blankHsm, decodeHsmFact, evolveHsm, followLogins } from '@hsmlab/domain/hsm'
import type { ConnectedInstance } from '../../src/events/follow-events.ts'
import type { Logs, LogSource } from '../../src/logs/log-source.ts'
import { absentLog, serviceAway } from '../../src/logs/out-of-reach.ts'
import { memoryLog } from './memory-logs.ts'
import { DAMAGE, right } from './results.ts'
import * as S from './script.ts'

/** The answer of an HSM that remembers nothing from before its last start. It folds the log, unlike the real one. */
const contextOf =
  (payloads: ReadonlyArray<Uint8Array>): NonNullable<LogSource['contextAt']> =>
  async (wanted, handles) => {
    const facts = payloads.map((payload) => right(decodeHsmFact(payload)))
    const length = Math.max(wanted, facts.findLastIndex(({ event }) => event.type === 'HsmBooted') + 1)
    const [state, logins] = [blankHsm(), { users: new Map<number, string>(), ownSessions: new Set<number>() }]
    for (const fact of facts.slice(0, length)) {
      evolveHsm(state, fact)
      followLogins(logins, fact.event)
    }
    const records = [...state.keys.values()].filter(({ handle }) => handles.includes(handle))
    return E.right({ length, users: [...logins.users], ownSessions: [...logins.ownSessions], records })
  }

/** An instance in memory, whose members a test changes. `reads` counts the records that were read. */
export const growingInstance = (script: S.Script) => {
  const model = {
    payloads: new Map(S.payloadsOf(script)),
    away: new Set<string>(),
    damaged: new Set<string>(),
    isStopped: false,
    resets: 0,
    reads: 0,
  }
  const sourceOf = ([log, payloads]: readonly [string, ReadonlyArray<Uint8Array>]): LogSource => {
    if (model.away.has(log)) return absentLog(log, serviceAway)
    const source = memoryLog(log, payloads, model.damaged.has(log) ? { broken: DAMAGE } : {})
    const read: LogSource['read'] = (length, visit, from, pace) =>
      source.read(length, (...record) => (model.reads += 1) > 0 && visit(...record), from, pace)
    return model.isStopped
      ? { ...source, read }
      : { ...source, read, length: payloads.length, ...(log.startsWith('hsm-') && { contextAt: contextOf(payloads) }) }
  }
  const logs = (): Logs => ({
    isRunning: !model.isStopped,
    sources: [...model.payloads].map(sourceOf),
    resetRecord:
      model.resets === 0 ? undefined : ({ resets: { count: model.resets, fromMicros: 0, toMicros: 1 } } as never),
  })
  const offerOf = ({ log, length = 0, absent }: LogSource) => ({ log, length, ...(absent && { is: 'away' as const }) })
  const instance: ConnectedInstance = {
    withLogs: (use) => use(logs()),
    poll: async () => E.right({ resets: model.resets, offers: logs().sources.map(offerOf) }),
    resets: async () => E.right(model.resets),
    close: () => undefined,
  }
  const write = (whole: S.Script): void => void (model.payloads = new Map(S.payloadsOf(whole)))
  return { model, logs, instance, write }
}
