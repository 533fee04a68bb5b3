import {
  hasRegionTime,
  type Logs,
  type LogSource,
  momentAtRegionTime,
  type TimeMove,
  timeMovesIn,
} from '@hsmlab/audit/replay'
import type { ControlMethods, EndedFault, LocalClient, LogName } from '@hsmlab/operator-api'
import { type Action, actionsIn } from './action.ts'
import { refusalReader } from './refusals.ts'
import { signatureReader } from './signatures.ts'

type SomeFault = Omit<EndedFault, 'endedMicros'> & Readonly<Partial<Pick<EndedFault, 'endedMicros'>>>

/** Exercises need only recent actions. */
const ACTIONS_MAX = 2000

/** Collects actions from the logs, including signatures and refused AWS calls. */
export interface ActionReader {
  /** Reads only new records. Returns the same array until there are new actions. */
  readonly read: (logs: Logs) => Promise<ReadonlyArray<Action>>
  /** Discards the actions of a log whose earlier records have changed. */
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
  const readSignatures = signatureReader(call)
  let signatures: ReadonlyArray<Action> = []
  let refusals: ReadonlyArray<Action> = []
  let all: ReadonlyArray<Action> = []
  let isChanged = true

  const readOn = async (source: LogSource, logs: Logs): Promise<void> => {
    const { length, actions } = read.get(source.log) ?? { length: 0, actions: [] }
    const fresh: Action[] = []
    let end = length
    // After a failure, the next poll resumes at `end`.
    void (await source.read(undefined, (position, payload) => {
      if (position < length) return true
      end = position + 1
      fresh.push(...actionsIn(source.log, payload))
      return true
    }))
    if (end === length) return
    const moves = fresh.length > 0 && hasRegionTime(source.log) ? await timeMovesIn(logs) : undefined
    const timed = moves === undefined ? fresh : fresh.map((action) => atMachineTime(moves, action))
    read.set(source.log, { length: end, actions: [...actions, ...timed].slice(-ACTIONS_MAX) })
    isChanged ||= fresh.length > 0
  }

  return {
    read: async (logs) => {
      for (const source of logs.sources) await readOn(source, logs)
      const [refused, signed] = [await readRefusals(), await readSignatures()]
      if (isChanged || refused !== refusals || signed !== signatures) {
        const moves = await timeMovesIn(logs)
        all = [
          ...[...read.values()].flatMap(({ actions }) => actions),
          ...refused.map((action) => atMachineTime(moves, action)),
          ...signed,
        ]
      }
      refusals = refused
      signatures = signed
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

/** All actions in chronological order. Faults injected by scenarios and benchmarks are omitted. */
export const inOrder = (fromLogs: ReadonlyArray<Action>, faults: ReadonlyArray<SomeFault>): ReadonlyArray<Action> => {
  const labels = new Map(fromLogs.flatMap(({ what }) => (what._tag === 'KeyMade' ? [[what.handle, what.label]] : [])))
  const labelled = fromLogs.map((action): Action => {
    const { what } = action
    const label = what._tag === 'Signed' ? labels.get(what.handle) : undefined
    return what._tag === 'Signed' && label !== undefined ? { ...action, what: { ...what, label } } : action
  })
  const ofUsers = faults.filter(({ by }) => by === undefined)
  return [...labelled, ...ofUsers.flatMap(ofFault)].sort((a, b) => a.atMicros - b.atMicros)
}
