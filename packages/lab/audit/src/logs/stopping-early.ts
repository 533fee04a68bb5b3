import type { Logs, LogSource, VisitPayload } from './log-source.ts'

/** Makes each read end when its visitor has enough. Of the later records, only the end of the log and its witnesses are checked. */
export const stoppingEarly = (logs: Logs): Logs => {
  const stopping = (source: LogSource): LogSource => ({
    ...source,
    read: (length, visit, from) => {
      let isWanted = length !== 0
      const visitWanted: VisitPayload = (position, ...rest) =>
        (isWanted = visit(position, ...rest) && position + 1 !== length)
      return source.read(length, visitWanted, from, async () => isWanted)
    },
  })
  return { ...logs, sources: logs.sources.map(stopping) }
}
