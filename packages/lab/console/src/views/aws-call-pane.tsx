import type { JSX } from 'preact'
import type { AwsCall } from '../aws-call.ts'
import { WithKeyLinks } from '../components/key-link.tsx'
import type { Call } from '../operator/http-calls.ts'
import { dateAndClock } from '../time-text.ts'

/** One AWS call with its CloudTrail record. `keys` has the links to its keys. */
export const AwsCallPane = ({ row, keys }: Readonly<{ row: AwsCall; keys: JSX.Element; call: Call }>): JSX.Element => (
  <section class="card pane" aria-label="Record">
    <h2>{row.eventName}</h2>
    <p>
      {`By ${row.caller}, at ${dateAndClock(row.regionMicros)}`}
      {row.keys.length > 0 && ', with the key '}
      {keys}
    </p>
    {row.errorMessage !== undefined && (
      <p class="bad">
        <WithKeyLinks text={row.errorMessage} />
      </p>
    )}
    <pre tabIndex={0}>{JSON.stringify(JSON.parse(row.line), undefined, 2)}</pre>
  </section>
)
