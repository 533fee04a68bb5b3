/** Lets the steps of a scenario pause all its clients, so that a change happens between two calls. */
export type LoadGate = Readonly<{
  /** Holds back new calls. Resolves when the calls in progress have ended. */
  close: () => Promise<void>
  open: () => void
  isClosed: () => boolean
  /** Resolves when the gate opens. */
  opened: () => Promise<void>
  /** The times in which the gate was closed. The last one may be endless. */
  pauses: () => ReadonlyArray<Readonly<{ from: number; to: number }>>
  /** Counts a call as in progress until it ends. */
  track: <A>(call: Promise<A>) => Promise<A>
}>

export const loadGate = (now: () => number): LoadGate => {
  const pauses: Array<{ from: number; to: number }> = []
  const inProgress = new Set<Promise<unknown>>()
  let waiting: Array<() => void> | undefined
  return {
    close: async () => {
      if (waiting === undefined) pauses.push({ from: now(), to: Infinity })
      waiting ??= []
      await Promise.allSettled(inProgress)
    },
    open: () => {
      const last = pauses.at(-1)
      if (last?.to === Infinity) last.to = now()
      for (const resume of waiting ?? []) resume()
      waiting = undefined
    },
    pauses: () => pauses,
    isClosed: () => waiting !== undefined,
    opened: () => new Promise((resolve) => (waiting === undefined ? resolve() : waiting.push(resolve))),
    track: (call) => {
      inProgress.add(call)
      return call.finally(() => inProgress.delete(call))
    },
  }
}
