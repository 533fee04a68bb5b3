import type { JSX } from 'preact'
import { affectedText, effectsOf, historyAt } from '@hsmlab/operator-api'
import { Causes } from '../components/causes.tsx'
import { outage, outages, unobserved } from '../live.ts'
import { isFuture, moment } from '../time.ts'

/** The operator's record of an earlier moment. */
const PastOutage = ({ atMicros }: Readonly<{ atMicros: number }>): JSX.Element | undefined => {
  const then = historyAt({ faults: [], outages: outages.value, unobserved: unobserved.value }, atMicros)
  const [newest, gap] = [then.outages.at(-1), then.unobserved[0]]
  if (newest === undefined && gap === undefined) return undefined
  return (
    <section class="outage" aria-label="Outage">
      {gap && <p>{`This moment ${gap.isStartUnknown ? 'may not have been' : 'was not'} observed by the operator.`}</p>}
      <Causes causes={then.outages} />
      {newest && <small class="f">{affectedText(newest.affected)}</small>}
    </section>
  )
}

/** The details that the summary leaves out. An outage from an injected fault needs none: the list of faults has its cause and its fix. */
export const Outage = (): JSX.Element | undefined => {
  if (isFuture.value) return undefined
  if (moment.value !== undefined) return <PastOutage atMicros={moment.value} />
  if (outage.value === undefined) return undefined
  const causes = outage.value.causes.filter(({ faultId }) => faultId === undefined)
  const details = new Set(effectsOf(outage.value.capabilities).flatMap((effect) => effect.details))
  if (causes.length + details.size === 0) return undefined
  return (
    <section class="outage" aria-label="Outage">
      {causes.length > 0 && <Causes causes={causes} />}
      {[...details].map((text) => (
        <small key={text} class="f">
          {text}
        </small>
      ))}
    </section>
  )
}
