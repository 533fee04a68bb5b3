import type { JSX } from 'preact'
import { countText } from '@hsmlab/base'
import { connection, isProxyUnchecked } from '../live.ts'
import { Curve } from '../components/curve.tsx'
import { nameOfPrograms } from '../rates.ts'
import { hrefOf } from '../route.ts'
import { hsmsInView } from '../clusters-in-view.ts'
import { type ProgramsView, programsInView } from '../programs-in-view.ts'
import { isFuture, isLive, viewedMicros } from '../time.ts'
import { widthOf } from './link.tsx'

/** Display names for the kinds of connection. */
const KINDS: Readonly<Record<string, string>> = { pkcs11: 'PKCS#11' }

const OneKind = ({ program }: Readonly<{ program: ProgramsView }>): JSX.Element => {
  const { name, username = 'not logged in', count, seconds } = program
  const calls = seconds.at(-1)?.calls ?? 0
  const failed = seconds.reduce((sum, second) => sum + second.failed, 0)
  return (
    <div>
      <section class="card program" aria-label={nameOfPrograms(program)}>
        <b class="cut">{KINDS[name] ?? name}</b>
        <b>{seconds.length === 0 ? '–' : `${calls.toLocaleString('en')}/s`}</b>
        <small class="f cut">{isLive.value ? `${username}, ${count} connected` : username}</small>
        <small class={failed > 0 ? 'bad' : 'f'}>
          {seconds.length === 0 ? 'not measured yet' : `${failed.toLocaleString('en')} failed`}
        </small>
        <Curve
          seconds={seconds}
          top={Math.max(1, ...seconds.map((second) => second.calls))}
          endMicros={viewedMicros.value}
          where={hsmsInView.value.flatMap(({ hsmId, availabilityZone }) => [hsmId, availabilityZone])}
          label={`${countText(calls, 'call')} a second`}
        />
      </section>
      <div class="link">
        <i style={{ width: widthOf(calls) }} />
      </div>
    </div>
  )
}

const None = (): JSX.Element => {
  if (isFuture.value) return <p class="f none">The programs of a future time are unknown.</p>
  if (!isLive.value) return <p class="f none">This page saw no program then. The logs keep no calls.</p>
  if (isProxyUnchecked.value)
    return <p class="f none">The programs are unknown without an answer from the client proxy.</p>
  return (
    <p class="f none">
      No program is logged in. <a href={hrefOf('scenarios')}>Run a scenario</a> to see some at work.
    </p>
  )
}

/** The programs of the client proxy, by kind and user. */
export const Programs = (): JSX.Element => (
  <div class="programs">
    {programsInView.value.map((program) => (
      <OneKind key={nameOfPrograms(program)} program={program} />
    ))}
    {programsInView.value.length === 0 && connection.value === 'live' && <None />}
  </div>
)
