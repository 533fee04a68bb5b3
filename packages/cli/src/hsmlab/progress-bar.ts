import { SingleBar } from 'cli-progress'
import { visible } from '@hsmlab/user-files'
import type { HsmlabIo } from './program/context.ts'

export type ProgressBar = Readonly<{ show: (done: number, total: number, text?: string) => void; stop: () => void }>

/** A progress bar that appears at the first call of `show`. It prints nothing unless the stream is a terminal. */
export const progressBar = (stream: HsmlabIo['errors'], title: string): ProgressBar => {
  const bar = new SingleBar({
    stream,
    format: `${title} {bar} {percentage}% {text}`,
    barsize: 24,
    clearOnComplete: true,
  })
  let isStarted = false
  return {
    show: (done, total, text = '') => {
      if (!isStarted) bar.start(total, done, { text: visible(text) })
      isStarted = true
      bar.setTotal(total)
      bar.update(done, { text: visible(text) })
    },
    stop: () => bar.stop(),
  }
}
