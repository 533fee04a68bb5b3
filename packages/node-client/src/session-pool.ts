/** Each of the concurrent calls needs a PKCS#11 session of its own. Further calls wait for one. */
const SESSIONS_MAX = 64

/** Runs `work` with a session that no other call uses. After `discard`, the session is not used again. */
export type InSession = <A>(work: (session: number, discard: () => void) => Promise<A>) => Promise<A>

export const sessionPool = (open: () => Promise<number>): InSession => {
  const idle: number[] = []
  /** By the number of the call. `shift` would make a long queue quadratic. */
  const waiting = new Map<number, () => void>()
  let [begun, ended] = [0, 0]
  return async (work) => {
    const number = begun++
    if (number >= ended + SESSIONS_MAX) await new Promise<void>((resume) => waiting.set(number, resume))
    let session: number | undefined
    try {
      session = idle.pop() ?? (await open())
      return await work(session, () => (session = undefined))
    } finally {
      if (session !== undefined) idle.push(session)
      const next = SESSIONS_MAX + ended++
      waiting.get(next)?.()
      waiting.delete(next)
    }
  }
}
