import type { JSX } from 'preact'
import { groupedCountText } from '@hsmlab/base'
import type { AwsProgram, NamedProgram } from '@hsmlab/operator-api'
import { status } from '../live.ts'
import { nameOfAwsProgram } from '../rates.ts'
import { hrefOf } from '../route.ts'
import { personName } from '../texts.ts'
import { isLive } from '../time.ts'

const VERDICTS = { yes: 'A restart would work', no: 'A restart would fail', unknown: 'A restart could not be checked' }

const Failed = ({ count }: Readonly<{ count: number }>): JSX.Element =>
  count === 0 ? <>none failed</> : <a class="bad" href={hrefOf('refusals')}>{`${count.toLocaleString('en')} failed`}</a>

const AwsEntry = ({ name, caller = '', calls, failed, lastFailure }: AwsProgram): JSX.Element => (
  <li>
    <b>{name}</b>{' '}
    <span class="f" title={caller}>
      {`AWS client, as ${personName(caller)}: ${groupedCountText(calls, 'call')}, `}
      <Failed count={failed} />
    </span>
    {lastFailure && <p>{`${lastFailure.call}: ${lastFailure.code}`}</p>}
  </li>
)

const Entry = ({ name, client, users, connected, calls, failed, restart }: NamedProgram): JSX.Element => (
  <li>
    <div class="row wraps">
      <span>
        <b>{name}</b>{' '}
        <span class="f">
          {`${client} client${users.length === 0 ? '' : `, as ${users.join(' and ')}`}: ${connected} ${connected === 1 ? 'process' : 'processes'} connected, ${groupedCountText(calls, 'call')}, `}
          <Failed count={failed} />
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
  const { namedPrograms: programs = [], awsPrograms = [] } = status.value ?? {}
  if (!isLive.value || programs.length + awsPrograms.length === 0) return null
  return (
    <section class="card pane named-programs" aria-label="Programs" tabIndex={0}>
      <ul class="entries">
        {programs.map((program) => (
          <Entry key={`${program.client} ${program.name}`} {...program} />
        ))}
        {awsPrograms
          .toSorted((a, b) => Math.sign(b.failed) - Math.sign(a.failed))
          .map((program) => (
            <AwsEntry key={nameOfAwsProgram(program)} {...program} />
          ))}
      </ul>
    </section>
  )
}
