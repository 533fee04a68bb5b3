import { hasContents, type KeptMoment } from '@hsmlab/audit/replay'
import { type ClusterView, clusterViews } from './user-views.ts'

/** An HSM at a moment, with the number of its log records, keys and users. */
export type HsmView = Readonly<{
  hsmId: string
  clusterId: string | undefined
  availabilityZone: string | undefined
  records: number
  keys: number
  users: number
}>

/** The Region at a moment. Keys are fetched separately in pages, because there may be thousands. */
export type HistoryView = KeptMoment['region'] &
  Readonly<{ hsms: ReadonlyArray<HsmView>; inClusters: ReadonlyArray<ClusterView> }>

const hsmOf = ({ hsmId, records, state }: KeptMoment['hsms'][number]): HsmView => ({
  hsmId,
  clusterId: state.identity?.clusterId,
  availabilityZone: state.identity?.availabilityZone,
  records,
  keys: state.keys.size,
  users: state.users.size,
})

/** Removes the HSMs that had already left their cluster. Their logs stay readable for a while. */
const withMembers = (moment: KeptMoment): KeptMoment => {
  const members = new Set(moment.region.clusters.flatMap(({ hsms }) => hsms.map(({ hsmId }) => hsmId)))
  return { ...moment, hsms: moment.hsms.filter(({ hsmId }) => members.has(hsmId)) }
}

/** Keeps the HSMs from which clients get users and keys. */
export const withServingHsms = (moment: KeptMoment): KeptMoment => {
  const serving = new Set(moment.region.clusters.flatMap(({ servingHsmIds }) => servingHsmIds))
  return { ...moment, hsms: moment.hsms.filter(({ hsmId, state }) => serving.has(hsmId) && hasContents(state)) }
}

/** Returns `undefined` if the records of that time are not loaded yet. */
export const historyViewOf = (moment: KeptMoment): HistoryView | undefined =>
  moment.isRead
    ? {
        ...moment.region,
        hsms: withMembers(moment).hsms.map(hsmOf),
        inClusters: clusterViews(withServingHsms(moment).hsms),
      }
    : undefined
