import type { Logs, LogSource } from './log-source.ts'

/** Told how many records of a log are read. `total` is unknown while the product is stopped. */
export type Progress = (log: string, done: number, total: number | undefined) => void

/** The same logs, which tell `progress` of their reading. */
export const withProgress = (logs: Logs, progress: Progress | undefined): Logs => {
  if (progress === undefined) return logs
  const telling = (source: LogSource): LogSource => ({
    ...source,
    read: (length, visit) =>
      source.read(length, (position, payload) => {
        progress(source.log, position, source.length)
        return visit(position, payload)
      }),
  })
  return { ...logs, sources: logs.sources.map(telling) }
}
