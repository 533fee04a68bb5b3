import type { ComponentChildren, JSX } from 'preact'
import { type CommandView } from '../commands.ts'
import { isFuture, moment } from '../time.ts'
import { regionClock, regionDateAndClock } from '../region-time.ts'
import { Command } from './command.tsx'

const momentText = (micros: number): string =>
  isFuture.value ? `at ${regionDateAndClock(micros)}, in the future` : `at ${regionClock(micros)}`

/** The header of a view: a one-sentence summary and the equivalent command. */
export const Head = ({
  title,
  command,
  isOverview = false,
  children,
}: Readonly<{
  title: string
  command: CommandView
  isOverview?: boolean
  children: ComponentChildren
}>): JSX.Element => (
  <div class={isOverview ? 'head overview' : 'head'}>
    <div>
      <h1>
        {title} {moment.value !== undefined && <span class="moved">{momentText(moment.value)}</span>}
      </h1>
      <p class="f">{children}</p>
    </div>
    <Command text={command} />
  </div>
)
