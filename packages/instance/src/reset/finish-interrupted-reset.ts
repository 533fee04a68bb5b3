import { setTimeout as after } from 'node:timers/promises'
import * as E from 'fp-ts/lib/Either.js'
import { instancePaths, systemErrorMessage, takePidFile, withControl } from '@hsmlab/adapter-node/local'
import type { Problem } from '@hsmlab/operator-api'
import { isResetUnfinished } from '../data-folder/checkpoint-stages.ts'

/** Another command that has found the same reset needs milliseconds for it. */
const HOLDER_MILLIS_MAX = 5000
const POLL_MILLIS = 20

const unfinished = (root: string, why: string): Problem => ({
  code: 'ResetUnfinished',
  message: `hsmlab was killed during a reset of ${root}, and the reset cannot be completed: ${why}. Remove that cause, and repeat this command.`,
})

/** Completes a reset that was killed while it replaced the files, so that nobody reads or repairs half of two states. */
export const finishInterruptedReset = async (root: string): Promise<Problem | undefined> => {
  const deadline = performance.now() + HOLDER_MILLIS_MAX
  while (isResetUnfinished(root)) {
    const held = await takePidFile(instancePaths(root).pid)
    if (E.isRight(held)) {
      try {
        // Imported lazily, because it loads the definitions of all services.
        const { dropCheckpoint } = await import('./checkpoint-folder.ts')
        await dropCheckpoint(root)
        return undefined
      } catch (cause) {
        return unfinished(root, systemErrorMessage(cause))
      } finally {
        await held.right.release()
      }
    }
    if (held.left._tag === 'PidFileUnavailable') return unfinished(root, systemErrorMessage(held.left.cause))
    // A running instance completes its own reset.
    if (E.isRight(await withControl(root, async () => E.right(undefined)))) return undefined
    if (performance.now() > deadline) return unfinished(root, `process ${held.left.pid} holds the folder`)
    await after(POLL_MILLIS)
  }
  return undefined
}
