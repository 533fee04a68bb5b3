import * as t from 'io-ts'
import { countText } from '@hsmlab/base'

/** A fault that hit no call. `text` is its command, and `calls` counts the calls since its injection, by name. */
const MissedFault = t.strict({
  text: t.string,
  calls: t.readonlyArray(t.strict({ name: t.string, count: t.number })),
  hint: t.string,
})
export type MissedFault = t.TypeOf<typeof MissedFault>

/** `summary` is the message for a test, or empty. `isFailure`: the test must fail with it. */
export const MissedFaults = t.strict({ faults: t.readonlyArray(MissedFault), summary: t.string, isFailure: t.boolean })
export type MissedFaults = t.TypeOf<typeof MissedFaults>

/** The name under which `takeMissedFaults` finds the faults of the user's checkpoint. */
export const MAIN_CHECKPOINT = 'main'

const describe = ({ text, calls, hint }: MissedFault): string => {
  const counts = calls.map(({ name, count }) => `${name} (${count})`)
  return `- ${text}\n  Calls since its injection: ${counts.join(', ') || 'none'}\n  ${hint}`
}

export const missedFaultsOf = (faults: ReadonlyArray<MissedFault>, isRequired: boolean): MissedFaults => {
  if (faults.length === 0) return { faults, summary: '', isFailure: false }
  const lines = [
    `hsmlab: ${countText(faults.length, 'fault')} hit no call.`,
    ...faults.map(describe),
    isRequired
      ? 'require-hit makes this a failure. If the test expects no call, see docs/testing/instances.md#faults-that-hit-no-call'
      : 'The setting require-hit makes this a failure: docs/testing/instances.md#faults-that-hit-no-call',
  ]
  return { faults, summary: lines.join('\n'), isFailure: isRequired }
}
