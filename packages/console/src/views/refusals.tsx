import * as E from 'fp-ts/lib/Either.js'
import { useSignal } from '@preact/signals'
import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import type { Refusal } from '@hsmlab/protocol/local'
import { WHY } from '../commands.ts'
import { keepLooking } from '../keep-looking.ts'
import type { Call } from '../operator/http-calls.ts'
import { Head } from '../parts/head.tsx'
import { WithKeyLinks } from '../parts/key-link.tsx'
import { clock } from '../time-text.ts'
import { isLive, shownMicros } from '../time.ts'
import { counted } from '../words.ts'
import { type Found, SearchList } from './search-list.tsx'

const LOOK_MILLIS = 1000

type Row = Refusal & Found

/** A refusal that happens again stays the same row. */
const rowOf = (refusal: Refusal): Row => {
  const { client, call, code, caller = '', resource = '', cause } = refusal
  const id = [client, call, code, caller, resource, cause].join(' ')
  return { ...refusal, id, text: id.toLowerCase() }
}

const HEADS = [{ text: 'Time' }, { text: 'Call' }, { text: 'Client', isOptional: true }, { text: 'Answer' }]

const Reason = ({ call, code, count, caller, resource, cause, cure }: Row): JSX.Element => (
  <section class="card pane" aria-label="Reason">
    <h2>
      {call} <span class="f">{count === 1 ? code : `${code}, ${counted(count, 'time')}`}</span>
    </h2>
    <p class="bad">
      <WithKeyLinks text={cause} />
    </p>
    {cure !== undefined && (
      <p>
        <WithKeyLinks text={cure} />
      </p>
    )}
    {caller !== undefined && <p class="f">{`Caller: ${caller}`}</p>}
    {resource !== undefined && (
      <p class="f">
        About: <WithKeyLinks text={resource} />
      </p>
    )}
  </section>
)

/** The latest refused calls of programs and to the AWS endpoint, with cause and cure. */
export const Refusals = ({ call }: Readonly<{ call: Call }>): JSX.Element => {
  const all = useSignal<ReadonlyArray<Row> | undefined>(undefined)
  const problem = useSignal('')
  useEffect(
    () =>
      keepLooking(async () => {
        const answer = await call('refusals', {})
        if (E.isLeft(answer)) problem.value = answer.left.message
        else {
          const { refusals, silent } = answer.right
          problem.value = silent.map((service) => `The service ${service} does not answer.`).join(' ')
          all.value = refusals.map(rowOf).reverse()
        }
        return LOOK_MILLIS
      }),
    [call],
  )
  const rows = (all.value ?? []).filter(({ atMicros }) => isLive.value || atMicros <= shownMicros.value)
  return (
    <>
      <Head title="Refusals" command={WHY}>
        {problem.value || 'The latest refused calls since hsmlab started, with cause and cure.'}
      </Head>
      <SearchList
        items={rows}
        isReading={all.value === undefined && problem.value === ''}
        heads={HEADS}
        hint="Call, code, caller or cause"
        label="Refusals"
        kinds={[{ value: 'all', text: 'All', count: rows.length }]}
        isOf={() => true}
        cells={(row, choose) => (
          <>
            <td class="m">{clock(row.atMicros)}</td>
            <td class="wide">
              <button type="button" class="plain cut" onClick={choose}>
                {row.call}
              </button>
            </td>
            <td class="opt">{row.client}</td>
            <td class="answer cut">
              <span class="no">{row.code}</span>
            </td>
          </>
        )}
        pane={(row) => <Reason {...row} />}
      />
    </>
  )
}
