import { createInterface } from 'node:readline'
import TailFile from '@logdna/tail-file'

const POLL_MILLIS = 200

/** A file that is being followed. `stop` first delivers the lines that are already written. */
export type FileFollower = Readonly<{ stop: () => Promise<void> }>

/**
 * Calls `take` with each line after byte `from`. A truncated or replaced file is read from its start. If the file is removed, following
 * resumes when it reappears.
 */
export const followLines = async (path: string, from: number, take: (line: string) => void): Promise<FileFollower> => {
  const tail = new TailFile(path, {
    startPos: from,
    pollFileIntervalMs: POLL_MILLIS,
    maxPollFailures: Number.POSITIVE_INFINITY,
    encoding: 'utf8',
  })
  tail.on('error', () => undefined) // The file became unreadable. The other files are still followed.
  createInterface({ input: tail }).on('line', take)
  await tail.start()
  return { stop: () => tail.quit() }
}
