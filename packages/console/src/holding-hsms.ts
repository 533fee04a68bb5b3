import { computed } from '@preact/signals'
import { historyView } from './history/past.ts'
import type { Holder } from './components/holders.tsx'

/** The HSMs that take part in a cluster at the moment that is shown, in the order of their zones. */
export const holders = computed<ReadonlyArray<Holder>>(() => {
  const read = new Set(historyView.value?.hsms.map(({ hsmId }) => hsmId))
  return (historyView.value?.clusters ?? []).flatMap(({ clusterId, hsms }) =>
    hsms
      .filter(({ hsmId, state }) => read.has(hsmId) || state === 'ACTIVE' || state === 'DEGRADED')
      .map(({ hsmId, availabilityZone }) => ({ hsmId, clusterId, availabilityZone, isUnread: !read.has(hsmId) }))
      .sort((a, b) => a.availabilityZone.localeCompare(b.availabilityZone)),
  )
})

/** A sentence about HSMs that had no power since the page was opened, with a blank before it. */
export const unreadText = computed(() => {
  const zones = holders.value.flatMap(({ availabilityZone, isUnread }) => (isUnread ? [availabilityZone] : []))
  return zones.length === 0 ? '' : ` The log in ${zones.join(' and ')} can be read when its HSM is back.`
})
