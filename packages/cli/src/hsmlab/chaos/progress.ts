import { MultiBar } from 'cli-progress'
import type { Progress, RunEvent, Scenario } from '@hsmlab/scenario'
import { visible } from '@hsmlab/user-files'
import type { HsmlabIo } from '../program/context.ts'
import { terminalText, writeText } from '../write-text.ts'

const TICK_MILLIS = 250
const FORMAT = '{name} {bar} {value}/{total} s'

const lineOf = (name: string, { at, kind, text, isUnexpected }: RunEvent): string =>
  `${name} ${(at / 1000).toFixed(1).padStart(6)} s  ${isUnexpected === true ? 'UNEXPECTED: ' : ''}${kind === 'phase' ? `--- ${text}` : text}\n`

/** Prints a line for each event, and on a terminal also a progress bar. */
export const progressOn = (stream: HsmlabIo['errors'], { name, duration }: Scenario): Progress => {
  if (stream.isTTY !== true) {
    return { onEvent: (event) => writeText(stream, lineOf(name, event)), stop: () => undefined }
  }
  const bars = new MultiBar({ stream, format: FORMAT, hideCursor: true, clearOnComplete: true })
  const bar = bars.create(Math.round(duration / 1000), 0, { name: visible(name) })
  let loading: NodeJS.Timeout | undefined
  return {
    onEvent: (event) => {
      bars.log(terminalText(lineOf(name, event), stream))
      if (event.kind !== 'phase') return
      clearInterval(loading)
      if (event.text !== 'load') return
      const begun = Date.now()
      loading = setInterval(() => bar.update(Math.min(duration, Date.now() - begun) / 1000), TICK_MILLIS)
    },
    stop: () => {
      clearInterval(loading)
      bars.stop()
    },
  }
}
