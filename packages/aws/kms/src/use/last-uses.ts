import type { HasClock } from '@hsmlab/ports'
import type { KmsEventOf } from '../state/events.ts'
import type { LastUse } from '../state/state.ts'

/** Uses are logged in a batch, this long after the first use. A kill -9 loses the current batch. */
const KEPT_AFTER_MILLIS = 5000

/** Tracks the last use of each key ("GetKeyLastUsage"), without making calls wait for the disk. */
export interface LastUses {
  readonly note: (arn: string, use: LastUse) => void
  /** Returns `undefined` if the key was not used since the last flush. */
  readonly of: (arn: string) => LastUse | undefined
  /** Appends the buffered uses to the log. */
  readonly flush: () => Promise<void>
}

export const lastUses = ({ clock }: HasClock, keep: (event: KmsEventOf<'KeysUsed'>) => Promise<unknown>): LastUses => {
  let noted = new Map<string, LastUse>()
  let cancel: (() => void) | undefined
  const flush = async (): Promise<void> => {
    cancel?.()
    cancel = undefined
    if (noted.size === 0) return
    const uses = [...noted].map(([arn, use]) => ({ arn, ...use }))
    noted = new Map()
    await keep({ type: 'KeysUsed', uses })
  }
  return {
    note: (arn, use) => {
      noted.set(arn, use)
      cancel ??= clock.after(KEPT_AFTER_MILLIS, () => void flush())
    },
    of: (arn) => noted.get(arn),
    flush,
  }
}
