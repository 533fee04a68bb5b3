import type { JSX } from 'preact'
import type { OutageCause } from '@hsmlab/protocol/local'

/** The causes of an outage, each with its fix. */
export const Causes = ({ causes }: Readonly<{ causes: ReadonlyArray<OutageCause> }>): JSX.Element => (
  <ul class="causes">
    {causes.map(({ text, fix }) => (
      <li key={text}>
        {text}
        {fix !== undefined && <small class="f">{`Fix: ${fix}`}</small>}
      </li>
    ))}
  </ul>
)
