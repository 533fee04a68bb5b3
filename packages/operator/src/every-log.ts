import * as E from 'fp-ts/lib/Either.js'
import type { Primitives } from '@hsmlab/crypto'
import { toBase64 } from '@hsmlab/event-sourcing'
import type { ControlMethods, LocalHandlers, LogName, LogOffer } from '@hsmlab/protocol/local'
import { logHandlers } from './log-handlers.ts'
import type { Answer, HsmNodeHandle, LogOwner } from './parts.ts'

export type EveryLogPart = Readonly<{
  engine: Pick<Primitives, 'sha256'>
  hsmNodes: ReadonlyArray<HsmNodeHandle>
  /** The other owners of logs. */
  owners: () => ReadonlyArray<LogOwner>
  /** The MAC key of one of their logs. */
  macKeyOf: (log: LogName) => Promise<Uint8Array | undefined>
}>

type Handlers = Pick<LocalHandlers<ControlMethods>, 'logs' | 'streamLog' | 'liveState' | 'storedLog' | 'logKey'>

/** Answers for the logs of all services, each by its owner. */
export const everyLogHandlers = ({ engine, hsmNodes, owners, macKeyOf }: EveryLogPart): Handlers => {
  /** Remembered, so that a silent service delays only the questions about its own logs. */
  const known = new Map<LogName, LogOwner>()

  const offersOf = async (group: ReadonlyArray<LogOwner>, cut: boolean): Promise<ReadonlyArray<LogOffer>> => {
    const ofOwner = async (owner: LogOwner): Promise<ReadonlyArray<LogOffer>> => {
      const offers = await owner.logs({ cut })
      for (const { log } of offers) known.set(log, owner)
      return offers
    }
    return (await Promise.all(group.map(ofOwner))).flat()
  }
  /** The other logs refer to the keys and states of HSMs. A cut takes the HSMs last, so that it includes all that they refer to. */
  const logs: LogOwner['logs'] = async ({ cut = false } = {}) =>
    cut
      ? [...(await offersOf(owners(), true)), ...(await offersOf(hsmNodes, true))]
      : offersOf([...owners(), ...hsmNodes], false)

  const withOwner = async <A>(log: LogName, use: (owner: LogOwner) => Answer<A>): Answer<A> => {
    // A service that has moved to another host is another owner.
    if (![...owners(), ...hsmNodes].some((each) => each === known.get(log))) await logs()
    const owner = known.get(log)
    return owner === undefined ? E.left({ code: 'LogUnknown', message: `There is no log of ${log} here.` }) : use(owner)
  }
  const nodeOf = (owner: LogOwner): HsmNodeHandle | undefined => hsmNodes.find((node) => node === owner)

  const every: LogOwner = {
    logs,
    readLog: (log, from, to, visit) => withOwner(log, (owner) => owner.readLog(log, from, to, visit)),
    liveState: (log) => withOwner(log, (owner) => owner.liveState(log)),
  }
  return {
    ...logHandlers(every, engine),
    logs: async ({ all = false, cut = false }) =>
      E.right({ logs: (await logs({ cut })).filter(({ is }) => all || is === undefined) }),
    storedLog: ({ log }, events) =>
      withOwner(
        log,
        async (owner) =>
          nodeOf(owner)?.stored.storedLog({ log }, events) ??
          E.left({ code: 'LogUnknown', message: `${log} is no log of an HSM.` }),
      ),
    logKey: ({ log }, events) =>
      withOwner(log, async (owner) => {
        const node = nodeOf(owner)
        if (node !== undefined) return node.stored.logKey({ log }, events)
        const macKey = await macKeyOf(log)
        return macKey === undefined
          ? E.left({ code: 'MacKeyMissing', message: `The MAC key of ${log}'s log cannot be read.` })
          : E.right({ macKey: toBase64(macKey) })
      }),
  }
}
