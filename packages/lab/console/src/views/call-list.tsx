import { useSignal } from '@preact/signals'
import { Fragment, type JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { groupedCountText } from '@hsmlab/base'
import { callMarks, hsmsText } from '@hsmlab/operator-api'
import { followCalls, followedCalls, type NumberedCall } from '../followed-calls.ts'
import { valueOf } from '../loadable.ts'
import type { Call } from '../operator/http-calls.ts'
import { regionClock } from '../region-time.ts'
import { isLive, viewedMicros } from '../time.ts'
import { SearchList } from './search-list.tsx'

const HEADS = [
  { text: 'Time', isOptional: true },
  { text: 'Program' },
  { text: 'Call' },
  { text: 'Key', isOptional: true },
  { text: 'HSM', isOptional: true },
  { text: 'Result' },
]

const Details = (call: NumberedCall): JSX.Element => {
  const rows = Object.entries({
    Result: [call.result, ...callMarks(call)].join(', '),
    Session: call.session,
    Caller: call.caller,
    Mechanism: call.mechanism,
    Key: call.key,
    Detail: call.detail,
    HSM: call.hsms?.join(', '),
    Faults: call.faults?.join('; '),
    Duration: `${(call.micros / 1000).toFixed(2)} ms`,
  }).filter(([, value]) => value !== undefined)
  return (
    <section class="card pane" aria-label="Selected call">
      <h2>{`${call.name} of ${call.program}`}</h2>
      {call.cause !== undefined && <p class={call.failed ? 'bad' : ''}>{call.cause}</p>}
      {call.fix !== undefined && <p class="f">{`Fix: ${call.fix}`}</p>}
      <dl>
        {rows.map(([name, value]) => (
          <Fragment key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </Fragment>
        ))}
      </dl>
    </section>
  )
}

/** Every call while this view was open, newest first. */
export const CallList = ({ call }: Readonly<{ call: Call }>): JSX.Element => {
  useEffect(() => followCalls(call), [])
  const paused = useSignal<typeof followedCalls.value | undefined>(undefined)
  const state = paused.value ?? followedCalls.value
  const { calls = [], dropped = 0, missing = [] } = valueOf(state) ?? {}
  const items = calls
    .filter(({ atMicros }) => isLive.value || atMicros <= viewedMicros.value)
    .map((each) => ({
      ...each,
      text: [each.program, each.caller, each.name, each.key, each.result, each.cause].join(' ').toLowerCase(),
    }))
  return (
    <div class="call-list">
      <SearchList
        items={items}
        state={state}
        name="the list of calls"
        heads={HEADS}
        hint="Program, user, call or key"
        label="Every call"
        kinds={[
          { value: 'all', text: 'All', count: items.length },
          { value: 'failed', text: 'Failed', count: items.filter(({ failed }) => failed).length },
        ]}
        isOf={({ failed }) => failed}
        besideSearch={
          <button
            type="button"
            aria-pressed={paused.value !== undefined}
            onClick={() => (paused.value = paused.value ? undefined : state)}
          >
            Freeze
          </button>
        }
        cells={(each, choose) => (
          <>
            <td class="opt m f">{regionClock(each.atMicros)}</td>
            <td class="cut">{each.program}</td>
            <td class="cut action">
              <button type="button" class="plain cut title" onClick={choose}>
                {each.name}
              </button>
            </td>
            <td class="opt cut">{each.key}</td>
            <td class="opt cut m">{hsmsText(each)}</td>
            <td class="cut answer">
              {each.struck === true && <b class="purpose">fault </b>}
              <span class={each.failed ? 'no' : ''}>{each.result}</span>
            </td>
          </>
        )}
        pane={(each) => <Details {...each} />}
      />
      <p class="f">
        {[...missing, ...(dropped > 0 ? [`Dropped: ${groupedCountText(dropped, 'older call')}.`] : [])].join(' ')}
      </p>
    </div>
  )
}
