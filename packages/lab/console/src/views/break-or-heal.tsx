import type { JSX } from 'preact'
import type { Call } from '../operator/http-calls.ts'
import { heal } from '../heal.ts'
import type { DrawnHsm } from '../clusters-in-view.ts'
import { faultsOf } from '../faults-in-view.ts'
import { openBreakMenu } from './break-menu.tsx'

/** Breaks an HSM, and heals the faults of the HSM and its zone. An HSM without power can only be healed. */
export const BreakOrHeal = ({ hsm, call }: Readonly<{ hsm: DrawnHsm; call: Call }>): JSX.Element => {
  const mine = faultsOf(hsm)
  const isHit = mine.length > 0
  const isKilled = mine.some(({ fault }) => fault.fault === 'kill-hsm' || fault.fault === 'kill-az')
  const open = ({ currentTarget }: Readonly<{ currentTarget: Element }>): void => openBreakMenu(hsm, currentTarget)
  // The last button only changes its label, so that it keeps the keyboard focus.
  return (
    <span class="buttons">
      {isHit && !isKilled && (
        <button type="button" onClick={open} aria-label={`Break ${hsm.hsmId}`}>
          Break…
        </button>
      )}
      <button
        type="button"
        onClick={isHit ? () => void heal(call, mine) : open}
        aria-label={`${isHit ? 'Heal' : 'Break'} ${hsm.hsmId}`}
      >
        {isHit ? 'Heal' : 'Break…'}
      </button>
    </span>
  )
}
