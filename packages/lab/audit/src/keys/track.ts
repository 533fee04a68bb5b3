/** The values that something has had, oldest first. Each value holds until the next one. */
export type Track<Value> = Array<Readonly<{ atMicros: number; value: Value }>>

const countUpTo = (track: Readonly<Track<unknown>>, atMicros: number): number => {
  let [low, high] = [0, track.length]
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((track[middle]?.atMicros ?? Infinity) <= atMicros) low = middle + 1
    else high = middle
  }
  return low
}

/** `undefined` before the first value. */
export const valueAt = <Value>(track: Readonly<Track<Value>> | undefined, atMicros: number): Value | undefined =>
  track?.[countUpTo(track, atMicros) - 1]?.value

/** The times of the changes after `fromMicros`, up to and including `toMicros`. */
export const changeTimes = (
  track: Readonly<Track<unknown>> | undefined,
  fromMicros: number,
  toMicros: number,
): ReadonlyArray<number> =>
  track?.slice(countUpTo(track, fromMicros), countUpTo(track, toMicros)).map(({ atMicros }) => atMicros) ?? []

/** Appends a value. The values keep their order, even if a clock went back. */
export const append = <Value>(track: Track<Value>, atMicros: number, value: Value): void =>
  void track.push({ atMicros: Math.max(atMicros, track.at(-1)?.atMicros ?? 0), value })
