import { HsmError } from './hsm-error.ts'

/** Rejects when the time is up. `work` goes on, and calls `begin` before it sends anything, which throws once its caller has given up. */
export type InTime = <A>(work: (begin: () => void) => Promise<A>) => Promise<A>

/** The timeout of one connection's calls. A call that waits in the client's queue does not time out while the proxy answers other calls. */
export const timeLimit = (millis: number): InTime => {
  let answers = 0
  return (work) =>
    new Promise((resolve, reject) => {
      let late: HsmError | undefined
      let [isQueued, answersSeen] = [true, answers]
      const expire = (): void => {
        if (restartsAfterProgress()) return
        const cause = `The client proxy has not answered within ${millis} ms. It may be paused or overloaded`
        reject(
          (late = new HsmError('CKR_DEVICE_ERROR', `${cause}, and the call may still take effect. See: hsmlab status`)),
        )
      }
      let timer = setTimeout(expire, millis)
      const restartsAfterProgress = (): boolean => {
        if (!isQueued || answersSeen === answers) return false
        answersSeen = answers
        clearTimeout(timer)
        timer = setTimeout(expire, millis)
        return true
      }
      const begin = (): void => {
        if (late !== undefined) throw late
        restartsAfterProgress()
        isQueued = false
      }
      void work(begin)
        .then(resolve, reject)
        .finally(() => {
          answers += 1
          clearTimeout(timer)
        })
    })
}
