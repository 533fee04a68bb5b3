import * as E from 'fp-ts/lib/Either.js'
import type { HttpHandler, HttpHead, HttpResponse, Logger, UserRefusal } from '@hsmlab/ports'
import { serveHttp } from '../http/serve-http.ts'
import type { ServiceSettings } from './service-settings.ts'

const refuse = async (_: HttpHead, { status, message }: UserRefusal): Promise<HttpResponse> => ({
  status,
  headers: { 'content-type': 'text/plain; charset=utf-8' },
  body: `${message}\n`,
})

/** Serves the metrics if the settings name a port. Fails with a message for the user. */
export const serveMetrics = async (
  { host, metricsPort, isShared }: Pick<ServiceSettings, 'host' | 'metricsPort' | 'isShared'>,
  handler: HttpHandler<HttpHead>,
  logger: Logger,
): Promise<E.Either<string, Readonly<{ close: () => Promise<void> }>>> => {
  if (metricsPort === undefined) return E.right({ close: async () => undefined })
  const served = await serveHttp(handler, {
    host,
    port: metricsPort,
    logger,
    refuseUser: isShared ? undefined : refuse,
  })
  return E.isLeft(served) ? E.left(`port ${metricsPort} on ${host} cannot be listened on`) : served
}
