import type { HsmId } from '@hsmlab/domain'
import type { HsmFact } from '@hsmlab/domain/hsm'
import { type Action, hsmAction } from '@hsmlab/learn'
import type { LogName } from '@hsmlab/operator-api'

/** Exercises need only recent actions. Up to twice this number is retained for each HSM. */
const ACTIONS_KEPT = 2000

/** Collects the actions in HSM logs that are relevant to exercises. */
export interface HsmActions {
  readonly see: (log: HsmId, fact: HsmFact) => void
  readonly forget: (log: LogName) => void
  /** Returns the same array until there are new actions. */
  readonly all: () => ReadonlyArray<Action>
}

export const hsmActions = (): HsmActions => {
  const actions = new Map<LogName, Action[]>()
  let all: ReadonlyArray<Action> | undefined = []
  return {
    see: (log, fact) => {
      const action = hsmAction(log, fact)
      if (action === undefined) return
      const own = actions.get(log) ?? []
      own.push(action)
      // The older records of a long log are read after its newest records.
      actions.set(
        log,
        own.length > 2 * ACTIONS_KEPT ? own.sort((a, b) => a.atMicros - b.atMicros).slice(-ACTIONS_KEPT) : own,
      )
      all = undefined
    },
    forget: (log) => {
      actions.delete(log)
      all = undefined
    },
    all: () => (all ??= [...actions.values()].flat()),
  }
}
