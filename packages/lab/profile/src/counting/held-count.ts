import type { HeldPeaks } from '@hsmlab/operator-api'

/** The meaning of a decrease: the program released one item, or several with one call, or it lost items that it had left. */
type Decrease = 'released' | 'released-together' | 'dropped'

/** Follows the number of sessions or session keys of one process. `work` counts the calls with which the process has used them. */
export interface HeldCount {
  readonly current: () => number
  /** Returns the change. */
  readonly set: (count: number, work: number, decrease: Decrease) => number
  /** `isReset`: a reset has ended what the process still holds. */
  readonly summary: (work: number, isReset: boolean) => HeldPeaks
}

export const NOTHING_HELD: HeldPeaks = { peak: 0, left: 0, atReset: 0, grown: 0 }

/** A pool is filled at once, or stops growing early. A leak reaches new peaks for as long as the process works. */
export const heldCount = (): HeldCount => {
  let [current, peak, droppedMax, highest] = [0, 0, 0, 0]
  /** The new peaks that other work has separated. Those of items that were released together are forgotten. */
  const rises: Array<Readonly<{ count: number; work: number }>> = []
  return {
    current: () => current,
    set: (count, work, decrease) => {
      const change = count - current
      current = count
      peak = Math.max(peak, count)
      if (decrease === 'dropped') droppedMax = Math.max(droppedMax, -change)
      if (decrease === 'released-together' && change < 0) {
        highest = Math.max(count, droppedMax)
        while ((rises.at(-1)?.count ?? 0) > highest) rises.pop()
      }
      if (count > highest && work > (rises.at(-1)?.work ?? -1)) rises.push({ count, work })
      highest = Math.max(highest, count)
      return change
    },
    summary: (work, isReset) => {
      const isGrowing = (rises.at(-1)?.work ?? -1) * 2 > work
      return {
        peak,
        left: Math.max(droppedMax, isReset ? 0 : current),
        atReset: isReset ? current : 0,
        grown: isGrowing ? Math.min(Math.max(droppedMax, current), rises.length) : 0,
      }
    },
  }
}
