import { type Logger, requestIdOf, type Tracer } from '@hsmlab/ports'

/** Adds the call's ID to lines that are logged during a step. */
export const tracedLogger = (logger: Logger, tracer: Tracer | undefined): Logger => {
  if (tracer === undefined) return logger
  return {
    log: (level, message, fields) => {
      const trace = tracer.current()
      logger.log(level, message, trace === undefined ? fields : { requestId: requestIdOf(trace), ...fields })
    },
    with: (fields) => tracedLogger(logger.with(fields), tracer),
  }
}
