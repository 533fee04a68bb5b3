import * as E from 'fp-ts/lib/Either.js'
import { signal } from '@preact/signals'
import type { JSX } from 'preact'
import type { HsmId } from '@hsmlab/domain'
import {
  endangersHsm,
  type Fault,
  faultArguments,
  FAULTS,
  type Loss,
  lossHeading,
  lossLines,
} from '@hsmlab/operator-api'
import { BREAKS, type Target } from '../breaks.ts'
import { injectFault } from '../commands.ts'
import { connection } from '../live.ts'
import type { Call } from '../operator/http-calls.ts'
import { Choice } from '../components/choice.tsx'

const SECONDS = [
  { value: 10, text: '10 s' },
  { value: 30, text: '30 s' },
  { value: 120, text: '2 min' },
  { value: 0, text: 'until healed' },
]

const target = signal<Target | undefined>(undefined)
const seconds = signal(30)
const looked = signal(0)
const refused = signal('')
/** A fault that waits for the user's consent. */
const held = signal<Readonly<{ fault: Fault; losses: ReadonlyArray<Loss> }> | undefined>(undefined)
/** The fault whose request is running. */
const pending = signal<Fault | undefined>(undefined)

const dropMessages = (): void => {
  refused.value = ''
  held.value = undefined
}
connection.subscribe(dropMessages)

const MENU = 'break'

/** Pixels between the menu and its button, and the edges of the window. */
const GAP = 8

/** Opens the menu for one HSM below its button, or above it if the window has no room. */
export const openBreakMenu = (hsm: Target, button: Element): void => {
  target.value = hsm
  dropMessages()
  const menu = document.getElementById(MENU)
  if (menu === null) return
  menu.showPopover()
  const { top, bottom, right } = button.getBoundingClientRect()
  const isUnder = bottom + menu.offsetHeight + 4 * GAP < innerHeight
  const isOver = !isUnder && menu.offsetHeight + 4 * GAP < top
  // Anchor the edge next to the button, because the menu's height depends on the displayed command.
  menu.style.top = isOver ? 'auto' : `${isUnder ? bottom + GAP : GAP}px`
  menu.style.bottom = isOver ? `${innerHeight - top + GAP}px` : 'auto'
  menu.style.left = `${Math.max(GAP, right - menu.offsetWidth)}px`
}

const isAtOnce = (fault: Fault): boolean => FAULTS[fault.fault].atOnce

const inject = async (call: Call, fault: Fault): Promise<void> => {
  const forMillis = seconds.value === 0 || isAtOnce(fault) ? {} : { forMillis: seconds.value * 1000 }
  const done = await call('chaosInject', { fault, ...forMillis, source: 'console' })
  if (E.isRight(done)) document.getElementById(MENU)?.hidePopover()
  else refused.value = done.left.message
}

const injectUnlessHarmful = async (call: Call, fault: Fault): Promise<void> => {
  if (!endangersHsm(fault.fault)) return inject(call, fault)
  const shownFor = target.value
  const forecast = await call('faultLosses', { faults: [fault] })
  if (target.value !== shownFor) return
  if (E.isLeft(forecast)) refused.value = forecast.left.message
  else if (forecast.right.losses.length === 0) await inject(call, fault)
  else {
    held.value = { fault, ...forecast.right }
    // The list needs the height of the window.
    Object.assign(document.getElementById(MENU)?.style ?? {}, { top: `${GAP}px`, bottom: 'auto' })
  }
}

/** Runs one request at a time. The forecast of losses and some faults take seconds. */
const request = async (run: typeof inject, call: Call, fault: Fault): Promise<void> => {
  if (pending.value !== undefined) return
  dropMessages()
  pending.value = fault
  await run(call, fault)
  pending.value = undefined
}

const Consent = ({ call }: Readonly<{ call: Call }>): JSX.Element | null => {
  if (held.value === undefined) return null
  const { fault, losses } = held.value
  return (
    <div role="alert">
      <p class="bad">{lossHeading(faultArguments(fault), losses)}</p>
      {lossLines(losses).map((line) => (
        <p key={line}>{line}</p>
      ))}
      <button type="button" class="bad" onClick={() => void request(inject, call, fault)}>
        Continue
      </button>{' '}
      <button type="button" onClick={() => (held.value = undefined)}>
        Cancel
      </button>
    </div>
  )
}

/** The menu of faults for an HSM or its zone. It previews the command for each fault. */
export const BreakMenu = ({ call }: Readonly<{ call: Call }>): JSX.Element => {
  const hsm = target.value ?? { hsmId: '' as HsmId, availabilityZone: '' as Target['availabilityZone'] }
  const faults = BREAKS.map((entry) => ({ ...entry, fault: entry.fault(hsm) }))
  const chosen = faults[looked.value]
  return (
    <div id={MENU} popover="auto" role="dialog" aria-label={`Break ${hsm.hsmId}`}>
      <div class="row">
        <h2>
          Break <span class="m">{hsm.hsmId}</span> in {hsm.availabilityZone}
        </h2>
        <Choice options={SECONDS} chosen={seconds.value} choose={(to) => (seconds.value = to)} label="For how long" />
      </div>
      <div class="two">
        {faults.map(({ text, effect, fault }, i) => (
          <button
            key={text}
            type="button"
            class={fault.fault === 'tamper' ? 'bad' : ''}
            autofocus={i === 0}
            disabled={pending.value !== undefined && pending.value.fault !== fault.fault}
            onMouseEnter={() => (looked.value = i)}
            onFocus={() => (looked.value = i)}
            onClick={() => void request(injectUnlessHarmful, call, fault)}
          >
            {text}
            <small>{effect}</small>
          </button>
        ))}
      </div>
      <p class="m f">{chosen && injectFault(chosen.fault, seconds.value)}</p>
      {pending.value && <p role="status">{`Working on ${faultArguments(pending.value)} …`}</p>}
      <Consent call={call} />
      {refused.value !== '' && connection.value === 'live' && (
        <p class="bad lines" role="alert">
          {refused.value}
        </p>
      )}
    </div>
  )
}
