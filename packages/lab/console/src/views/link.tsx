import type { JSX } from 'preact'
import type { Capability } from '@hsmlab/operator-api'
import { outage } from '../live.ts'
import { isLive } from '../time.ts'
import { newestOf } from '../rates.ts'
import type { DrawnHsm } from '../clusters-in-view.ts'
import { faultsOf } from '../faults-in-view.ts'

/** The width of a line grows with its traffic. */
export const widthOf = (calls: number): string => `${(1.5 + Math.log2(1 + calls) / 2).toFixed(1)}px`

/** The line is dashed unless calls can pass. It is grey if that is unknown, and violet if the HSM has an injected fault. */
const lookOf = (hsm: DrawnHsm, calls: Capability['name']): string => {
  const verdict = isLive.value ? outage.value?.capabilities.find(({ name }) => name === calls)?.verdict : undefined
  const isUnknown = verdict === 'unknown' || (verdict !== 'no' && hsm.tone === 'low')
  const isOff = isUnknown || verdict === 'no' || !hsm.isAnswering
  return `link ${isOff ? 'off' : ''} ${isUnknown ? 'unknown' : ''} ${faultsOf(hsm).length > 0 ? 'hit' : ''}`
}

/** The connection from the client proxy to one HSM. */
export const ProxyLink = ({ hsm }: Readonly<{ hsm: DrawnHsm }>): JSX.Element => {
  const second = newestOf(hsm.hsmId)
  return (
    <div class={lookOf(hsm, 'useHsmKeys')}>
      <i style={{ width: widthOf(second?.calls ?? 0) }} />
      {hsm.isAnswering && second && (
        <span>
          <b>{second.calls.toLocaleString('en')}/s</b>{' '}
          {second.medianMillis !== undefined && <span class="f">{Number(second.medianMillis.toPrecision(2))} ms</span>}
        </span>
      )}
    </div>
  )
}

/** The connection from KMS to one HSM. It bypasses the client proxy. */
export const StoreLink = ({ hsm }: Readonly<{ hsm: DrawnHsm }>): JSX.Element => (
  <div class={lookOf(hsm, 'useStoreKeys')}>
    <i />
  </div>
)
