import type { JSX } from 'preact'
import type { OutageCause } from '@hsmlab/operator-api'

/** The causes of an outage, each with its fix. */
export const Causes = ({ causes }: Readonly<{ causes: ReadonlyArray<OutageCause> }>): JSX.Element => (
  <ul class="causes">
    {causes.map(({ text, fix }) => (
      <li key={text}>
        {text}
        {fix?.split('\n').map((step, at) => (
          <small key={step} class="f">
            {at === 0 ? `Fix: ${step}` : step}
          </small>
        ))}
      </li>
    ))}
  </ul>
)
