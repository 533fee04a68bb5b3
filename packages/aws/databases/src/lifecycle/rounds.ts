import type { Fleet } from '../fleet.ts'
import { keyWatch } from './key-watch.ts'
import { resume } from './resume.ts'

const ROUND_MILLIS = 5000

/** Every few seconds, resumes unfinished work and checks the keys of all instances. */
export const makeRounds = (
  { env, log }: Pick<Fleet, 'env' | 'log'>,
  fleets: ReadonlyArray<Fleet>,
): Readonly<{ start: () => void; close: () => Promise<void> }> => {
  const watches = fleets.map(keyWatch)
  let cancel: (() => void) | undefined
  let isClosed = false
  let round: Promise<void> = Promise.resolve()

  const lookAfterAll = async (): Promise<void> => {
    if (log.settled() === true) fleets.forEach(resume)
    for (const watch of watches) await watch()
  }
  const plan = (): void => {
    if (isClosed) return
    cancel = env.clock.after(ROUND_MILLIS, () => {
      round = lookAfterAll()
        .catch((cause: unknown) =>
          env.logger.log('error', 'databases: a round failed, trying again', { cause: String(cause) }),
        )
        .then(plan)
    })
  }
  return {
    start: () => {
      fleets.forEach(resume)
      plan()
    },
    close: async () => {
      isClosed = true
      cancel?.()
      await round
    },
  }
}
