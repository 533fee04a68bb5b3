/** Selects a percentage of events. */
export type EvenShare = Readonly<{
  /** A new percentage starts a new count. */
  set: (percent: number) => void
  /** Call it once for each event. True if that event is selected. */
  next: () => boolean
}>

/** The first event is selected, and later ones are spread evenly, so that a short test sees the exact share and a retry succeeds. */
export const evenShare = (): EvenShare => {
  let percent = 0
  let events = 0
  const selectedAfter = (count: number): number => Math.ceil((count * percent) / 100)
  return {
    set: (next) => {
      if (next !== percent) events = 0
      percent = next
    },
    next: () => {
      if (percent === 0) return false
      events += 1
      return selectedAfter(events) > selectedAfter(events - 1)
    },
  }
}
