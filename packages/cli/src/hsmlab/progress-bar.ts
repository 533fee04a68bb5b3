import { SingleBar } from 'cli-progress'
import { visible } from '@hsmlab/base'
import type { HsmlabIo } from './program/context.ts'

export type ProgressBar = Readonly<{
  show: (done: number, total: number, text?: string) => void
  /** Erases the bar until the next `show`. */
  hide: () => void
  /** Erases the bar, and ignores later calls of `show`, because a bar keeps the process alive. */
  stop: () => void
}>

const SAVE_CURSOR = '\u001b7'

/**
 * A progress bar that appears at the first `show`. It prints nothing unless the stream is a terminal. `format` may contain `{text}` and
 * the placeholders of cli-progress.
 */
export const progressBar = (stream: HsmlabIo['errors'], format: string): ProgressBar => {
  // Without `linewrap`, the terminal cuts off all long lines while a bar is shown, and also after hsmlab is killed.
  const bar = new SingleBar({ stream, format, barsize: 24, etaBuffer: 20, clearOnComplete: true, linewrap: true })
  let isStopped = false
  const hide = (): void => {
    // The library erases the line of the saved cursor, but a warning or the Enter key may have moved the bar since its start.
    if (bar.isActive) stream.write(SAVE_CURSOR)
    bar.stop()
  }
  return {
    show: (done, total, text = '') => {
      if (isStopped) return
      if (!bar.isActive) bar.start(total, done, { text: visible(text) })
      bar.setTotal(total)
      bar.update(done, { text: visible(text) })
    },
    hide,
    stop: () => {
      isStopped = true
      hide()
    },
  }
}
