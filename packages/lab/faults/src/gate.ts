/** Delays the work of a paused service, and runs it in order when the service resumes. */
export interface Gate {
  readonly isClosed: () => boolean
  readonly set: (closed: boolean) => void
  /** Runs `run` when the gate opens, and returns a function that cancels it. Call this only while the gate is closed. */
  readonly hold: (run: () => void) => () => void
  /** Resolves when the gate is open. */
  readonly passed: () => Promise<void>
}

/** The maximum number of waiting tasks. Further tasks are dropped, as with a full socket buffer. */
const HELD_MAX = 10_000

export const gate = (): Gate => {
  let closed = false
  let held = new Set<() => void>()

  const hold = (run: () => void): (() => void) => {
    const entry = (): void => run()
    // A task may be cancelled by an earlier one while the gate opens, when `held` is already a new set.
    const own = held
    if (own.size < HELD_MAX) own.add(entry)
    return () => void own.delete(entry)
  }

  const open = (): void => {
    closed = false
    const waiting = held
    held = new Set()
    for (const run of waiting) if (waiting.has(run)) run()
  }

  return {
    isClosed: () => closed,
    set: (close) => {
      if (close) closed = true
      else if (closed) open()
    },
    hold,
    passed: async () => {
      while (closed) await new Promise<void>((resolve) => void hold(resolve))
    },
  }
}
