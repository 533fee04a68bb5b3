import type { ControlMethods, EndedFault, LocalClient, LogName, ProductStatus } from '@hsmlab/protocol/local'
import {
  hasRegionTime,
  type Logs,
  type LogSource,
  momentAtRegionTime,
  type TimeMove,
  timeMovesIn,
} from '@hsmlab/inspect/replay'
import { type Action, actionsIn } from './action.ts'
import { isOwnProduct } from './exercises/commands.ts'
import { makeACluster } from './exercises/make-a-cluster.ts'
import { whatOf } from './progress.ts'
import { refusalReader } from './refusals.ts'

type SomeFault = Omit<EndedFault, 'endedMicros'> & Readonly<Partial<Pick<EndedFault, 'endedMicros'>>>

/** What the running product tells of itself beside its logs. */
export type Seen = Readonly<{ status: ProductStatus; faults: ReadonlyArray<SomeFault> }>

/** Exercises are about what somebody has just done. */
const ACTIONS_MAX = 2000

/** Reads the actions of logs, and which AWS calls were refused. */
export interface ActionReader {
  /** Records that were read before are not read again. The same array comes again as long as nothing is new. */
  readonly read: (logs: Logs) => Promise<ReadonlyArray<Action>>
  /** This log has other records than before. */
  readonly forget: (log: LogName) => void
}

const atMachineTime = (moves: ReadonlyArray<TimeMove>, action: Action): Action => {
  const { atMicros, untilMicros } = action
  const { machineMicros } = momentAtRegionTime(moves, atMicros)
  return {
    ...action,
    atMicros: machineMicros,
    ...(untilMicros !== undefined && { untilMicros: untilMicros - atMicros + machineMicros }),
  }
}

export const actionReader = (call: LocalClient<ControlMethods>['call']): ActionReader => {
  const read = new Map<LogName, Readonly<{ length: number; actions: ReadonlyArray<Action> }>>()
  const readRefusals = refusalReader(call)
  let refusals: ReadonlyArray<Action> = []
  let all: ReadonlyArray<Action> = []
  let isChanged = true

  const readOn = async (source: LogSource, logs: Logs): Promise<void> => {
    const { length, actions } = read.get(source.log) ?? { length: 0, actions: [] }
    const fresh: Action[] = []
    let end = length
    await source.read(undefined, (position, payload) => {
      if (position < length) return true
      end = position + 1
      fresh.push(...actionsIn(source.log, payload))
      return true
    })
    if (end === length) return
    const moves = fresh.length > 0 && hasRegionTime(source.log) ? await timeMovesIn(logs) : undefined
    const timed = moves === undefined ? fresh : fresh.map((action) => atMachineTime(moves, action))
    read.set(source.log, { length: end, actions: [...actions, ...timed].slice(-ACTIONS_MAX) })
    isChanged ||= fresh.length > 0
  }

  return {
    read: async (logs) => {
      for (const source of logs.sources) await readOn(source, logs)
      const refused = await readRefusals()
      if (isChanged || refused !== refusals) {
        const moves = await timeMovesIn(logs)
        all = [
          ...[...read.values()].flatMap(({ actions }) => actions),
          ...refused.map((action) => atMachineTime(moves, action)),
        ]
      }
      refusals = refused
      isChanged = false
      return all
    },
    forget: (log) => {
      read.delete(log)
      isChanged = true
    },
  }
}

const ofFault = ({ id, fault, text, sinceMicros, endedMicros }: SomeFault): ReadonlyArray<Action> => [
  { atMicros: sinceMicros, what: { _tag: 'FaultBegan', id, fault, text } },
  ...(endedMicros === undefined
    ? []
    : [{ atMicros: endedMicros, what: { _tag: 'FaultEnded', id, fault, text } } as const]),
]

/** A signature that was under way when something happened tells nothing of what came after. */
const SURELY_LATER_MICROS = 1_000_000

/** hsmlab makes the ready-made cluster itself, and user1 as its first crypto user. The learner has done none of that. */
const afterReadyMade = (actions: ReadonlyArray<Action>, { dataDirectory }: ProductStatus): ReadonlyArray<Action> => {
  const [first] = actions
    .filter((action) => whatOf(action, 'UserCreated')?.role === 'crypto-user')
    .toSorted((a, b) => a.atMicros - b.atMicros)
  const isReadyMade = whatOf(first, 'UserCreated')?.username === 'user1' && !isOwnProduct(makeACluster, dataDirectory)
  return isReadyMade ? actions.filter(({ atMicros }) => atMicros > (first?.atMicros ?? 0)) : actions
}

/** All actions in the order of time. */
export const inOrder = (fromLogs: ReadonlyArray<Action>, { status, faults }: Seen): ReadonlyArray<Action> => {
  const signing = status.clusters.flatMap(({ hsms }) =>
    hsms.flatMap(({ hsmId, traffic }) =>
      (traffic?.signing ?? []).map(({ fromMicros, untilMicros, signatures }): Action => ({
        atMicros: fromMicros,
        untilMicros: untilMicros - SURELY_LATER_MICROS,
        log: hsmId,
        what: { _tag: 'Signed', signatures },
      })),
    ),
  )
  return [...afterReadyMade(fromLogs, status), ...signing, ...faults.flatMap(ofFault)].sort(
    (a, b) => a.atMicros - b.atMicros,
  )
}
