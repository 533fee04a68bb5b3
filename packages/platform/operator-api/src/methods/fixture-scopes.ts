import type { ControlMethods } from './control-methods.ts'
import { numberParam } from '../faults/fault-params.ts'
import type { ResultOf } from '../wire/method.ts'

const SLOTS_MAX = 1000

/** The test kits keep the state of each class or module in a numbered checkpoint. */
export const SLOT_PARAM = numberParam(
  'SLOT',
  'the number of a further checkpoint; a reset to it discards a newer main checkpoint',
  1,
  SLOTS_MAX,
)

/** The parameters of `checkpoint` and `reset`. Without a slot, they use the user's checkpoint. */
export const checkpointIn = (slot: number | undefined): Readonly<{ name?: string }> =>
  slot === undefined ? {} : { name: `slot ${slot}` }

/** These logs record calls and outages, and are written some time afterwards. */
const isLateLog = (log: string): boolean => /^(?:cloudtrail-events|key-uses|operator)/.test(log)

/** A text that changes with the stored state, the faults and the clock. Background work, such as a backup, changes it too. */
export const revisionOf = (
  { logs }: ResultOf<ControlMethods['logs']>,
  { active, ended }: ResultOf<ControlMethods['chaosList']>,
): string =>
  [
    ...logs.filter(({ log }) => !isLateLog(log)).map(({ log, length }) => `${log}:${length}`),
    ...active.map(({ id }) => id),
    `ended:${ended.at(-1)?.id ?? ''}`,
  ].join(' ')
