import { computed } from '@preact/signals'
import { history, historyView } from './history/past.ts'
import type { Holder } from './components/holders.tsx'
import type { HistoryView } from './history/history-view.ts'
import type { Loadable } from './loadable.ts'
import { isInSelectedCluster } from './selected-cluster.ts'

/** The HSMs that belong to a cluster at the selected time, sorted by zone. */
export const holders = computed<ReadonlyArray<Holder>>(() => {
  const read = new Set(historyView.value?.hsms.map(({ hsmId }) => hsmId))
  return (historyView.value?.clusters ?? []).flatMap(({ clusterId, hsms, servingHsmIds }) =>
    hsms
      .filter(({ hsmId }) => read.has(hsmId) || servingHsmIds.includes(hsmId))
      .map(({ hsmId, availabilityZone }) => ({ hsmId, clusterId, availabilityZone, isUnread: !read.has(hsmId) }))
      .sort((a, b) => a.availabilityZone.localeCompare(b.availabilityZone)),
  )
})

export const holdersIn = (clusterId: string): ReadonlyArray<Holder> =>
  holders.value.filter((holder) => holder.clusterId === clusterId)

const unread = computed(() => holders.value.filter(isInSelectedCluster).filter(({ isUnread }) => isUnread))

/** A sentence, with a leading space, about HSMs whose logs could not be read since the page was opened. */
export const unreadText = computed(() => {
  const zones = [...new Set(unread.value.map(({ availabilityZone }) => availabilityZone))]
  return zones.length === 0 ? '' : ` The log in ${zones.join(' and ')} could not be read yet.`
})

/** The history, for views of users and keys. It has failed if no HSM of the selected clusters could be read. */
export const hsmHistory = computed<Loadable<HistoryView>>(() =>
  unread.value.length > 0 && unread.value.length === holders.value.filter(isInSelectedCluster).length
    ? { _tag: 'failed', problem: `The state of the HSMs is unknown.${unreadText.value}` }
    : history.value,
)
