import type { FilesInUse, StateLog } from '@hsmlab/event-store'
import type { EbsEvent } from './state/events.ts'
import type { EbsState } from './state/state.ts'

/**
 * Removes files that no volume, snapshot or host needs. Only synced events count, because an unsynced deletion may still be lost. After a
 * failed write, the files are removed by the next call or at the next start.
 */
export const sweeper = (
  log: Pick<StateLog<EbsState, EbsEvent>, 'state' | 'settled'>,
  drop: FilesInUse['drop'],
): ((files: Iterable<string>) => Promise<void>) => {
  const doubtful = new Set<string>()
  return async (files) => {
    for (const file of files) doubtful.add(file)
    const asked = [...doubtful]
    const state = log.state()
    const gone = asked.filter((file) => !state.files.has(file))
    const isKnown = await log.settled()
    // If the log was reopened, its state may have changed.
    if (!isKnown || log.state() !== state) return
    for (const file of asked) doubtful.delete(file)
    drop(gone)
  }
}
