import type { Logs, LogSource } from './log-source.ts'

/** Receives the number of records read from a log. `total` is unknown for the audit log, and while the instance is stopped. */
export type Progress = (log: string, done: number, total: number | undefined) => void

/** Wraps the logs so that reading them reports to `progress`. */
export const withProgress = (logs: Logs, progress: Progress | undefined): Logs => {
  if (progress === undefined) return logs
  const telling = (source: LogSource): LogSource => ({
    ...source,
    read: (length, visit, from, pace) =>
      source.read(
        length,
        (position, payload, mac) => {
          progress(source.log, position, source.length)
          return visit(position, payload, mac)
        },
        from,
        pace,
      ),
  })
  return { ...logs, sources: logs.sources.map(telling) }
}
