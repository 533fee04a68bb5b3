import type { JSX } from 'preact'

/** `isUnread`: the page does not have its log. */
export type Holder = Readonly<{ hsmId: string; clusterId: string; availabilityZone: string; isUnread: boolean }>

/** The HSMs of the clusters in which one `has` something. All, if none has it. */
export const besides = (hsms: ReadonlyArray<Holder>, has: ReadonlySet<string>): ReadonlyArray<Holder> => {
  const clusters = new Set(hsms.flatMap(({ hsmId, clusterId }) => (has.has(hsmId) ? [clusterId] : [])))
  return clusters.size === 0 ? hsms : hsms.filter(({ clusterId }) => clusters.has(clusterId))
}

/** One square for each HSM, with the letter of its zone: filled where it `has` the key or record. */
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
