import type { JSX } from 'preact'
import { groupedCountText } from '@hsmlab/event-sourcing'
import type { NamedProgram } from '@hsmlab/protocol/local'
import { status } from '../live.ts'
import { hrefOf } from '../route.ts'
import { isLive } from '../time.ts'

const VERDICTS = { yes: 'Would start again', no: 'Would not start again', unknown: 'Restart could not be checked' }

const Entry = ({ name, client, users, connected, calls, failed, restart }: NamedProgram): JSX.Element => (
  <li>
    <div class="row wraps">
      <span>
        <b>{name}</b>{' '}
        <span class="f">
          {`${[client, ...users, `${connected} connected`, groupedCountText(calls, 'call')].join(', ')}, `}
          {failed === 0 ? (
            'none failed'
          ) : (
            <a class="bad" href={hrefOf('refusals')}>{`${failed.toLocaleString('en')} failed`}</a>
          )}
        </span>
      </span>
      <b class={restart.verdict === 'no' ? 'bad' : 'f'}>{VERDICTS[restart.verdict]}</b>
    </div>
    {restart.cause !== undefined && <p>{restart.cause}</p>}
    {restart.fix !== undefined && <p class="f">{`Fix: ${restart.fix}`}</p>}
  </li>
)

/** The programs that are connected or were refused recently. The logs do not have them, so the past shows none. */
export const NamedPrograms = (): JSX.Element | null => {
  const programs = status.value?.namedPrograms ?? []
  if (!isLive.value || programs.length === 0) return null
  return (
    <section class="card pane named-programs" aria-label="Programs">
      <ul class="entries">
        {programs.map((program) => (
          <Entry key={`${program.client} ${program.name}`} {...program} />
        ))}
      </ul>
    </section>
  )
}
