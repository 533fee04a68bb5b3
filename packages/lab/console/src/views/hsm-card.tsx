import type { ComponentChildren, JSX } from 'preact'
import { countText, groupedCountText } from '@hsmlab/base'
import type { Call } from '../operator/http-calls.ts'
import { Curve } from '../components/curve.tsx'
import { Why } from '../components/why.tsx'
import { secondsOf } from '../rates.ts'
import type { DrawnHsm } from '../clusters-in-view.ts'
import { faultsOf } from '../faults-in-view.ts'
import { isLive, viewedMicros } from '../time.ts'
import { BreakOrHeal } from './break-or-heal.tsx'

const DIGEST_LENGTH = 12

const Row = ({ name, children }: Readonly<{ name: string; children: ComponentChildren }>): JSX.Element => (
  <>
    <dt>{name}</dt>
    <dd>{children ?? '–'}</dd>
  </>
)

/** One HSM with its state, contents, traffic and fault buttons. */
export const HsmCard = ({ hsm, top, call }: Readonly<{ hsm: DrawnHsm; top: number; call: Call }>): JSX.Element => {
  const { hsmId, availabilityZone, eniIp, condition, tone, keys, position, lag, digest, users } = hsm
  const seconds = secondsOf(hsmId)
  const hit = faultsOf(hsm).map(({ fault }) => fault.fault)
  return (
    <article class={`card hsm ${condition === 'down' ? 'down' : ''}`} aria-label={hsmId}>
      <div class="row">
        <span class="m">{hsmId}</span>
        <span class={`dot ${tone}`}>{condition}</span>
      </div>
      <Why subject="hsm" word={condition} />
      <details>
        <summary class="f">
          {[eniIp ?? [], keys === undefined ? [] : groupedCountText(keys, 'key')].flat().join(', ') || 'Details'}
        </summary>{' '}
        <dl>
          <Row name="Records">{position?.toLocaleString('en')}</Row>
          {isLive.value ? (
            <>
              <Row name="Lag">{lag?.toLocaleString('en')}</Row>
              <Row name="Digest">{digest && <span class="m">{digest.slice(0, DIGEST_LENGTH)}</span>}</Row>
            </>
          ) : (
            <Row name="Users">{users}</Row>
          )}
        </dl>
      </details>
      <Why subject="figures" word="hsm" />
      <Curve
        seconds={seconds}
        top={top}
        endMicros={viewedMicros.value}
        where={[hsmId, availabilityZone]}
        label={`${countText(seconds.at(-1)?.calls ?? 0, 'call')} a second`}
      />
      <div class="row">
        {hit.length > 0 ? (
          <small class="purpose m cut">{hit.join(', ')}</small>
        ) : (
          <small class="f">
            {seconds.length === 0 ? 'calls not measured' : `${groupedCountText(seconds.at(-1)?.calls ?? 0, 'call')}/s`}
          </small>
        )}
        {isLive.value && <BreakOrHeal hsm={hsm} call={call} />}
      </div>
    </article>
  )
}
