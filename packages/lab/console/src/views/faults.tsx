import type { JSX } from 'preact'
import type { Call } from '../operator/http-calls.ts'
import { faultExplanation } from '../explanations.ts'
import { heal } from '../heal.ts'
import { Line } from '../components/why.tsx'
import { endText, faultsInView } from '../faults-in-view.ts'
import { isFuture, isLive } from '../time.ts'
import { Loaded } from '../components/loaded.tsx'
import { faultHistory } from '../live.ts'

/** The injected faults at the selected time, each with its end time. */
export const Faults = ({ call }: Readonly<{ call: Call }>): JSX.Element => (
  <section>
    <h2>Faults on purpose</h2>
    <Loaded state={faultHistory.value} name="the faults">
      {() =>
        faultsInView.value.length === 0 && <p class="f">{isLive.value ? 'None. Try “Break…” at an HSM.' : 'None.'}</p>
      }
    </Loaded>
    <ul class="faults">
      {faultsInView.value.map((each) => (
        <li key={each.id}>
          <code>{each.text}</code>
          <Line text={faultExplanation(each.fault)} />
          <div class="row">
            <small class="purpose">{isFuture.value ? 'active at present' : endText(each)}</small>
            {isLive.value && (
              <button type="button" onClick={() => void heal(call, [each])} aria-label={`Heal ${each.text}`}>
                Heal
              </button>
            )}
          </div>
        </li>
      ))}
    </ul>
  </section>
)
