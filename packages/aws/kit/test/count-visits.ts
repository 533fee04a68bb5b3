import { sortedMap } from '../src/sorted-map.ts'

const READS = ['get', 'has', 'nextHigherPair', 'getPairOrNextHigher', 'toArray', 'keysArray', 'valuesArray']
const WALKS = ['keys', 'values', 'entries', 'entriesReversed', Symbol.iterator]

/**
 * For cost tests: counts the entries of maps and sorted maps that are read while `work` runs. It patches their methods meanwhile, so
 * nothing else may run concurrently.
 */
export const countVisits = async (work: () => unknown): Promise<number> => {
  let visits = 0
  function* counted(entries: Iterable<unknown>): Generator {
    for (const entry of entries) {
      visits += 1
      yield entry
    }
  }
  const restores: Array<() => void> = []
  for (const prototype of [Map.prototype, Object.getPrototypeOf(sortedMap()) as object]) {
    for (const name of [...READS, ...WALKS]) {
      const original: unknown = Reflect.get(prototype, name)
      if (typeof original !== 'function') continue
      Reflect.set(prototype, name, function (this: unknown, ...parameters: unknown[]): unknown {
        const result: unknown = Reflect.apply(original, this, parameters)
        if (WALKS.includes(name)) return counted(result as Iterable<unknown>)
        visits += String(name).endsWith('Array') && Array.isArray(result) ? result.length : 1
        return result
      })
      restores.push(() => void Reflect.set(prototype, name, original))
    }
  }
  try {
    await work()
    return visits
  } finally {
    for (const restore of restores) restore()
  }
}

/** Runs `calls` in sequence, and counts the visits of each. */
export const visitsOfEach = async (
  calls: Readonly<Record<string, () => unknown>>,
): Promise<Readonly<Record<string, number>>> => {
  const visits: Record<string, number> = {}
  for (const [name, call] of Object.entries(calls)) visits[name] = await countVisits(call)
  return visits
}
