import type { NotedCheckpoint } from '@hsmlab/transparency-log'
import type { CheckResult } from './check-result.ts'

/** The extension lines of a checkpoint that is signed after this number of resets. See internals/decisions/0042-a-record-outlasts-resets.md. */
export const resetLines = (resets: number): ReadonlyArray<string> => (resets === 0 ? [] : [`resets ${resets}`])

/** The number of resets before the checkpoint was signed. */
export const resetsBefore = ({ note }: NotedCheckpoint): number =>
  Number(/^resets (\d{1,15})$/.exec(note.text.split('\n')[3] ?? '')?.[1] ?? 0)

/** Adds the resets before a checkpoint to the result of its check. */
export const afterResets = (checked: CheckResult, head: NotedCheckpoint): CheckResult => {
  const resets = resetsBefore(head)
  return resets === 0 ? checked : { ...checked, resets, message: `${checked.message} (signed after reset ${resets})` }
}
