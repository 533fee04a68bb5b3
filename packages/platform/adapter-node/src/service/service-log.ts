import type { LogFields, Logger } from '@hsmlab/ports'
import { pinoLogger } from '../logger.ts'
import { type OpenTracer, openTracer } from '../tracing/open-tracer.ts'
import { tracedLogger } from '../tracing/traced-logger.ts'
import type { ServiceSettings } from './service-settings.ts'

/** Opens a service's logger, which writes to standard output, and its tracer if the environment enables tracing. */
export const openServiceLog = async (
  { logLevel }: Pick<ServiceSettings, 'logLevel'>,
  environment: Readonly<Record<string, string | undefined>>,
  service: string,
  fields: LogFields = {},
): Promise<Readonly<{ logger: Logger; tracer: OpenTracer | undefined }>> => {
  const lines = pinoLogger({ level: logLevel }).with({ service, ...fields })
  const otlpUrl = environment['HSMLAB_OTLP_URL']
  const tracer = await openTracer({ service: `hsmlab-${service}`, environment, otlpUrl, logger: lines, logLevel })
  return { logger: tracedLogger(lines, tracer), tracer }
}
