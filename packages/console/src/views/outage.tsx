import type { JSX } from 'preact'
import { CAPABILITY_TITLES } from '@hsmlab/protocol/local'
import { Causes } from '../components/causes.tsx'
import { outage } from '../live.ts'
import { isLive } from '../time.ts'

/** The details that the summary leaves out: all causes with their fixes, and the reason for each limit. */
export const Outage = (): JSX.Element | undefined => {
  if (!isLive.value || outage.value === undefined) return undefined
  const { causes, capabilities } = outage.value
  return (
    <section class="outage" aria-label="Outage">
      <Causes causes={causes} />
      {capabilities.map(
        ({ name, limit }) =>
          limit !== undefined && <small key={name} class="f">{`${CAPABILITY_TITLES[name]}: ${limit}`}</small>,
      )}
    </section>
  )
}
