import type { LogName } from '@hsmlab/operator-api'
import type { NotableEvent, NotableChange } from '../replay/notable-events.ts'

/** An event on the timeline. HSMs that recorded the same event share one entry. `atMicros` is in microseconds of Unix time. */
export type LineEvent = Readonly<{ atMicros: number; what: NotableChange; logs: ReadonlyArray<LogName> }>

/** The notable events of all logs. */
export interface EventLine {
  readonly add: (notable: NotableEvent) => void
  /** Discards the events of a log whose earlier records have changed. */
  readonly forget: (log: LogName) => void
  /** In chronological order. Returns the same array until there are new events. */
  readonly all: () => ReadonlyArray<LineEvent>
}

/** Clients change users on all HSMs one after the other. */
const TOGETHER_MICROS = 3_000_000

const subjectOf = (what: NotableChange): string | number => {
  if ('handle' in what) return what.handle
  if ('arn' in what) return what.arn
  if ('username' in what) return what.username
  return 'clusterId' in what ? what.clusterId : what.hsmId
}

export const eventLine = (): EventLine => {
  let happenings: NotableEvent[] = []
  let line: ReadonlyArray<LineEvent> | undefined = []

  const merge = (): ReadonlyArray<LineEvent> => {
    const merged: { atMicros: number; what: NotableChange; logs: LogName[] }[] = []
    const last = new Map<string, (typeof merged)[number]>()
    // Sorted in place, so that the array is mostly sorted the next time.
    happenings.sort((a, b) => a.atMicros - b.atMicros)
    for (const { atMicros, what, log } of happenings) {
      const name = `${what._tag} ${subjectOf(what)}`
      const before = last.get(name)
      if (before !== undefined && !before.logs.includes(log) && atMicros - before.atMicros < TOGETHER_MICROS) {
        before.logs.push(log)
        continue
      }
      const event = { atMicros, what, logs: [log] }
      last.set(name, event)
      merged.push(event)
    }
    return merged
  }

  return {
    add: (notable) => {
      happenings.push(notable)
      line = undefined
    },
    forget: (log) => {
      happenings = happenings.filter((each) => each.log !== log)
      line = undefined
    },
    all: () => (line ??= merge()),
  }
}

/** How many events of `line` are not later than `atMicros`. */
export const eventsUpTo = (line: ReadonlyArray<LineEvent>, atMicros: number): number => {
  let [low, high] = [0, line.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((line[middle]?.atMicros ?? Infinity) <= atMicros) low = middle + 1
    else high = middle
  }
  return low
}
