import { SpanStatusCode } from '@opentelemetry/api'
import type { ReadableSpan, SpanProcessor } from '@opentelemetry/sdk-trace'
import { type LogFields, type Logger, requestIdOf } from '@hsmlab/ports'

const nothing = async (): Promise<void> => undefined

/** Identifies steps that were added to a trace afterwards. They are not logged. */
export const PAST_STEPS = 'hsmlab steps'

/** Logs a `debug` line for each finished step. */
export const logSteps = (logger: Logger): SpanProcessor => ({
  onStart: () => undefined,
  onEnd: (span: ReadableSpan) => {
    const { name, attributes, duration, status, instrumentationScope } = span
    if (instrumentationScope.name === PAST_STEPS) return
    const [seconds, nanos] = duration
    logger.log('debug', name, {
      ...(attributes as LogFields),
      requestId: requestIdOf(span.spanContext()),
      millis: seconds * 1000 + nanos / 1e6,
      error: status.code === SpanStatusCode.ERROR ? status.message : undefined,
    })
  },
  forceFlush: nothing,
  shutdown: nothing,
})
