import { type HttpHandler, type HttpHead, type HttpResponse, isForAws, type MetricSource } from '@hsmlab/ports'
import { METRICS_CONTENT_TYPE, metricsText } from '@hsmlab/protocol/local'

const METRICS_PATH = '/metrics'

const NOTHING_HERE: HttpResponse = {
  status: 404,
  headers: { 'content-type': 'text/plain; charset=utf-8' },
  body: `There is nothing here. See ${METRICS_PATH}\n`,
}

const nothingElse: HttpHandler<HttpHead> = async () => NOTHING_HERE

const asksForMetrics = (request: HttpHead): boolean =>
  request.path === METRICS_PATH && (request.method === 'GET' || request.method === 'HEAD') && !isForAws(request)

/** Answers an unsigned `GET /metrics`; everything else goes to `others`. */
export const metricsRoute =
  <Request extends HttpHead>(
    sources: ReadonlyArray<MetricSource>,
    others: HttpHandler<Request> = nothingElse,
  ): HttpHandler<Request> =>
  async (request) => {
    if (!asksForMetrics(request)) return others(request)
    const metrics = await Promise.all(sources.map(async (source) => source()))
    return { status: 200, headers: { 'content-type': METRICS_CONTENT_TYPE }, body: metricsText(metrics.flat()) }
  }
