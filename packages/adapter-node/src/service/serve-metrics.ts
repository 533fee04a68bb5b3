import * as E from 'fp-ts/lib/Either.js'
import type { HttpHandler, HttpHead, Logger } from '@hsmlab/ports'
import { serveHttp } from '../http/serve-http.ts'
import type { ServiceSettings } from './service-settings.ts'

/** Serves the metrics if the settings name a port. Fails with a message for the user. */
export const serveMetrics = async (
  { host, metricsPort }: Pick<ServiceSettings, 'host' | 'metricsPort'>,
  handler: HttpHandler<HttpHead>,
  logger: Logger,
): Promise<E.Either<string, Readonly<{ close: () => Promise<void> }>>> => {
  if (metricsPort === undefined) return E.right({ close: async () => undefined })
  const served = await serveHttp(handler, { host, port: metricsPort, logger })()
  return E.isLeft(served) ? E.left(`port ${metricsPort} on ${host} cannot be listened on`) : served
}
