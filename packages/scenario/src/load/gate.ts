/** Lets the steps of a scenario pause all its clients, so that a change happens between two calls. */
export type LoadGate = Readonly<{
  /** Holds back new calls. Resolves when the calls in progress have ended. */
  close: () => Promise<void>
  open: () => void
  isClosed: () => boolean
  /** Resolves when the gate opens. */
  opened: () => Promise<void>
  /** Counts a call as in progress until it ends. */
  track: <A>(call: Promise<A>) => Promise<A>
}>

export const loadGate = (): LoadGate => {
  const inProgress = new Set<Promise<unknown>>()
  let waiting: Array<() => void> | undefined
  return {
    close: async () => {
      waiting ??= []
      await Promise.allSettled(inProgress)
    },
    open: () => {
      for (const resume of waiting ?? []) resume()
      waiting = undefined
    },
    isClosed: () => waiting !== undefined,
    opened: () => new Promise((resolve) => (waiting === undefined ? resolve() : waiting.push(resolve))),
    track: (call) => {
      inProgress.add(call)
      return call.finally(() => inProgress.delete(call))
    },
  }
}
