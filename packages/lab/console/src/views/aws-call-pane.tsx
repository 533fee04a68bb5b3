import type { JSX } from 'preact'
import { type AwsCall, operationLoggedAs, type TrailRecord } from '@hsmlab/aws-cloudtrail'
import { WithKeyLinks } from '../components/key-link.tsx'
import { Loaded } from '../components/loaded.tsx'
import type { Call } from '../operator/http-calls.ts'
import { dateAndClock } from '../time-text.ts'
import { useAnswer } from '../use-answer.ts'
import { Cause } from './refusals.tsx'

/** The cause that hsmlab has noted for this very call. AWS's own message often has none. */
const OwnCause = ({ row, call }: Readonly<{ row: AwsCall; call: Call }>): JSX.Element => {
  const { requestID: requestId = '' } = JSON.parse(row.line) as TrailRecord
  const request = { requestId, operation: operationLoggedAs(row.eventName) ?? row.eventName }
  const { state } = useAnswer(row.id, () => call('refusals', { request }))
  return (
    <Loaded state={state} name="the cause">
      {({ refusals: [refusal], silent }) =>
        refusal === undefined ? (
          <p class="f">
            {silent.length > 0
              ? `The cause is unknown. There is no response from ${silent.join(', ')}.`
              : 'No further cause is known. hsmlab keeps only the latest causes, until it restarts.'}
          </p>
        ) : (
          <Cause {...refusal} shown={row.errorMessage} />
        )
      }
    </Loaded>
  )
}

/** One AWS call with its CloudTrail record. `keys` has the links to its keys. */
export const AwsCallPane = ({
  row,
  keys,
  call,
}: Readonly<{ row: AwsCall; keys: JSX.Element; call: Call }>): JSX.Element => (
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
    {row.errorCode !== undefined && <OwnCause row={row} call={call} />}
    <pre tabIndex={0}>{JSON.stringify(JSON.parse(row.line), undefined, 2)}</pre>
  </section>
)
