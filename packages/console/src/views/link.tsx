import type { JSX } from 'preact'
import { newestOf } from '../rates.ts'
import type { DrawnHsm } from '../clusters-in-view.ts'
import { faultsOf } from '../faults-in-view.ts'

/** The width of a line grows with its traffic. */
export const widthOf = (calls: number): string => `${(1.5 + Math.log2(1 + calls) / 2).toFixed(1)}px`

/** The line is dashed if the HSM does not respond, and violet if an injected fault is the cause. */
const lookOf = (hsm: DrawnHsm): string =>
  `link ${hsm.isAnswering ? '' : 'off'} ${faultsOf(hsm).length > 0 ? 'hit' : ''}`

/** The connection from the client proxy to one HSM. */
export const ProxyLink = ({ hsm }: Readonly<{ hsm: DrawnHsm }>): JSX.Element => {
  const second = newestOf(hsm.hsmId)
  return (
    <div class={lookOf(hsm)}>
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
  <div class={lookOf(hsm)}>
    <i />
  </div>
)
