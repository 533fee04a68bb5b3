import { AsyncLocalStorage } from 'node:async_hooks'
import { ROOT_CONTEXT, type Span, type SpanContext, SpanStatusCode, trace, TraceFlags } from '@opentelemetry/api'
import { OTLPTraceExporter } from '@opentelemetry/exporter-trace-otlp-http'
import {
  defaultResource,
  detectResources,
  resourceAttributesEnvDetector,
  resourceFromAttributes,
  serviceNameEnvDetector,
} from '@opentelemetry/resources'
import {
  AlwaysOffSampler,
  AlwaysOnSampler,
  BatchSpanProcessor,
  ParentBasedSampler,
  type Sampler,
  TraceIdRatioBasedSampler,
  TracerProvider,
} from '@opentelemetry/sdk-trace'
import type { Logger, Step, TraceContext, Tracer } from '@hsmlab/ports'
import { logSteps, PAST_STEPS } from './log-steps.ts'

export type OtelOptions = Readonly<{
  service: string
  /** Exports traces by OTLP over HTTP, to this URL or to the one in `OTEL_EXPORTER_OTLP_…`. */
  otlp?: Readonly<{ url?: string | undefined }> | undefined
  /** Writes a line for each step. */
  logger?: Logger | undefined
}>

export type OpenTracer = Tracer & Readonly<{ close: () => Promise<void> }>

const remote = ({ traceId, spanId }: TraceContext): SpanContext => ({
  traceId,
  spanId,
  traceFlags: TraceFlags.SAMPLED,
  isRemote: true,
})

/** Converts to OpenTelemetry's pair of seconds and nanoseconds. */
const hrTime = (micros: number): [number, number] => {
  const seconds = Math.floor(micros / 1e6)
  return [seconds, Math.round((micros - seconds * 1e6) * 1000)]
}

const isPromise = (result: unknown): result is Promise<unknown> => result instanceof Promise

/** The SDK does not read the sampler's variables. An invalid value means the default (OpenTelemetry's "General SDK Configuration"). */
const readSampler = (environment: NodeJS.ProcessEnv): Sampler => {
  const name = environment['OTEL_TRACES_SAMPLER']?.trim().toLowerCase() ?? ''
  const ratio = Number.parseFloat(environment['OTEL_TRACES_SAMPLER_ARG'] ?? '')
  const root = new Map<string, Sampler>([
    ['always_on', new AlwaysOnSampler()],
    ['always_off', new AlwaysOffSampler()],
    ['traceidratio', new TraceIdRatioBasedSampler(ratio >= 0 && ratio <= 1 ? ratio : 1)],
  ]).get(name.replace(/^parentbased_/, ''))
  if (root !== undefined && !name.startsWith('parentbased_')) return root
  return new ParentBasedSampler({ root: root ?? new AlwaysOnSampler() })
}

/** Traces by OpenTelemetry's SDK. */
export const otelTracer = ({ service, otlp, logger }: OtelOptions): OpenTracer => {
  const exporter = otlp && new OTLPTraceExporter(otlp.url === undefined ? {} : { url: otlp.url })
  const provider = new TracerProvider({
    sampler: readSampler(process.env),
    // Service attributes from the environment take precedence.
    resource: defaultResource()
      .merge(resourceFromAttributes({ 'service.name': service }))
      .merge(detectResources({ detectors: [resourceAttributesEnvDetector, serviceNameEnvDetector] })),
    spanProcessors: [
      ...(exporter === undefined ? [] : [new BatchSpanProcessor({ exporter })]),
      ...(logger === undefined ? [] : [logSteps(logger)]),
    ],
  })
  const spans = provider.getTracer('hsmlab')
  const pastSpans = provider.getTracer(PAST_STEPS)
  const underWay = new AsyncLocalStorage<Span>()

  const begin = ({ name, fields, from }: Step): Span => {
    const parent = from === undefined ? underWay.getStore() : trace.wrapSpanContext(remote(from))
    const context = parent === undefined ? ROOT_CONTEXT : trace.setSpan(ROOT_CONTEXT, parent)
    return spans.startSpan(name, { attributes: { ...fields } }, context)
  }
  const end = (span: Span, failure: string | undefined): void => {
    if (failure !== undefined) span.setStatus({ code: SpanStatusCode.ERROR, message: failure })
    span.end()
  }
  const settle = async <A>(
    span: Span,
    result: Promise<A>,
    failureOf: (result: A) => string | undefined,
  ): Promise<A> => {
    let failure: string | undefined = 'rejected'
    try {
      const settled = await result
      failure = failureOf(settled)
      return settled
    } finally {
      end(span, failure)
    }
  }

  return {
    run: (step, run, failureOf = () => undefined) => {
      const span = begin(step)
      let result: ReturnType<typeof run>
      try {
        result = underWay.run(span, run)
      } catch (cause) {
        end(span, 'threw')
        throw cause
      }
      if (isPromise(result))
        return settle(span, result, failureOf as (result: unknown) => string | undefined) as typeof result
      end(span, failureOf(result as Awaited<typeof result>))
      return result
    },
    add: ({ name, fields, from, fromMicros, toMicros, failure }) => {
      const context = trace.setSpan(ROOT_CONTEXT, trace.wrapSpanContext(remote(from)))
      const span = pastSpans.startSpan(name, { attributes: { ...fields }, startTime: hrTime(fromMicros) }, context)
      if (failure !== undefined) span.setStatus({ code: SpanStatusCode.ERROR, message: failure })
      span.end(hrTime(toMicros))
    },
    current: () => {
      const context = underWay.getStore()?.spanContext()
      return context && { traceId: context.traceId, spanId: context.spanId }
    },
    close: () => provider.shutdown(),
  }
}
