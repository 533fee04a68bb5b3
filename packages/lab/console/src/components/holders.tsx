import type { JSX } from 'preact'

/** `isUnread` is true if the page has not loaded the HSM's log. */
export type Holder = Readonly<{ hsmId: string; clusterId: string; availabilityZone: string; isUnread: boolean }>

/** All HSMs of the clusters that have an HSM in `has`. Returns every HSM if none is in `has`. */
const besides = (hsms: ReadonlyArray<Holder>, has: ReadonlySet<string>): ReadonlyArray<Holder> => {
  const clusters = new Set(hsms.flatMap(({ hsmId, clusterId }) => (has.has(hsmId) ? [clusterId] : [])))
  return clusters.size === 0 ? hsms : hsms.filter(({ clusterId }) => clusters.has(clusterId))
}

/** One square for each HSM, labelled with its zone letter. The square is filled if the HSM `has` the key or record. */
export const Holders = ({
  hsms,
  has,
  isRefused = false,
}: Readonly<{ hsms: ReadonlyArray<Holder>; has: ReadonlySet<string>; isRefused?: boolean }>): JSX.Element => {
  const held = hsms.filter(({ hsmId }) => has.has(hsmId))
  const label = held.length === 0 ? 'on no HSM' : `on ${held.map((hsm) => hsm.availabilityZone).join(', ')}`
  return (
    <span class="abc" role="img" aria-label={label} title={label}>
      {besides(hsms, has).map(({ hsmId, availabilityZone, isUnread }) => (
        <i key={hsmId} class={has.has(hsmId) ? (isRefused ? 'r' : '') : 'x'}>
          {isUnread && !has.has(hsmId) ? '?' : availabilityZone.at(-1)}
        </i>
      ))}
    </span>
  )
}
