import type { QuotaPeak } from '@hsmlab/operator-api'
import type { RequestQuota } from '@hsmlab/ports'

const SECOND_MICROS = 1_000_000

export interface QuotaPeaks {
  readonly add: (quota: RequestQuota, atMicros: number) => void
  readonly finish: () => ReadonlyArray<QuotaPeak>
}

/** Finds the most requests within any one second, for each quota. It forgets older requests. */
export const quotaPeaks = (): QuotaPeaks => {
  let recent: Array<Readonly<{ key: string; atMicros: number }>> = []
  let expired = 0
  const counts = new Map<string, number>()
  const peaks = new Map<string, QuotaPeak>()

  const expire = (untilMicros: number): void => {
    for (let old = recent[expired]; old !== undefined && old.atMicros <= untilMicros; old = recent[(expired += 1)]) {
      const count = (counts.get(old.key) ?? 0) - 1
      if (count > 0) counts.set(old.key, count)
      else counts.delete(old.key)
    }
    if (expired * 2 > recent.length) [recent, expired] = [recent.slice(expired), 0]
  }
  return {
    add: ({ name, perSecond, scope }, atMicros) => {
      expire(atMicros - SECOND_MICROS)
      const key = `${scope} ${name}`
      const count = (counts.get(key) ?? 0) + 1
      counts.set(key, count)
      recent.push({ key, atMicros })
      const before = peaks.get(name)
      // A quota of one name can differ between Regions.
      if (before === undefined || count / perSecond > before.peak / before.perSecond)
        peaks.set(name, { name, perSecond, peak: count, atMicros })
    },
    finish: () => [...peaks.values()],
  }
}
