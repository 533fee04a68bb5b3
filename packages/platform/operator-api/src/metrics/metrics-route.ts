import type { MetricSource } from '../methods/metric-methods.ts'
import { METRICS_CONTENT_TYPE, metricsText } from './metrics-text.ts'

type RequestHead = Readonly<{ method: string; path: string }>
type TextResponse = Readonly<{ status: number; headers: Readonly<Record<string, string>>; body: string }>

const METRICS_PATH = '/metrics'

const NOTHING_HERE: TextResponse = {
  status: 404,
  headers: { 'content-type': 'text/plain; charset=utf-8' },
  body: `There is nothing here. See ${METRICS_PATH}\n`,
}

export const asksForMetrics = ({ path, method }: RequestHead): boolean =>
  path === METRICS_PATH && (method === 'GET' || method === 'HEAD')

/** Answers `GET /metrics`, and everything else with 404. */
export const metricsRoute =
  (sources: ReadonlyArray<MetricSource>) =>
  async (request: RequestHead): Promise<TextResponse> => {
    if (!asksForMetrics(request)) return NOTHING_HERE
    const metrics = await Promise.all(sources.map(async (source) => source()))
    return { status: 200, headers: { 'content-type': METRICS_CONTENT_TYPE }, body: metricsText(metrics.flat()) }
  }
