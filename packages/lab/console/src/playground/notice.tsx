import type { ReadonlySignal } from '@preact/signals'
import type { JSX } from 'preact'
import { UP } from '../commands.ts'
import { Choice } from '../components/choice.tsx'
import { Command } from '../components/command.tsx'
import { type Link, SPEEDS, writeLink } from './link.ts'

const OPTIONS = SPEEDS.map((value) => ({ value, text: `${value}x` }))

/** Explains the playground and how to get hsmlab, and shows the parameters of the link. */
export const Notice = ({
  link,
  problems,
  setSpeed,
}: Readonly<{
  link: ReadonlySignal<Link>
  problems: ReadonlySignal<ReadonlyArray<string>>
  setSpeed: (speed: number) => void
}>): JSX.Element => {
  const { seed, speed, actions } = link.value
  const next = writeLink({ seed: String((Number(seed) || 0) + 1), speed, actions: [] })
  return (
    <section class="notice playground" aria-label="Playground">
      <p>
        <b>hsmlab: AWS CloudHSM on your own machine</b>, with KMS, S3 and CloudWatch around it. The AWS CLI, Terraform
        and PKCS#11 programs use it unchanged, and you can break it on purpose.
      </p>
      <div class="row">
        <p>
          <b>This cluster is simulated in your browser.</b> The address keeps its history: seed {seed}, and{' '}
          {actions.length === 1 ? '1 action' : `${actions.length} actions`}.{' '}
          <a href={writeLink(link.value)}>Play it again</a> or <a href={next}>begin another one</a>.
        </p>
        <span>
          <span class="f">Speed</span>{' '}
          <Choice options={OPTIONS} chosen={speed} choose={setSpeed} label="Speed of the simulation" />
        </span>
      </div>
      <details>
        <summary>Get hsmlab</summary>
        <p>
          It is open source (Apache-2.0), and needs Node 26.14 or newer. Get a clone of its repository, and follow the
          first lines of the README. Once it is installed, this starts a cluster:
        </p>
        <Command text={UP} />
      </details>
      {problems.value.map((problem) => (
        <p key={problem} class="bad lines" role="alert">
          {problem}
        </p>
      ))}
    </section>
  )
}
