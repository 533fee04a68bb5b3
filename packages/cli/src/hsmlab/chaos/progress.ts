import type { Progress, RunEvent, Scenario } from '@hsmlab/scenario'
import type { HsmlabIo } from '../program/context.ts'
import { progressBar } from '../progress-bar.ts'
import { writeText } from '../write-text.ts'

const TICK_MILLIS = 250
const FORMAT = '{text} {bar} {value}/{total} s'

const lineOf = (name: string, { at, kind, text, isUnexpected }: RunEvent): string =>
  `${name} ${(at / 1000).toFixed(1).padStart(6)} s  ${isUnexpected === true ? 'UNEXPECTED: ' : ''}${kind === 'phase' ? `--- ${text}` : text}\n`

/** Prints a line for each event, and on a terminal also a progress bar. */
export const progressOn = (stream: HsmlabIo['errors'], { name, duration }: Scenario): Progress => {
  if (stream.isTTY !== true) {
    return { onEvent: (event) => writeText(stream, lineOf(name, event)), stop: () => undefined }
  }
  const bar = progressBar(stream, FORMAT)
  let millis = 0
  let loading: NodeJS.Timeout | undefined
  const draw = (): void => bar.show(Math.round(millis / 1000), Math.round(duration / 1000), name)
  draw()
  return {
    onEvent: (event) => {
      bar.hide()
      writeText(stream, lineOf(name, event))
      draw()
      if (event.kind !== 'phase') return
      clearInterval(loading)
      if (event.text !== 'load') return
      const begun = Date.now()
      loading = setInterval(() => {
        millis = Math.min(duration, Date.now() - begun)
        draw()
      }, TICK_MILLIS)
    },
    stop: () => {
      clearInterval(loading)
      bar.stop()
    },
  }
}
