import type { Logger, LogLevel } from '@hsmlab/ports'
import type { OpenTracer } from './otel-tracer.ts'

export type { OpenTracer }

export type TracingSettings = Readonly<{
  service: string
  environment: Readonly<Record<string, string | undefined>>
  /** `--otlp`: the trace endpoint, which overrides the environment. */
  otlpUrl?: string | undefined
  logger: Logger
  logLevel: LogLevel
}>

const TRACES_PATH = '/v1/traces'

/** The standard OpenTelemetry variables enable and disable tracing. */
const isWanted = (environment: TracingSettings['environment']): boolean => {
  const { OTEL_SDK_DISABLED: disabled, OTEL_TRACES_EXPORTER: exporter } = environment
  const endpoint = environment['OTEL_EXPORTER_OTLP_TRACES_ENDPOINT'] ?? environment['OTEL_EXPORTER_OTLP_ENDPOINT'] ?? ''
  return endpoint !== '' && disabled?.toLowerCase() !== 'true' && (exporter ?? 'otlp') === 'otlp'
}

/** Accepts a base URL such as `http://localhost:4318` (as in the variable for all signals) or the full traces URL. */
const tracesUrl = (url: string): string => {
  const { pathname } = new URL(url)
  return pathname === '/' ? new URL(TRACES_PATH, url).href : url
}

/** Creates a tracer if `--otlp`, the `OTEL_…` variables or the log level `debug` require one. Otherwise the tracing code is not loaded. */
export const openTracer = async (settings: TracingSettings): Promise<OpenTracer | undefined> => {
  const { service, environment, otlpUrl, logger, logLevel } = settings
  const otlp = otlpUrl === undefined ? (isWanted(environment) ? {} : undefined) : { url: tracesUrl(otlpUrl) }
  const lines = logLevel === 'debug' ? logger : undefined
  if (otlp === undefined && lines === undefined) return undefined
  const { otelTracer } = await import('./otel-tracer.ts')
  return otelTracer({ service, otlp, logger: lines })
}
