import { computed } from '@preact/signals'
import { historyView } from './history/past.ts'
import type { Holder } from './components/holders.tsx'

/** The HSMs that belong to a cluster at the selected time, sorted by zone. */
export const holders = computed<ReadonlyArray<Holder>>(() => {
  const read = new Set(historyView.value?.hsms.map(({ hsmId }) => hsmId))
  return (historyView.value?.clusters ?? []).flatMap(({ clusterId, hsms }) =>
    hsms
      .filter(({ hsmId, state }) => read.has(hsmId) || state === 'ACTIVE' || state === 'DEGRADED')
      .map(({ hsmId, availabilityZone }) => ({ hsmId, clusterId, availabilityZone, isUnread: !read.has(hsmId) }))
      .sort((a, b) => a.availabilityZone.localeCompare(b.availabilityZone)),
  )
})

/** A sentence, with a leading space, about HSMs that have been powered off since the page was opened. */
export const unreadText = computed(() => {
  const zones = holders.value.flatMap(({ availabilityZone, isUnread }) => (isUnread ? [availabilityZone] : []))
  return zones.length === 0 ? '' : ` The log in ${zones.join(' and ')} can be read when its HSM is back.`
})
