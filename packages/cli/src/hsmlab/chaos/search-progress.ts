import { countText, visible } from '@hsmlab/base'
import { roughTime, type SearchProgress } from '@hsmlab/explore'
import type { HsmlabIo } from '../program/context.ts'
import { progressBar } from '../progress-bar.ts'
import { writeText } from '../write-text.ts'

type Display = Readonly<{ show: (progress: SearchProgress) => void; stop: () => void }>

const LINE_MILLIS = 30_000

const lineOf = ({ done, planned, findings }: SearchProgress, millis: number): string => {
  const rest =
    done === planned ? ' Confirming the findings.' : ` Time left: ${roughTime((millis * (planned - done)) / done)}.`
  return `${done} of ${countText(planned, 'fault')} tried, ${countText(findings.length, 'finding')} so far.${done === 0 ? '' : rest}`
}

/** A log gets a line at fixed intervals, also while a run waits, and the first finding of each kind at once. */
const inLog = (stream: HsmlabIo['errors'], lineMillis: number): Display => {
  const printed = new Set<string>()
  let latest: Readonly<{ progress: SearchProgress; begin: number }> | undefined
  const timer = setInterval(() => {
    const line =
      latest === undefined
        ? 'Still running the setup and the clean runs.'
        : lineOf(latest.progress, performance.now() - latest.begin)
    writeText(stream, `${line}\n`)
  }, lineMillis)
  return {
    show: (progress) => {
      latest = { progress, begin: latest?.begin ?? performance.now() }
      for (const { kind, sentence } of progress.findings) {
        if (!printed.has(kind)) writeText(stream, `Found, and not confirmed yet: ${visible(sentence)}\n`)
        printed.add(kind)
      }
    },
    stop: () => clearInterval(timer),
  }
}

/** Shows the progress of a search: a bar on a terminal, and lines elsewhere. */
export const searchProgress = (stream: HsmlabIo['errors'], lineMillis = LINE_MILLIS): Display => {
  if (stream.isTTY !== true) return inLog(stream, lineMillis)
  const bar = progressBar(stream, 'Exploring {bar} {percentage}% {text}')
  return {
    show: ({ done, planned, findings }) =>
      bar.show(
        done,
        planned,
        `${done}/${planned} plans, findings: ${findings.length}${done === planned ? ', confirming' : ''}`,
      ),
    stop: bar.stop,
  }
}
